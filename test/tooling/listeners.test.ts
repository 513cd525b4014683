/**
 * Checks that all TCP listeners use listenExclusively. Any other listener could take over another program's port on
 * macOS and Windows.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const SOURCES = fileURLToPath(new URL('../../src', import.meta.url));

test('only listenExclusively binds TCP ports', () => {
  const binding = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .filter((file) => {
      const text = readFileSync(join(SOURCES, file), 'utf8');
      return /from 'node:(net|tls|https?)'/.test(text) && text.includes('.listen(');
    })
    .map((file) => `src/${file.replaceAll('\\', '/')}`);
  // Only listen-exclusively.ts may listen on TCP ports. The other two files listen on Unix sockets or named pipes.
  expect(binding.sort()).toEqual([
    'src/platform/files/instance-lock.ts',
    'src/platform/network/listen-exclusively.ts',
    'src/platform/routes/ssh/askpass-listener.ts',
  ]);
});
