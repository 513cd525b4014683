/** Tests what the cluster service remembers across polls, and its reading of `conf` and `mntr`. */

import { describe, expect, test } from 'vitest';
import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { MAX_LATENCY_SAMPLES, trackServers } from '#app/ensemble/service/server-history.ts';
import { MAX_REPORT_ENTRIES, parseCommandReport } from '#app/ensemble/service/server-reports.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { createFakeClusterStatus } from '#test/support/fake-cluster.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

describe('the history of a server', () => {
  const [up, , down] = createFakeClusterStatus('c').servers as [ServerStatus, ServerStatus, ServerStatus];
  const report = (atMs: number, received: number): ServerStatus => ({ ...up, atMs, received });
  const outage = { ...down, server: up.server };
  const track = (...polls: ServerStatus[]) =>
    polls.reduce((tracked, status) => trackServers(tracked, [status]), trackServers([], []))[0]?.history;

  test('keeps the last report of a server that stops responding', () => {
    expect(track(report(0, 0), report(2_000, 10), outage, outage)).toMatchObject({
      lastReport: { atMs: 2_000, zxid: up.zxid },
      requestsPerSecond: null,
    });
  });

  test('has a request rate only between two reports that are far enough apart, with no reset or outage', () => {
    const rate = (...polls: ServerStatus[]) => track(...polls)?.requestsPerSecond;
    expect(rate(report(0, 100), report(2_000, 300))).toBe(100);
    expect(rate(report(0, 100), report(2_000, 300), report(2_010, 305))).toBe(100);
    expect(rate(report(0, 100), report(2_000, 3))).toBeNull();
    expect(rate(report(0, 100), outage, report(2_000, 300))).toBeNull();
  });

  test('holds a bounded number of latencies', () => {
    const polls = Array.from({ length: 100 }, (_, index) => ({ ...report(index * 1_000, 0), recentLatencyMs: index }));
    const latencies = track(...polls)?.latenciesMs;
    expect([latencies?.length, latencies?.at(-1)]).toEqual([MAX_LATENCY_SAMPLES, 99]);
  });
});

describe('the reports of a server', () => {
  test('name a disabled command, mask secrets, and are read only from servers of the connection', async () => {
    const h = createServiceHarness();
    h.commandReplies.set('zk1:2181 conf', 'clientPort=2181\nmembership: \nssl.keyStore.password=abc\nx=a=b\n');
    h.commandReplies.set('zk1:2181 mntr', 'mntr is not executed because it is not in the whitelist.\n');
    const connectionId = await h.open({ connectString: 'zk1:2181' });
    const { conf, mntr } = await h.call('cluster.serverReports', { connectionId, server: 'zk1:2181' });
    expect(conf.entries.map(({ value }) => value)).toEqual(['2181', SECRET_MASK, 'a=b']);
    expect(mntr.state).toBe('disabled');
    await expect(h.call('cluster.serverReports', { connectionId, server: 'zk2:2181' })).rejects.toThrow(
      'not a server of this connection',
    );
  });

  test('are bounded, and treat an empty reply as disabled only on ClickHouse Keeper', () => {
    expect(parseCommandReport('mntr', 'zk_a\t1\n'.repeat(MAX_REPORT_ENTRIES + 3), false).omitted).toBe(3);
    expect([true, false].map((isKeeper) => parseCommandReport('conf', '', isKeeper).state)).toEqual([
      'disabled',
      'unavailable',
    ]);
  });
});
