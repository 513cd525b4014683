/** Puts the hazards that a job has found into words, and into the error that refuses the job. */

import { joinMessages, type KeyedMessage } from '../base/keyed-message.ts';
import { formatByteSize, formatCount } from '../base/units.ts';
import { hazardAdvice, hazardLabels, hazardMessages } from '../messages/hazards.ts';
import { escapeForDisplay, toSingleLine } from './display-escape.ts';
import { UsageError } from './errors.ts';
import { HAZARDS, type HazardFinding, type HazardKind } from './hazards.ts';

function formatPaths({ count, paths, details }: HazardFinding): string {
  const listed = paths.map((path, at) => {
    const detail = details?.[at];
    return detail === undefined ? escapeForDisplay(path) : `${escapeForDisplay(path)} (${toSingleLine(detail)})`;
  });
  return [...listed, ...(count > paths.length ? ['…'] : [])].join(', ');
}

/** Returns the short name of a hazard, for the row of one znode. */
export const labelHazard = (kind: HazardKind): KeyedMessage => hazardLabels[kind]();

/** Returns one sentence with the number of znodes and their first paths. */
export function describeHazard(finding: HazardFinding): KeyedMessage {
  const { kind, count, total = 0, bytes = 0 } = finding;
  const numbers = { n: formatCount(count), total: formatCount(total), size: formatByteSize(bytes) };
  return hazardMessages[kind]({ ...numbers, paths: formatPaths(finding) });
}

/** Like `describeHazard`, but adds the options of the commands and the console that decide about the hazard. */
export function describeHazardWithAdvice(finding: HazardFinding): KeyedMessage {
  const adviceByKind: Partial<Record<HazardKind, (params: { subpath: string }) => KeyedMessage>> = hazardAdvice;
  const { kind, subpath } = finding;
  const advice = adviceByKind[kind]?.({ subpath: escapeForDisplay(subpath ?? '') });
  const problem = describeHazard(finding);
  return advice === undefined ? problem : joinMessages('space', [problem, advice]);
}

/** Ends a job because of hazards that nobody has accepted. Its code is that of the first one. */
export class HazardRefusal extends UsageError {
  readonly findings: readonly HazardFinding[];

  constructor(findings: readonly HazardFinding[]) {
    const [first] = findings;
    const code = (first && HAZARDS[first.kind].code) ?? 'NotConfirmed';
    super(code, joinMessages('line', findings.map(describeHazardWithAdvice)));
    this.findings = findings;
  }
}
