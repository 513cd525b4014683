/** Tests a leader that waits for followers which may have changed their vote (leader.maxTimeToWaitForEpoch). */

import { expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { readMemberSettings } from '../../../../src/server/config/member-settings.ts';
import { Configurations } from '../../../../src/server/peer/configurations.ts';
import { LeaderEpoch } from '../../../../src/server/peer/leader-epoch.ts';
import type { PeerEpochParts } from '../../../../src/server/peer/peer-epoch.ts';
import { ServerStats } from '../../../../src/server/processors/stats.ts';
import { CommittedLog } from '../../../../src/server/replication/leader/committed-log.ts';
import { parseMembershipText } from '../../../../src/server/replication/quorum/membership.ts';
import { settle, TestClock } from '../server/harness.ts';

async function waitingLeader(epochWaitMs: number): Promise<{
  readonly term: LeaderEpoch;
  readonly clock: TestClock;
  readonly ended: string[];
  readonly stats: ServerStats;
}> {
  const clock = new TestClock();
  const ended: string[] = [];
  const stats = new ServerStats();
  const membership = parseMembershipText([1, 2, 3].map((sid) => `server.${sid}=h${sid}:1:2`).join('\n'));
  const stored = {
    epochs: { accepted: 0, current: 0 },
    lastLogged: 0n,
    committed: new CommittedLog(),
    settled: () => Promise.resolve(),
    apply: () => undefined,
  };
  const parts = {
    sid: 1n,
    clock,
    logger: silentLogger,
    stored,
    stats,
    connectTimeoutMs: 1,
    connectDelayMs: 0,
    onAllAddresses: false,
    packetBytesMax: 1,
    network: { listen: () => Promise.resolve({ host: '', port: 0, close: () => Promise.resolve() }) },
    configurations: new Configurations(
      membership,
      null,
      { reconfigEnabled: false, standaloneEnabled: true },
      null,
      () => undefined,
    ),
    limits: { tickMs: 100, initLimit: 100, syncLimit: 5 },
    settings: readMemberSettings(new Map([['zookeeper.leader.maxTimeToWaitForEpoch', String(epochWaitMs)]])),
    events: { onEnded: (reason: string) => void ended.push(reason) },
  } as unknown as PeerEpochParts;
  const term = new LeaderEpoch(parts, new Set([1n, 2n]));
  term.start();
  await settle();
  return { term, clock, ended, stats };
}

test('the leader steps down if one of its voters is LOOKING again after maxTimeToWaitForEpoch', async () => {
  const { term, clock, ended, stats } = await waitingLeader(1_000);
  await clock.advance(1_000);
  term.looking(2n);
  await clock.advance(1);
  term.looking(3n);
  await settle();
  expect(ended).toEqual([]);
  term.looking(2n);
  await settle();
  expect(ended).toEqual(['server 2 elected this one and looks for a leader again']);
  expect(new Map(stats.counters()).get('quit_leading_due_to_disloyal_voter')).toBe(1);
});

test('the leader keeps waiting if maxTimeToWaitForEpoch is disabled', async () => {
  const { term, clock, ended } = await waitingLeader(-1);
  await clock.advance(5_000);
  term.looking(2n);
  await settle();
  expect(ended).toEqual([]);
});

test('the leader steps down immediately when a changed vote leaves it without a quorum', async () => {
  const { term, ended } = await waitingLeader(-1);
  term.turned(3n);
  await settle();
  expect(ended).toEqual([]);
  term.turned(2n);
  await settle();
  expect(ended).toEqual(['server 2 elected this one and has turned to another']);
});
