import type { LensReport } from '../../../src/features/lenses/contract.ts';

/**
 * Returns the sorted codes of a report's warnings and errors. A product that was not recognized counts as a problem.
 */
export function listLensProblemCodes(report: LensReport | null): string[] {
  if (report === null) return ['notRecognised'];
  return report.findings
    .filter(({ tone }) => tone !== 'note')
    .map(({ code }) => code)
    .sort();
}
