/** Runs `zooscope check`, which prints a health report and sets the exit code. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { HealthCheckResult } from '../contract.ts';
import type { AlertRulesConfig } from '../core/rules/rules.ts';
import { HEALTH_CHECK_TITLES, type HealthCheckName } from '../core/messages/health-checks.ts';
import {
  formatHealthFinding,
  getFindingDocsUrl,
  formatUnknownCheckReason,
  formatHealthCheckReport,
  getHealthCheckDocsUrl,
} from '../core/messages/format-findings.ts';
import { runHealthCheck } from '../service/run-health-check.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { HealthCommandOptions } from './command.ts';
import type { MonitoredEnsemble } from './monitored-ensemble.ts';

const EXIT_CODES = { ok: 0, warning: 1, error: 3, unreachable: 4 };

export interface HealthCheckCommandDeps {
  readonly rules: AlertRulesConfig;
  readonly options: HealthCommandOptions;
  readonly json: boolean;
  readonly stdout: NodeJS.WriteStream;
  readonly signal: CancelSignal;
}

const formatCheckResultJson = (
  { point, state, confidence, reason, needs, incomplete, findings, forecasts, verified }: HealthCheckResult,
  atMs: number,
): string =>
  toJsonOutputLine({
    point,
    state,
    severity: state === 'ok' || state === 'unknown' ? null : state,
    confidence,
    verified,
    checks: HEALTH_CHECK_TITLES[point as HealthCheckName],
    reason: reason === undefined ? null : formatUnknownCheckReason({ reason, needs, incomplete }),
    incomplete,
    source: findings[0] === undefined ? getHealthCheckDocsUrl(point) : getFindingDocsUrl(point, findings[0]),
    findings: findings.map(({ reasonKeyed: _forTheUi, ...finding }) => ({
      ...finding,
      ...formatHealthFinding(finding),
    })),
    ...(forecasts !== undefined && {
      forecasts: forecasts.map((forecast) => ({
        ...forecast,
        reachesLimitAt: forecast.remainingMs === null ? null : new Date(atMs + forecast.remainingMs).toISOString(),
      })),
    }),
  });

/**
 * Runs the health check, prints the report and returns the exit code.
 *
 * @throws CancelledError if the signal is aborted.
 */
export async function runCheckCommand(
  ensemble: MonitoredEnsemble,
  { rules, options: { skip = [], failOn }, json, stdout, signal }: HealthCheckCommandDeps,
): Promise<number> {
  const checkup = await runHealthCheck(
    { target: ensemble, rules, skip, round: () => ensemble.round(), requests: () => ensemble.requests },
    signal,
  );

  const isUnreachable = checkup.points.every(
    ({ point, state, reason, findings }) =>
      point === 'backup' ||
      (state === 'unknown' && reason !== 'partial' && reason !== 'tolerance') ||
      findings[0]?.code === 'unreachable',
  );

  const points = checkup.points.filter(({ point }) => !skip.includes(point));
  const count = (wanted: HealthCheckResult['state']): number => points.filter(({ state }) => state === wanted).length;
  const summary = `Errors: ${count('error')}, warnings: ${count('warning')}, info: ${count('info')}, not checked: ${count('unknown')}, passed: ${count('ok')}`;
  const visiblePoints = points.filter(({ state }) => !isUnreachable || state !== 'unknown');
  const caveat = points.some(({ reason }) => reason === 'tolerance') ? 'Fault tolerance is not confirmed.\n' : '';

  stdout.write(
    json
      ? points.map((point) => formatCheckResultJson(point, checkup.atMs)).join('')
      : `${formatHealthCheckReport({ ...checkup, points: visiblePoints })}\n${caveat}${summary}. Requests sent: ${checkup.requests}\n`,
  );

  if (isUnreachable) return EXIT_CODES.unreachable;
  if (count('error') > 0) return EXIT_CODES.error;
  const failsOnWarning = failOn !== 'error' && count('warning') > 0;
  const failsOnInfo = failOn === 'info' && count('info') > 0;
  return failsOnWarning || failsOnInfo ? EXIT_CODES.warning : EXIT_CODES.ok;
}
