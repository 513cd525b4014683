/** Tests that `zooscope check --backup` tells a quiet ensemble from a stopped source server and from a killed backup. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheEnsemble } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'a continuous backup of an Apache follower', () => {
  test('passes the check until its source server or the backup itself is killed', async () => {
    const home = createTemporaryDirectory();
    onTestFinished(() => removeTemporaryDirectory(home));
    await using group = await startApacheEnsemble({ servers: 3 });
    const source = (await group.followers())[0]!;
    // An ensemble without znodes cannot be compared with an archive.
    expect(await spawnCli(home, ['sh', group.connectString, 'create', '/app']).ended).toBe(0);
    const archive = join(home, 'archive');
    const backup = spawnCli(home, ['backup', 'run', source.dataDir, '--to', archive, '--follow']);
    onTestFinished(() => void backup.child.kill('SIGKILL'));
    // Each check opens a session, which is a transaction that the backup must copy.
    const check = async (): Promise<string> => {
      const run = spawnCli(home, ['check', group.connectString, '--backup', archive, '--json']);
      await run.ended;
      const line = run
        .out()
        .split('\n')
        .find((each) => each.startsWith('{"point":"backup"'));
      const { state, findings } = JSON.parse(line ?? '') as { state: string; findings: { code: string }[] };
      return [state, ...findings.map(({ code }) => code)].join(' ');
    };
    const patience = { timeout: 90_000, interval: 1_000 };
    await expect.poll(check, patience).toBe('ok');
    await source.kill();
    expect(await check()).toBe('error backupSourceDown');
    await source.start();
    await expect.poll(check, patience).toMatch(/^(ok|warning backupGap)$/);
    backup.child.kill('SIGKILL');
    expect(await check()).toMatch(/^error backupStopped/);
  }, 300_000);
});
