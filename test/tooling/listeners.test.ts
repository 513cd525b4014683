/** A listener that bypasses listenExclusively could take over another program's port on macOS and Windows. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const SOURCES = fileURLToPath(new URL('../../src', import.meta.url));

test('only listenExclusively binds TCP ports', () => {
  const binding = ['platform', 'hosts']
    .flatMap((layer) =>
      readdirSync(join(SOURCES, layer), { recursive: true, encoding: 'utf8' }).map((file) => join(layer, file)),
    )
    .filter((file) => file.endsWith('.ts'))
    .filter((file) => {
      const text = readFileSync(join(SOURCES, file), 'utf8');
      return /from 'node:(net|tls|https?)'/.test(text) && text.includes('.listen(');
    })
    .map((file) => file.replaceAll('\\', '/'));
  // The other two listen on Unix sockets or named pipes.
  expect(binding.sort()).toEqual([
    'platform/files/instance-lock.ts',
    'platform/network/listen-exclusively.ts',
    'platform/way/ssh/ask-door.ts',
  ]);
});
