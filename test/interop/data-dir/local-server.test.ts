/** Tests the data with which a local server starts from a point in time of a data directory. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import { DataDirFixture } from '../../support/data-dir-files.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { startInteropApp } from '../services/app.ts';

test('a local server from a member’s files does not name the original members', async () => {
  const home = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(home));
  const files = new DataDirFixture(join(home, 'member'), false);
  const database = new ZkDatabase({ extendedTypes: false, digestEnabled: false });
  database.tree.setConfig(encodeUtf8('server.1=zk1.example:2888:3888:participant;2181\nversion=0'), 0n, 0n);
  files.write('snapshot.0', Buffer.concat([...serializeSnapshotFile(database.snapshot())]));
  files.remove('snapshot.100000010');

  const seed = join(home, 'seed');
  const dataDisk = createDataDirFileSystemWithIndexCache(home);
  await using app = startInteropApp(undefined, undefined, undefined, undefined, undefined, {
    ...dataDisk,
    // The files are all that this test needs, so it ends the call before a server starts.
    async seed(_, content) {
      await dataDisk.write(seed, content, files.dataDir);
      throw new Error('seeded');
    },
  });
  const open = async (file: string) => (await app.call('connections.openFile', { file })).connectionId;
  const readSize = async (connectionId: string, path: string) =>
    (await app.call('node.stat', { connectionId, path }))?.stat.dataLength;

  const original = await open(files.dataDir);
  expect(await readSize(original, '/zookeeper/config')).toBeGreaterThan(0);
  await expect(app.call('dataDir.startLocal', { connectionId: original })).rejects.toThrow();

  const copy = await open(seed);
  expect([await readSize(copy, '/zookeeper/config'), await readSize(copy, '/app')]).toEqual([0, 600]);
});
