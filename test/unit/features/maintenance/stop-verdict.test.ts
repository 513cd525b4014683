/** Tests the verdicts for states that the simulator does not produce. See also test/sim/quorum/stop-gate.test.ts. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { ConnectionLostError, ResponseTimeoutError } from '#core/model/errors.ts';
import { runMemberCommand } from '#features/maintenance/cli/members/run-command.ts';
import { runCanStop } from '#features/maintenance/cli/run-can-stop.ts';
import { readMembersFile, type ClusterCommandContext } from '#features/maintenance/cli/run-cluster.ts';
import { explainMissingMembers, explainRefusal } from '#features/maintenance/cli/run-status.ts';
import { getEnsembleIdentity } from '#features/maintenance/core/restart-plan.ts';
import { decideStopVerdict, describeFailedChecks } from '#features/maintenance/core/stop-verdict.ts';
import type { EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { observeEnsemble } from '#features/maintenance/service/observe-ensemble.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

interface FakeServer {
  readonly id: bigint;
  readonly mode: string;
  readonly version?: string;
  readonly zxid?: string;
  readonly readMntr?: () => string;
  /** Receives, for each session, whether it is anonymous. */
  readonly sessions?: boolean[];
  /** The successive contents of /zookeeper/config. The last one stays. */
  readonly configs: string[];
}

const listMembers = (ids: readonly number[], prefix = 'zk'): string =>
  ids.map((id) => `server.${id}=${prefix}${id}:2888:3888:participant`).join('\n');

const createServers = (ids = [1, 2, 3]): Record<string, FakeServer> =>
  Object.fromEntries(
    ids.map((id, index) => [
      `zk${id}`,
      { id: BigInt(id), mode: index === 0 ? 'leader' : 'follower', configs: [listMembers(ids)] },
    ]),
  );

function createProbe(
  servers: Record<string, FakeServer>,
  hosts = Object.keys(servers),
  sessionConfig = '',
): EnsembleProbe {
  return {
    config: () => Promise.resolve(sessionConfig),
    clock: nodeJsClock,
    servers: hosts.map((host) => ({ host, port: 2181 })),
    usesTls: false,
    ask({ host }, command) {
      const server = servers[host];
      if (server === undefined) return Promise.reject(new ConnectionLostError('connection refused', false));
      if (server.mode === 'frozen') return Promise.reject(new ResponseTimeoutError(host, 3_000));
      const { mode, version = '3.8.0', zxid = '0x100000005' } = server;
      if (command === 'mntr') return Promise.resolve(server.readMntr?.() ?? '');
      return Promise.resolve(command === 'srvr' ? `Zookeeper version: ${version}\nZxid: ${zxid}\nMode: ${mode}\n` : '');
    },
    openSession({ host }, isAnonymous) {
      servers[host]?.sessions?.push(isAnonymous);
      const { id, configs } = servers[host] as FakeServer;
      const succeed = (): Promise<void> => Promise.resolve();
      const getConfig = () =>
        Promise.resolve({ data: new TextEncoder().encode(configs.length > 1 ? configs.shift() : configs[0]) });
      const sessionId = BigInt.asIntN(64, (id << 56n) + 1n);
      const client = { state: 'connected', sessionId, getConfig, ready: succeed, sync: succeed, close: succeed };
      return Promise.resolve({
        ...client,
        exists: () => Promise.resolve({ stat: null }),
        abandon: () => undefined,
      } as unknown as ZooKeeper);
    },
  };
}

const observe = (...args: Parameters<typeof createProbe>) => observeEnsemble(createProbe(...args));

function createCommandFixture(probe: EnsembleProbe) {
  const stdout = vi.fn<(text: string) => void>();
  const printMessage = vi.fn<(text: string) => void>();
  const ensemble = { isSessionEstablished: true, client: { state: 'connected', close: () => Promise.resolve() } };
  const { signal } = new AbortController();
  const context = { ensemble, probe, json: false, signal, stdout, printMessage } as unknown as ClusterCommandContext;
  return { context, printMessage, readOutput: () => stdout.mock.calls.join('') };
}

async function describeVerdict(servers: Record<string, FakeServer>, id: bigint, hosts?: string[]): Promise<string> {
  const { verdict, checks } = decideStopVerdict(await observe(servers, hosts), id);
  return `${verdict}: ${describeFailedChecks(checks).text}`;
}

test('the status command explains why a voter must not stop although all voters are synced', async () => {
  expect(explainRefusal(await observe(createServers()))).toEqual([]);
  expect(explainRefusal(await observe(createServers([1, 2])))).toEqual([
    'Stop checks for server 1: only 1 of 2 voters would remain in sync, which is not a quorum.',
  ]);
});

