import { afterAll, expect, test } from 'vitest';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { createOwnLogsFinder } from '#features/data-dir/service/own-logs.ts';
import { DataDirFixture } from '../../../../support/data-dir-files.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';

const scratch = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(scratch));
const files = new DataDirFixture(`${scratch}/server`);
files.append({ type: OpCode.createSession, timeoutMs: 4_000 });
const loggedSession = files.txns.at(-1)!.header.sessionId;

const findOwnLogs = createOwnLogsFinder({
  dataDisk: createDataDirFileSystemWithIndexCache(scratch),
  recordings: {
    find: async () => null,
    listServersAtPort: async (clientPort) =>
      [`${scratch}/deleted`, files.dataDir].map((dataDir) => ({ id: 1, clientPort, dataDir })),
  },
});

test.for([
  ['a server that has logged the session is its own', '127.0.0.1', loggedSession, files.dataDir],
  ['a server that only had the same port is not', '127.0.0.1', loggedSession + 1n, null],
  ['no local logs are searched if its host is remote', 'zk-1.example.com', loggedSession, null],
] as const)('for a connection, %s', async ([, host, sessionId, expected]) => {
  const connection = { client: { server: { host, port: 2181 }, servers: [], sessionId } };
  expect(await findOwnLogs(connection as unknown as ActiveEnsembleConnection, createCancelSource().signal)).toBe(
    expected,
  );
});
