/** Tests `zooscope cluster add`, `remove` and `replace` on Apache servers. The soak test replaces whole ensembles. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { formatServer, parseConnectString } from '#core/client/connect-string.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import type { EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { runMemberChange } from '#features/maintenance/service/members/run-change.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { nodeJsClock as clock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator as random } from '#platform/runtime/node-random.ts';
import { embeddedServerLauncher } from '../../support/embedded.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { isSoakTestRun } from '../../support/soak.ts';
import { runUnattended, runWithKills, startMembershipFixture, type MembershipFixture } from './membership-support.ts';
import { runCliCommand } from '../transfer/support.ts';

const parseLines = (out: string): unknown[] =>
  out
    .trimEnd()
    .split('\n')
    .map((line): unknown => JSON.parse(line));

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'membership changes with reconfig', () => {
  let fixture: MembershipFixture;
  beforeAll(async () => {
    fixture = await startMembershipFixture({ members: 3, spares: 1, isDynamic: true });
  }, 120_000);
  afterAll(() => fixture?.[Symbol.asyncDispose]());

  test('without the permission, a removal counts the clients, and explains what is missing', async () => {
    await using _client = await startKazoo(fixture.server(1).connectString);
    const args = ['cluster', 'remove', fixture.server(2).connectString, '--server', '1', '--yes'];
    const { code, out, err } = await runCliCommand({ home: fixture.directory, auth: null }, ...args);
    expect(out).toMatch(/^After +2 +0 +2 +0$/m);
    expect(out).toContain('Server 1 has 1 client connection. To list them, add cons');
    expect(err).toContain('lacks the WRITE permission on /zookeeper/config');
    expect(code).toBe(3);
  }, 120_000);

  test('a replacement that is killed at each step keeps the sessions on the old server', async () => {
    await using client = await startKazoo(fixture.server(1).connectString, { timeoutSeconds: 30 });
    await client.create('/held', '', { ephemeral: true });
    expect(await runWithKills(fixture, 'replace', '--server', '1', '--member', fixture.formatLine(4))).toBeGreaterThan(
      1,
    );
    expect(await fixture.readMembers(4)).toBe('2,3,4');
    expect(await client.run('result = str(zk.retry(zk.exists, "/held").ephemeralOwner)')).toBe(
      String(client.sessionId),
    );
  }, 180_000);

  test('a reconfig whose reply is lost is verified and not sent again', async () => {
    const transport = createNodeTcpTransport({ random });
    let sent = 0;
    const probe: EnsembleProbe = {
      clock,
      servers: parseConnectString(fixture.connectString).servers,
      usesTls: false,
      ask: (server, command, options) => sendFourLetterCommand(transport, clock, server, command, options),
      openSession(server) {
        const auth = [{ scheme: 'digest', auth: encodeUtf8('super:secret') }];
        const client = connectZooKeeper({ connectString: formatServer(server), auth, transport, clock, random });
        const reconfigure = client.reconfigure.bind(client);
        client.reconfigure = async (...args) => {
          sent++;
          await reconfigure(...args);
          throw new ConnectionLostError('the reply was lost', true);
        };
        return Promise.resolve(client);
      },
    };
    const run = { change: { kind: 'remove', id: 4n } as const, useRestarts: false, waitMs: 60_000, report() {} };
    const apply = async (ids: number[]): Promise<string> => {
      const configuration = ids.map((id) => fixture.formatLine(id)).join('\n');
      const { next } = await runMemberChange(probe, { ...run, configuration, signal: new AbortController().signal });
      return next.message.text;
    };
    expect(await apply([1, 2, 3])).toContain('have changed since the preview');
    expect(await apply([2, 3])).toContain('verified on 2 servers');
    expect(sent).toBe(1);
  }, 120_000);
});

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'membership changes with restarts', () => {
  test('an addition needs confirmation, stops at a failed command, and resumes', async () => {
    // Embedded servers restart much faster than Apache's.
    const embedded = { engine: { kind: 'embedded', launcher: embeddedServerLauncher }, jvm: [] } as const;
    const servers = isSoakTestRun ? {} : embedded;
    await using fixture = await startMembershipFixture({ members: 3, spares: 1, isDynamic: false, ...servers });
    const add = (...args: string[]) => fixture.spawn('add', '--member', fixture.formatLine(4), '--json', ...args).ended;
    const unconfirmed = await add();
    expect(unconfirmed).toMatchObject({ code: 2, err: expect.stringContaining('Add --yes') as string });
    expect(parseLines(unconfirmed.out)).toMatchObject([
      { type: 'plan', method: 'restarts', after: { voters: 4, quorum: 3 }, steps: [{ id: 4 }, {}, {}, {}] },
      { error: { code: 'InvalidParams' } },
    ]);

    const restarted: number[] = [];
    fixture.onExec = (id, lines) =>
      restarted.push(id) === 2 ? Promise.reject(new Error()) : fixture.restart(id, lines);
    expect(await add(...fixture.unattended)).toMatchObject({
      code: 1,
      err: expect.stringContaining('exit code 7') as string,
    });
    expect(restarted).toHaveLength(2);
    const resumed = await add(...fixture.unattended);
    expect(parseLines(resumed.out).at(-1), resumed.err).toMatchObject({ type: 'result', state: 'done' });
    expect(restarted.slice(2).sort()).toEqual([1, 2, 3]);
    expect(await fixture.readMembers(1)).toBe('1,2,3,4');
  }, 300_000);
});

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a static configuration', () => {
  test('with restarts, an observer is added and promoted, and the leader is removed', async () => {
    await using fixture = await startMembershipFixture({ members: 3, spares: 1, isDynamic: false });
    await runUnattended(fixture, 'add', '--member', fixture.formatLine(4, 'observer'));
    expect(await fixture.readMembers(1)).toBe('1,2,3,4o');
    await runUnattended(fixture, 'promote', '--server', '4');
    const modes = await Promise.all([1, 2, 3, 4].map((id) => fixture.server(id).mode()));
    expect(modes).not.toContain('observer');
    const leader = modes.indexOf('leader') + 1;
    expect(await runUnattended(fixture, 'remove', '--server', String(leader))).toContain(
      'another server becomes the leader',
    );
    const remaining = [1, 2, 3, 4].filter((id) => id !== leader);
    for (const id of remaining) expect(await fixture.readMembers(id)).toBe(remaining.join());
  }, 600_000);
});
