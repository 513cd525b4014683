/** Tests the server values, totals and elections that Overview and Cluster show. */

import { describe, expect, test } from 'vitest';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { deriveEnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import type { MemberState } from '#core/model/ensemble-poll.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import { buildServerRows } from '#app/ensemble/core/server-rows.ts';
import { findLatestLeader, keepUnobservedElections, listElectionRows } from '#features/health/core/elections.ts';
import { computeEnsembleTotals, isTotalPartial } from '#features/overview/view/ensemble-totals.ts';
import { createFakeClusterStatus } from '#test/support/fake-cluster.ts';

const base = createFakeClusterStatus('c');
const [leader, follower, down] = base.servers as [ServerStatus, ServerStatus, ServerStatus];

function buildRows(fields: Partial<ClusterStatus>) {
  const status = { ...base, ...fields };
  return buildServerRows(status, deriveEnsembleStatus(toEnsemblePollResult(status, undefined)).states);
}

test('a server that is down keeps its last values, which the totals exclude', () => {
  const lastReport = { ...follower, server: down.server, outstanding: 37 };
  const rows = buildRows({ history: [{ server: down.server, lastReport, latenciesMs: [1], requestsPerSecond: 9 }] });
  expect(rows[2]).toMatchObject({ name: 'zk3', isLive: false, values: lastReport, requestsPerSecond: null });
  expect(computeEnsembleTotals(rows)).toMatchObject({ znodes: 100_482, sessions: 41, watches: 62, outstanding: 0 });
});

test('a total is unknown if an online server does not report its part', () => {
  expect(computeEnsembleTotals(buildRows({ servers: [leader, { ...follower, watchCount: null }] })).watches).toBeNull();
});

test('a sum is only a lower bound while a member is not reachable from here', () => {
  const servers = [leader, follower];
  const rows = buildRows({ servers, unreached: [{ id: 4n, host: 'zk4', attempt: null }] });
  expect([isTotalPartial('sessions', rows), isTotalPartial('znodes', rows)]).toEqual([true, false]);
  expect(isTotalPartial('sessions', buildRows({ servers }))).toBe(false);
});

test('a sum is only a lower bound while a server hangs, or while only one server of an ensemble is known', () => {
  const rows = buildRows({});
  const isPartialIf = (state: MemberState): boolean =>
    isTotalPartial(
      'sessions',
      rows.map((row) => (row.isLive ? row : { ...row, state })),
    );
  expect((['unresponsive', 'unreachable', 'down', 'noQuorum'] as const).map(isPartialIf)).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect(isTotalPartial('sessions', rows.slice(1, 2))).toBe(true);
  expect(isTotalPartial('sessions', buildRows({ servers: [{ ...leader, role: 'standalone' }] }))).toBe(false);
});

test('after an election without a write, followers are synced only if the leader counts all of them', () => {
  const getSync = (fields: Partial<ServerStatus>) =>
    buildRows({
      servers: [{ ...leader, epoch: 8, counter: 0, ...fields }, follower, { ...follower, server: down.server }],
    }).map(({ newEpochSync }) => newEpochSync);
  expect(getSync({ syncedFollowers: 2 })).toEqual([null, 'synced', 'synced']);
  expect(getSync({ syncedFollowers: 1 })).toEqual([null, 'unconfirmed', 'unconfirmed']);
  expect(getSync({ syncedFollowers: null })).toEqual([null, 'unconfirmed', 'unconfirmed']);
  expect(getSync({ counter: 1 })).toEqual([null, null, null]);
});

describe('the list of elections', () => {
  const recorded = { kind: 'election', atMs: 5, server: leader.server, leaderlessMs: 300 } as const;

  test("has the current leader's election once if it was observed", () => {
    expect(listElectionRows([{ ...recorded, epoch: 7 }], leader)).toMatchObject([{ epoch: 7, isObserved: true }]);
  });

  test('keeps the election of a leader that no longer responds, unless a later one was recorded', () => {
    const lastReport = { ...leader, atMs: 9_000 };
    const history = [{ server: leader.server, lastReport, latenciesMs: [], requestsPerSecond: null }];
    const latestLeader = findLatestLeader({
      ...base,
      servers: [{ ...down, server: leader.server }, follower],
      history,
    });
    expect(listElectionRows([], latestLeader)).toMatchObject([{ epoch: 7, server: leader.server }]);
    const later = { ...recorded, atMs: 10_000, epoch: 8, server: follower.server };
    expect(listElectionRows([later], latestLeader)).toMatchObject([{ epoch: 8 }]);
    const rows = keepUnobservedElections(listElectionRows([later], latestLeader), listElectionRows([], latestLeader));
    expect(rows).toMatchObject([{ epoch: 8 }, { epoch: 7 }]);
  });

  test("dates an election that was not observed by the leader's uptime, if that is known", () => {
    const withUptime: ServerStatus = { ...leader, product: 'zookeeper', atMs: 9_000, figures: { uptime: 1_000 } };
    expect(listElectionRows([recorded], withUptime)).toMatchObject([
      { epoch: 7, atMs: 8_000, isObserved: false },
      { epoch: null, atMs: 5 },
    ]);
    expect(listElectionRows([], leader)).toMatchObject([{ epoch: 7, atMs: null }]);
  });
});
