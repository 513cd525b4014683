/** `zooscope check`: the check-up as a report and an exit code. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { CheckupPoint } from '../contract.ts';
import type { Rules } from '../core/rules/rules.ts';
import { POINTS, type PointName } from '../core/messages/points.ts';
import { findingText, findSource, formatReason, reportText, sourceOf } from '../core/messages/wording.ts';
import { runCheckup } from '../service/run-checkup.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import type { MonitoringOptions } from './command.ts';
import type { MonitoredEnsemble } from './monitored-ensemble.ts';

const EXIT = { fine: 0, risky: 1, wrong: 3, unreachable: 4 };

export interface CheckParts {
  readonly rules: Rules;
  readonly options: MonitoringOptions;
  readonly json: boolean;
  readonly stdout: NodeJS.WriteStream;
  readonly signal: CancelSignal;
}

const pointJson = ({ point, state, confidence, reason, needs, findings }: CheckupPoint): string =>
  jsonLine({
    point,
    state,
    confidence,
    checks: POINTS[point as PointName],
    reason: reason === undefined ? null : formatReason(reason, needs),
    source: findings[0] === undefined ? sourceOf(point) : findSource(point, findings[0]),
    findings: findings.map((finding) => ({ ...finding, ...findingText(finding) })),
  });

/** @returns the exit code @throws CancelledError */
export async function check(
  ensemble: MonitoredEnsemble,
  { rules, options: { skip = [], failOn }, json, stdout, signal }: CheckParts,
): Promise<number> {
  const checkup = await runCheckup(
    { target: ensemble, rules, round: () => ensemble.round(), requests: () => ensemble.requests },
    signal,
  );
  const isUnreached = checkup.points.every(
    ({ state, reason, findings }) =>
      (state === 'unknown' && reason !== 'partial') || findings[0]?.code === 'unreachable',
  );
  const points = checkup.points.filter(({ point }) => !skip.includes(point));
  const count = (wanted: CheckupPoint['state']): number => points.filter(({ state }) => state === wanted).length;
  const summary = `${count('wrong')} wrong, ${count('risky')} risky, ${count('note')} to know, ${count('unknown')} not checked, ${count('fine')} fine`;
  const shown = points.filter(({ state }) => !isUnreached || state !== 'unknown');
  stdout.write(
    json
      ? points.map(pointJson).join('')
      : `${reportText({ ...checkup, points: shown })}\n${summary}; ${checkup.requests} requests\n`,
  );
  if (isUnreached) return EXIT.unreachable;
  if (count('wrong') > 0) return EXIT.wrong;
  return count('risky') > 0 && failOn !== 'wrong' ? EXIT.risky : EXIT.fine;
}
