/** Tests how path rules read large values and wide parents, with the real client. */
// @module-tag slow

import { beforeAll, expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { FIRST_PAUSE_MS } from '#core/client/large-read-loss.ts';
import { MAX_LOSSES, MAX_WAIT_MS } from '#core/client/loss-backoff.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import type { Transport } from '#core/client/transport.ts';
import { HEAVY_VALUE_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { getFindingForPathAlertRule } from '#features/health/core/rules/violations.ts';
import { BackgroundHealthChecks } from '#features/health/service/background-checks.ts';
import { DistantServer, listTreePaths } from './server.ts';

const LARGE_BYTES = 200_000;
const VALUE_RULE = 'in /large never value contains broken';
const HEAVY_RULE = 'in /heavy never value contains broken';
const NAME_RULE = 'in /hosts only name like n*';
const WIDE_RULE = 'in /app/queue only name like n*';
let server: DistantServer;

beforeAll(async () => {
  server = await DistantServer.start({ roundTripMs: 20 });
  const queue = listTreePaths('/app/queue', [WIDE_PARENT_CHILDREN + 1]);
  await server.populate(['/large', ...listTreePaths('/hosts', [600]), '/app', ...queue, '/app/z', '/app/z/a.tmp']);
  await server.populate(listTreePaths('/large', [12]).slice(1), LARGE_BYTES);
  await server.populate(['/heavy', '/heavy/a'], HEAVY_VALUE_BYTES);
});

type Fault = readonly [kind: 'server' | 'vpn', durationMs: number];

/** Causes the next fault whenever the connection has sent a large read. */
async function startMonitor(texts: readonly string[], faults: readonly Fault[] = [], connectString = 'zk:2181') {
  const { clock } = server;
  const remaining = [...faults];
  const downUntilMs = { server: 0, vpn: 0 };
  const transport: Transport = {
    connect(address, events) {
      if (clock.nowMs < downUntilMs.vpn) return { write: () => undefined, close: () => undefined };
      if (clock.nowMs >= downUntilMs.server || address.host !== 'zk') return server.transport.connect(address, events);
      return { write: () => undefined, close: clock.after(1, () => events.onClose('connection refused')) };
    },
  };
  const scheduler = new RequestScheduler(clock);
  const markSent = scheduler.markSent.bind(scheduler);
  const sent = { large: 0, isFaultDue: false };
  scheduler.markSent = (request, nowMs) => {
    markSent(request, nowMs);
    sent.large += Number(request.isLarge);
    const fault = request.isLarge && !sent.isFaultDue ? remaining.shift() : undefined;
    if (fault === undefined) return;
    sent.isFaultDue = true;
    clock.after(5, () => {
      downUntilMs[fault[0]] = clock.nowMs + fault[1];
      server.disconnect();
      sent.isFaultDue = false;
    });
  };
  const connect = () =>
    server.connect({ scheduler, transport, connectString, keepServerOrder: true, sessionTimeoutMs: 40_000 });
  const target = { name: 'zk', client: connect(), serverQueries: { servers: [], clock }, juteMaxBuffer: 1_048_575 };
  const checks = new BackgroundHealthChecks(() => target as never, silentLogger);
  const { rules } = parseAlertRules(texts.join('\n'));
  await server.run(target.client.ready());
  /** Returns what each rule reports afterwards. */
  async function run(seconds: number) {
    for (let elapsed = 0; elapsed < seconds; elapsed += 5) {
      if (target.client.state === 'expired') target.client = connect();
      checks.startDueChecks(rules, { servers: [] } as never, {} as never);
      await server.run(server.sleep(5_000));
    }
    return rules.paths.map((rule) => {
      const result = checks.paths.get(rule.text);
      if (result === undefined || result.stale === true) return 'not evaluated';
      const finding = getFindingForPathAlertRule(rule, result);
      return finding === null ? 'passes' : [finding.code, ...finding.paths, finding.facts['reason'] ?? ''].join(' ');
    });
  }
  const skip = (ms: number) => clock.advance(ms);
  return { run, skip, sent, remaining };
}

test('a rule on large values and one on 600 names are evaluated after VPN drops', async () => {
  const drop: Fault = ['vpn', 30_000];
  const { run, remaining } = await startMonitor([VALUE_RULE, NAME_RULE], [drop, drop]);
  expect(await run(200)).toEqual(['passes', 'passes']);
  expect(remaining).toEqual([]);
});

test('after too many losses, a rule says why it waits, and is evaluated again by itself', async () => {
  const restart: Fault = ['server', 3_000];
  const { run, skip } = await startMonitor([VALUE_RULE, NAME_RULE], Array<Fault>(MAX_LOSSES).fill(restart));
  expect(await run(60)).toEqual([expect.stringMatching(/^unchecked.*paused for 10 minutes/), 'passes']);
  await skip(FIRST_PAUSE_MS);
  expect(await run(25)).toEqual(['passes', 'passes']);
});

test('a rule that waits for a spare server holds no other back, and raises its alert after ten minutes', async () => {
  const { run, skip, sent } = await startMonitor([HEAVY_RULE, NAME_RULE], [['server', Infinity]], 'zk:2181,b:2181');
  expect(await run(30)).toEqual(['not evaluated', 'passes']);
  const sentBefore = sent.large;
  await skip(MAX_WAIT_MS);
  expect(await run(25)).toEqual([expect.stringMatching(/^unchecked.*cannot spare.*Resume large reads/), 'passes']);
  expect(sent.large).toBe(sentBefore);
});

test('a rule never repeats a wide list during which its server went down', async () => {
  const { run, skip, sent } = await startMonitor([WIDE_RULE], [['server', 3_000]]);
  await run(20);
  await skip(FIRST_PAUSE_MS);
  expect(await run(25)).toEqual([expect.stringMatching(/^unchecked.*was not listed again/)]);
  expect(sent.large).toBe(1);
});

test.each([
  [WIDE_RULE, /^passes/, 1],
  ['below /app at most 1000', /^tooMany/, 0],
  ['below /app never name like *.tmp', /^forbidden \/app\/z\/a.tmp/, 0],
  ['below /app never path contains .tmp', /^forbidden \/app\/z\/a.tmp/, 0],
  ['below /app never path contains .bak', /^unchecked.*\/app\/queue has 20,001 children/, 0],
])('with a wide queue, the rule "%s" reports %s and sends %i wide lists', async (rule, report, lists) => {
  const { run, sent } = await startMonitor([rule]);
  expect([await run(15), sent.large]).toEqual([[expect.stringMatching(report)], lists]);
});
