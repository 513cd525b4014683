/** Replaces every server of an Apache ensemble under load, and kills Zooscope during each step. */

import { expect, test } from 'vitest';
import { startApacheReleaseEnsemble } from '../../support/apache-maven.ts';
import { startLockLoad } from '../../support/lock-load.ts';
import { pickFreePorts } from '../../support/ports.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { runUnattended, runWithKills, startMembershipFixture } from './membership-support.ts';
import { runCliCommand } from '../transfer/support.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'curator'], 'replacing all three servers', () => {
  test.each([
    { method: 'reconfig', isDynamic: true, minKills: 2 },
    { method: 'restarts', isDynamic: false, minKills: 7 },
  ])(
    'with $method loses no acknowledged write and expires no session',
    async ({ method, isDynamic, minKills }) => {
      await using fixture = await startMembershipFixture({ members: 3, spares: 3, isDynamic });
      await using load = await startLockLoad(fixture.connectString);
      let kills = 0;
      for (const id of [3, 1, 2]) {
        const count = await runWithKills(
          fixture,
          'replace',
          '--server',
          String(id),
          '--member',
          fixture.formatLine(id + 3),
        );
        expect(count).toBeGreaterThanOrEqual(minKills);
        kills += count;
        await fixture.server(id).stop();
      }
      for (const id of [4, 5, 6]) expect(await fixture.readMembers(id)).toBe('4,5,6');
      console.info(`${method}: ${await load.stopAndVerify()} acknowledged writes, ${kills} kills`);
    },
    900_000,
  );
});

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'other membership changes', () => {
  test('with reconfig, the observer of a single voter is promoted in two steps', async () => {
    const config = { standaloneEnabled: 'false' };
    await using fixture = await startMembershipFixture({ members: 1, spares: 1, isDynamic: true, config });
    await runUnattended(fixture, 'add', '--member', fixture.formatLine(2, 'observer'));
    expect(await fixture.server(2).mode()).toBe('observer');
    expect(await runUnattended(fixture, 'promote', '--server', '2')).toContain('Remove observer 2');
    expect(await fixture.readMembers(1)).toBe('1,2');
    expect(await fixture.server(2).mode()).toMatch(/follower|leader/);
  }, 300_000);

  test('with reconfig, a joiner takes over the group and weight of a server that is down', async () => {
    const config = { 'group.1': '1:2:3', 'weight.1': '1', 'weight.2': '2', 'weight.3': '2' };
    await using fixture = await startMembershipFixture({ members: 3, spares: 1, isDynamic: true, config });
    await fixture.server(2).kill();
    expect(await runUnattended(fixture, 'replace', '--server', '2', '--member', fixture.formatLine(4))).toContain(
      'weight.4=2',
    );
    expect(await fixture.readMembers(4)).toBe('1,3,4');
  }, 300_000);
});

describeWithPrerequisites(['java', 'maven'], 'ZooKeeper 3.4', () => {
  test('a dry run prints the steps from a zoo.cfg, and says that they cannot be verified', async () => {
    await using group = await startApacheReleaseEnsemble('3.4.14', { servers: 3 });
    const { configFile, dataDir } = group.server(1);
    const [port] = await pickFreePorts(1);
    const args = ['cluster', 'add', group.connectString, '--member', `server.4=127.0.0.1:2888:3888;${port}`];
    const run = (...more: string[]) => runCliCommand({ home: dataDir, auth: null }, ...args, ...more);
    const { code, out, err } = await run('--zoo-cfg', configFile, '--dry-run');
    expect(code, err).toBe(0);
    expect(out).toMatch(/^4\. Restart server .*no step can be verified/ms);
    expect((await run('--zoo-cfg', configFile, '--yes')).code).toBe(3);
  }, 300_000);
});