test('the status command says that a member refuses connections at its guessed address', async () => {
  const { zk1, zk3 } = createServers() as Record<'zk1' | 'zk3', FakeServer>;
  expect(explainMissingMembers(await observe(createServers(), ['zk1']))).toEqual([]);
  expect(explainMissingMembers(await observe({ zk1, zk3 }, ['zk1']))).toEqual([
    'Member 2 was not found at zk2:2181 (connection refused). It may be down, or have another client address.',
  ]);
});

test('a myid above 127 or 255 is recognised in a session ID, whatever the server is called', async () => {
  const { zk1, zk200, zk300 } = createServers([1, 200, 300]) as Record<'zk1' | 'zk200' | 'zk300', FakeServer>;
  expect(await describeVerdict({ a: zk1, b: zk200, c: zk300 }, 300n)).toBe('safe: ');
});

test('a voter that does not respond at a guessed address is unknown, and at a listed address unsafe', async () => {
  const { zk3: _down, ...running } = createServers();
  expect(await describeVerdict(running, 2n)).toMatch(/^unknown: server 3 was not found/);
  expect(await describeVerdict(running, 2n, ['zk1', 'zk2', 'zk3'])).toMatch(/^unsafe: zk3 is not serving/);
});

test('the verdict is unknown if the leader is the server that cannot be found', async () => {
  const { zk1: _leader, ...followers } = createServers();
  expect(await describeVerdict(followers, 2n)).toMatch(/^unknown: server 1 was not found.*List all servers/);
  const observation = await observe(followers);
  expect(observation.members?.map(({ state }) => state)).toEqual(['unknown', 'unknown', 'unknown']);
  expect(decideStopVerdict(observation, 1n).checks[0]).toMatchObject({ name: 'votersSynced', state: 'unknown' });
});

test('a non-member is said not to affect the quorum only if the members agree', async () => {
  const servers = createServers();
  expect(await describeVerdict(servers, 7n)).toMatch(
    /^unknown: server 7 is not a member.*1, 2, 3\. .*not affect the quorum/,
  );
  servers['zk3']!.configs[0] = listMembers([1, 2, 3, 7]);
  expect(await describeVerdict(servers, 7n)).toBe('unknown: server 7 is not a member. The members are 1, 2, 3');
});

test('an outdated address is not taken for the member that is missing', async () => {
  const { zk3: _down, ...running } = createServers();
  const { members } = await observe(running, ['zk1', 'zk2', 'old9']);
  expect(members?.[2]).toMatchObject({ host: 'zk3', server: null, state: 'unknown' });
});

test('only an address that is a guess gets a session without credentials', async () => {
  const servers = Object.entries(createServers()).map(
    ([host, each]) => [host, { ...each, sessions: [] as boolean[] }] as const,
  );
  expect(await describeVerdict(Object.fromEntries(servers), 2n, ['zk1'])).toBe('safe: ');
  expect(servers.map(([, { sessions }]) => sessions)).toEqual([[false], [true], [true]]);
});

test.each([
  [1, 'safe: '],
  [0, 'unsafe: zk3 is not synced'],
])('a follower that writes %i of each proposal to its log gives the verdict "%s"', async (share, verdict) => {
  const servers = createServers();
  let queued = 0;
  const readMntr = (): string =>
    `zk_sync_processor_request_queued\t${++queued}\nzk_cnt_sync_processor_queue_flush_time_ms\t${queued * share}\n`;
  expect(await describeVerdict({ ...servers, zk3: { ...servers['zk3']!, readMntr } }, 2n)).toContain(verdict);
});

test("if a balancer passes the query to a failed server, the session's member list finds the others", async () => {
  const { zk3: _down, ...running } = createServers();
  const { members } = await observe(running, ['lb'], listMembers([1, 2, 3]));
  expect(members?.map(({ host, state }) => `${host} ${state}`)).toEqual(['zk1 synced', 'zk2 synced', 'zk3 unknown']);
});

test.each([
  [1, 3],
  [2, undefined],
])('without a session, a balancer that hangs %i more times yields %s members', async (failures, count) => {
  const configs = [...Array.from({ length: failures }, () => ''), listMembers([1, 2, 3])];
  const { members } = await observe({ ...createServers(), lb: { id: 1n, mode: 'frozen', configs } }, ['lb']);
  expect(members?.length).toBe(count);
});

test("a restart names a member's own host, even if a balancer that picks it is listed first", async () => {
  const servers = createServers();
  const { members } = await observe({ lb: servers['zk2']!, ...servers });
  expect(members?.map(({ host }) => host)).toEqual(['zk1', 'zk2', 'zk3']);
});

test('different member lists are unsafe', async () => {
  const servers = createServers();
  servers['zk3']!.configs[0] = listMembers([1, 2, 3, 4, 5]);
  expect(await describeVerdict(servers, 2n)).toMatch(/^unsafe: zk3:2181 has a different member list/);
});

