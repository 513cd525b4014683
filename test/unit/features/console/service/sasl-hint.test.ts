/** Tests when the console suggests SASL after NoAuth. */

import { expect, test } from 'vitest';
import { KeeperError } from '#core/model/errors.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import type { ConsoleOutput, ConsolePlatformDeps } from '#features/console/service/ports.ts';
import { ConsoleShell } from '#features/console/service/shell.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';

test.each([false, true])('a digest user is sent to SASL unless the session already uses it (%s)', async (usesSasl) => {
  const client = {
    state: 'connected',
    getData: () => Promise.reject(new KeeperError(ErrorCode.NoAuth, '/a')),
    getACL: () => Promise.resolve({ acl: [{ perms: 1, id: { scheme: 'sasl', id: 'bob' } }] }),
  };
  const source = { juteMaxBuffer: 1_000_000, identities: [{ scheme: 'digest', id: 'ann:x' }] };
  const open = () => Promise.resolve({ client, source, usesSasl });
  const host = { clock: nodeJsClock, tools: nodeJsTransferPlatformUtils, open } as unknown as ConsolePlatformDeps;
  const lines: unknown[] = [];
  const output = { line: (line: unknown) => lines.push(line), progress: () => undefined };
  const shell = new ConsoleShell(host, output as unknown as ConsoleOutput);
  await shell.runArguments(['get', '/a'], new AbortController().signal);
  expect(JSON.stringify(lines[0])).toMatch(/NoAuth|permission/);
  expect(JSON.stringify(lines).includes('SASL or Kerberos login')).toBe(!usesSasl);
});
