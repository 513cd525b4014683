/** Combines a large report with a sample, which is read within seconds of a change, but covers only a part of it. */

import { compareBySeverity } from '#core/model/severity.ts';
import { MAX_DECISIVE_ZNODES, type DecisiveZnode, type LensReport } from '../contract.ts';

export function hasOtherRevision(report: LensReport | null | undefined, znodes: readonly DecisiveZnode[]): boolean {
  const revisions = new Map(report?.decisive.map(({ path, revision }) => [path, revision]));
  return znodes.some(({ path, revision }) => (revisions.get(path) ?? revision) !== revision);
}

/**
 * Returns the report's tables with the findings of both. Unless the sample has seen a change, the report's findings
 * have the better counts.
 *
 * @param sampledCodes The findings that samples have shown so far. A later sample can withdraw only those.
 */
export function mergeSample(report: LensReport, sample: LensReport, sampledCodes: ReadonlySet<string>): LensReport {
  const hasChanged = hasOtherRevision(report, sample.decisive);
  const kept = report.findings.filter(({ code }) => !hasChanged || !sampledCodes.has(code));
  const added = sample.findings.filter(({ code }) => !kept.some((each) => each.code === code));
  const decisive = new Map([...report.decisive, ...sample.decisive].map((znode) => [znode.path, znode]));
  return {
    ...report,
    ...(hasChanged && { product: sample.product, headline: sample.headline, answers: sample.answers }),
    findings: [...added, ...kept].sort(compareBySeverity),
    decisive: [...decisive.values()].slice(0, MAX_DECISIVE_ZNODES),
  };
}
