/** Backs up the oldest and the newest supported Apache release, and restores the archive on the same release. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startApacheRelease, startApacheReleaseEnsemble } from '../../support/apache-maven.ts';
import { runKazooScript } from '../../support/kazoo.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { connectRaw, type RawConnectOptions } from '../../support/raw-client.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerHandle } from '../../support/server-process.ts';
import { runCliExpectingSuccess } from '../transfer/support.ts';

const config = { preAllocSize: '64', maxSessionTimeout: '600000' };
/** The script's process is killed, so its session stays open. */
const WRITE = `
from kazoo.security import make_acl
zk = KazooClient(args, timeout=600)
zk.start(60)
zk.create("/app/local", b"value", acl=[make_acl("ip", "127.0.0.1", all=True)], makepath=True)
for index in range(300):
    zk.create("/app/item-", b"%d" % index, sequence=True)
zk.create("/locks/lock-", ephemeral=True, sequence=True, makepath=True)
result = [str(zk.client_id[0]), zk.client_id[1], str(zk.last_zxid)]`;
const READ = `
zk = KazooClient(args)
zk.start(60)
paths = ["/app"] + ["/app/" + name for name in sorted(zk.get_children("/app"))]
result = [sorted(zk.get_children("/zookeeper"))] + [str((zk.get(path), zk.get_acls(path))) for path in paths]
zk.stop()`;
const LOCK = `
zk = KazooClient(args)
zk.start(60)
result = zk.get_children("/locks") + [zk.create("/locks/lock-", ephemeral=True, sequence=True)]
zk.stop()`;

/** Returns whether the server resumes the session. Throws if it closes the connection without a reply. */
async function resumesSession({ host, clientPort }: ServerHandle, session: RawConnectOptions): Promise<boolean> {
  const client = await connectRaw(host, clientPort);
  return (await client.connectSession(session).finally(() => client.socket.destroy())).timeoutMs > 0;
}

describeWithPrerequisites(['java', 'maven', 'kazoo'], 'a restore', () => {
  test.each([
    ['3.4.14', '100000'],
    ['3.4.14', '100'],
    ['3.9.7', '100'],
  ])(
    'starts on Apache %s with snapCount %s, standalone and as an ensemble',
    { timeout: 600_000 },
    async (release, snapCount) => {
      const home = createTemporaryDirectory();
      onTestFinished(() => removeTemporaryDirectory(home));
      const run = (...args: string[]) => runCliExpectingSuccess({ home, auth: null }, 'backup', ...args);
      const [archive, dropped, kept] = ['archive', 'dropped', 'kept'].map((name) => join(home, name)) as [
        string,
        string,
        string,
      ];
      await using original = await startApacheRelease(release, { config, jvm: [`-Dzookeeper.snapCount=${snapCount}`] });
      const [id, password, zxid] = (await runKazooScript(WRITE, original.connectString)) as [string, Buffer, string];
      const session = { sessionId: BigInt(id), password, lastZxidSeen: BigInt(zxid) + 1_000n };
      const expected = await runKazooScript(READ, original.connectString);
      await run('run', original.server(1).dataDir, '--to', archive);
      await original.stopAll();
      expect((await run('verify', archive)).out).toContain(release === '3.4.14' ? 'no digests' : 'without a mismatch');
      // A slow restore also prints its progress.
      expect((await run('restore', archive, '--to', dropped)).err).toMatch(/^(restoring: \d+%\n)*$/);
      await run('restore', archive, '--to', kept, '--keep-sessions');

      // The third server has no data, and gets it from the leader.
      const dataDirs = ['1', '2'].map((name) => join(home, name));
      for (const dataDir of dataDirs) cpSync(dropped, dataDir, { recursive: true });
      for (const start of [
        () => startApacheRelease(release, { config, dataDir: dropped }),
        () => startApacheReleaseEnsemble(release, { servers: 3, config, dataDirs }),
      ]) {
        await using group = await start();
        for (const server of group.servers) expect(await resumesSession(server, session)).toBe(false);
        for (const server of group.servers) expect(await runKazooScript(READ, server.connectString)).toEqual(expected);
        expect(await runKazooScript(LOCK, group.connectString)).toEqual(['/locks/lock-0000000001']);
        await group.server(1).restart();
        expect(await runKazooScript(LOCK, group.server(1).connectString)).toEqual(['/locks/lock-0000000002']);
        for (const server of group.servers) expect(server.log()).not.toMatch(/digests? (?:are not matching|mismatch)/i);
      }
      await using resumed = await startApacheRelease(release, { config, dataDir: kept });
      expect(await resumesSession(resumed.server(1), session)).toBe(true);
      expect(await runKazooScript(LOCK, resumed.connectString)).toEqual(['lock-0000000000', '/locks/lock-0000000001']);
    },
  );
});