test.each([
  ['static', 0, [1, 2, 3, 4, 5], 2n, /^unknown: the leader reports a different member list.*restart the leader$/],
  ['static', 0, [1, 2], 3n, /^unknown: the leader reports a different member list/],
  ['dynamic', 100000002, [1, 2, 3, 4, 5], 2n, /^unsafe: .*has a different member list/],
])('a %s list (version %i) of %j on the leader alone is never safe', async (_kind, version, ids, target, expected) => {
  const servers = createServers();
  servers['zk1']!.configs[0] = `${listMembers(ids)}\nversion=${version}`;
  expect(await describeVerdict(servers, target)).toMatch(expected);
});

test("a voter that is offline is unsafe even if the leader's list may be outdated", async () => {
  const { zk3: _down, ...running } = createServers();
  running['zk1']!.configs[0] = `${listMembers([1, 2, 3, 4])}\nversion=0`;
  expect(await describeVerdict(running, 2n, ['zk1', 'zk2', 'zk3'])).toMatch(/^unsafe: zk3 is not serving/);
});

test('a reconfig during the check makes the verdict unknown', async () => {
  const servers = createServers();
  servers['zk1']!.configs.push(listMembers([1, 2]));
  expect(await describeVerdict(servers, 2n)).toMatch(/^unknown: the leader or the configuration changed/);
});

test('a follower of another ensemble does not count as a member with the same myid', async () => {
  const foreign = { id: 3n, mode: 'follower', zxid: '0x100000900', configs: [listMembers([1, 2, 3], 'other')] };
  expect(await describeVerdict({ ...createServers(), zk3: foreign }, 2n)).toMatch(/^unsafe: zk3 is not synced/);
});

test('an ensemble has the same identity from every connection string, although each server lists itself as 0.0.0.0', async () => {
  const servers = createServers();
  for (const [host, { configs }] of Object.entries(servers)) configs[0] = configs[0]!.replace(host, '0.0.0.0');
  for (const hosts of [['zk1'], ['zk3', 'zk2']])
    expect(getEnsembleIdentity(await observe(servers, hosts))).toBe('1=zk1:2888,2=zk2:2888,3=zk3:2888');
});

test('can-stop --wait reports why it waits, and succeeds when the missing voter returns', async () => {
  const servers = createServers();
  const { context, printMessage, readOutput } = createCommandFixture(createProbe(servers));
  delete servers['zk3'];
  printMessage.mockImplementation(() => void Object.assign(servers, createServers()));
  expect(await runCanStop({ server: 2n, wait: 60_000 }, context)).toBe(0);
  expect(printMessage).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/^waiting: .*not a quorum/));
  expect(readOutput()).toContain('Server 2 is safe to stop.');
});

describe('on ZooKeeper 3.4, which does not report its members', () => {
  const addition = { kind: 'add', line: 'server.4=zk4:2888:3888;2181' } as const;

  function createFixture(fallbackConfig?: string) {
    const servers = createServers();
    for (const server of Object.values(servers)) Object.assign(server, { version: '3.4.14', configs: [''] });
    return createCommandFixture({ ...createProbe(servers), fallbackConfig });
  }

  test('the stop verdict is unknown, and suggests --zoo-cfg', async () => {
    const { context, readOutput } = createFixture();
    expect(await runCanStop({ server: 2n }, context)).toBe(4);
    expect(readOutput()).toMatch(/^It is unknown whether server 2.*use --zoo-cfg/s);
  });

  test.each(['utf8', 'utf16le'] as const)('a zoo.cfg in %s supplies the members for a verdict', async (encoding) => {
    const file = join(createTemporaryDirectory(), 'zoo.cfg');
    const members = listMembers([1, 2, 3]);
    const text = `\ufeff${members}\nssl.keyStore.password=secret\n`;
    writeFileSync(file, text.replaceAll('=', ' = ').replaceAll('\n', '\r\n'), encoding);
    const config = await readMembersFile(file);
    expect(config).toBe(members);
    expect(await runCanStop({ server: 2n }, createFixture(config).context)).toBe(0);
  });

  test.each([
    ['without', undefined],
    ['with', listMembers([1, 2, 3])],
  ])('a membership change %s --zoo-cfg is refused as unverifiable', async (_name, config) => {
    const { context, printMessage } = createFixture(config);
    expect(await runMemberCommand(addition, { reconfig: true, yes: true }, context)).toBe(3);
    expect(printMessage).toHaveBeenCalledWith(expect.stringContaining('no step can be verified'));
  });

  test('a dry run of a membership change prints the steps for a zoo.cfg', async () => {
    const { context, readOutput } = createFixture(listMembers([1, 2, 3]));
    expect(await runMemberCommand(addition, { reconfig: true, dryRun: true }, context)).toBe(0);
    expect(readOutput()).toMatch(/^4\. Restart server .*no step can be verified/ms);
  });
});
