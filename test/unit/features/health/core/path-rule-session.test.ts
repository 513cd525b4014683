/** Tests path rules while the monitor has no session. The simulated monitor never has one. */

import { expect, test } from 'vitest';
import { ConnectionLostError } from '#core/model/errors.ts';
import { formatHealthMetricsPage } from '#features/health/core/exports/metrics-page.ts';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';

const RULE = 'in /brokers at least 3 for 0 s';

function startMonitor() {
  const { rules } = parseAlertRules(RULE);
  const { monitor, target, read } = createSimulatedHealthMonitor(new SimulatedHealthEnsemble(), rules);
  async function run(seconds: number) {
    for (let elapsed = 5; elapsed < seconds; elapsed += 5) await read(5_000);
    const { evidence } = await read(5_000);
    const { firing } = monitor.alerts;
    return {
      alerts: firing.filter(({ rule }) => rule === 'path').map(formatHealthFinding),
      gauges: formatHealthMetricsPage(rules, evidence, firing).match(/^zooscope_path_rule.*/gm) ?? [],
    };
  }
  return { target, run };
}

test('after a minute without a session, a rule says why it is not evaluated, until the session returns', async () => {
  const { target, run } = startMonitor();
  expect(await run(55)).toEqual({ alerts: [], gauges: [] });
  expect(await run(20)).toMatchObject({
    alerts: [{ why: expect.stringContaining('no session'), next: expect.stringContaining('Add all servers') }],
    gauges: [expect.stringMatching(/^zooscope_path_rule_broken.* 1$/)],
  });
  const exists = () => Promise.resolve({ stat: { numChildren: 3 } });
  Object.assign(target.client, { state: 'connected', readPolicy: { backoff: {} }, forPurpose: () => ({ exists }) });
  expect((await run(60)).alerts).toEqual([]);
});

test('a link that is down raises no alert for a path rule, not even as it returns', async () => {
  const { target, run } = startMonitor();
  const { serverQueries } = target;
  const before = { ...serverQueries };
  Object.assign(serverQueries, { ask: () => Promise.reject(new ConnectionLostError('timed out', false)) });
  expect((await run(300)).alerts).toEqual([]);
  Object.assign(serverQueries, before);
  expect((await run(30)).alerts).toEqual([]);
});
