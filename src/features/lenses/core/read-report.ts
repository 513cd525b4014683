/**
 * Builds the report on one product, such as Kafka, by running that product's analyzer (its lens). Znodes that could not
 * be read are added to the report as findings.
 */

import { defineLensTexts } from './kit/templates.ts';
import { compareBySeverity } from '#core/model/severity.ts';
import type { DetectedProduct, LensReport } from '../contract.ts';
import { detectProductAt } from './detect-products.ts';
import type { Lens, LensReadResult } from './kit/lens.ts';
import type { LensReader } from './kit/reader.ts';
import { createLensFindingFactory, capFindingConfidence } from './kit/report.ts';
import { keepDestructiveStepsIf } from './kit/steps.ts';
import { LensTree } from './kit/tree.ts';

export const REPORT_FINDING_TEXTS = defineLensTexts('reportFindings', {
  malformed: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'The data of {n|{names}|{n} znodes} is not in the format that {product} uses' },
    text: {
      en: 'The data was edited manually, or written by a release that this lens does not support. The report ignores this data.',
    },
  },
  denied: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: 'No permission to read {n|{names}|{n} znodes} (NoAuth)' },
    text: {
      en: 'The report cannot take unreadable znodes into account. To include them, connect with credentials that have the READ permission on these znodes.',
    },
  },
  noEphemerals: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: 'This file contains no ephemeral znodes' },
    text: {
      en: 'Without ephemeral znodes, the file cannot show which of the application’s processes were running. Export again, and include the ephemeral znodes.',
    },
  },
  partial: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: 'This tree contains only the znodes that appear in the transaction logs' },
    text: {
      en: 'No snapshot is available for this point in time, so the tree may be incomplete. {product} was not checked, because the check needs a complete tree.',
    },
  },
  uncertain: {
    severity: 'info',
    confidence: 'inferred',
    title: { en: 'These znodes may belong to {product}' },
    text: {
      en: 'The znode names are typical of this application. However, the znodes that are needed to identify the application are missing, empty or unreadable.',
    },
  },
});
const createFindings = createLensFindingFactory(REPORT_FINDING_TEXTS);

interface LensReportOptions {
  readonly onDetected?: (product: DetectedProduct) => void;
  /** Whether the product was just detected. It is then read while the detection is repeated. */
  readonly isExpected?: boolean;
}

/**
 * Runs a lens on the product at `root` and returns its report.
 *
 * @returns Null if the product is not at `root`.
 * @throws Any error from the source other than NoNode and NoAuth.
 */
export async function readLensReport(
  reader: LensReader,
  lens: Lens,
  root: string,
  { onDetected, isExpected = false }: LensReportOptions = {},
): Promise<LensReport | null> {
  const isPartial = reader.source.isPartial === true;
  const read = async (): Promise<LensReadResult> =>
    isPartial ? { headline: null, findings: [], answers: [], tables: [] } : lens.read(new LensTree(reader, root));
  const [product, result] = await Promise.all([detectProductAt(reader, lens, root, true), isExpected ? read() : null]);
  if (product === null) return null;
  onDetected?.(product);
  const { headline, findings, answers, tables } = result ?? (await read());
  // The totals of a sample are not the product's, and what it has not read could make a destructive step unsafe.
  const isPartOnly = reader.isSample && reader.unread > 0;
  const reportPaths = (code: Parameters<typeof createFindings>[0], paths: Iterable<string>) =>
    createFindings(
      code,
      [...paths].sort().map((path) => ({ name: path, path })),
      () => ({ product: lens.name }),
    );
  return {
    product,
    headline: (isPartOnly ? null : headline) ?? lens.name,
    answers: [...answers],
    tables: [...tables],
    findings: [
      ...reportPaths('uncertain', product.certain ? [] : [root]),
      ...reportPaths('noEphemerals', reader.missedEphemerals ? [root] : []),
      ...reportPaths('partial', isPartial ? [root] : []),
      ...reportPaths('denied', reader.denied),
      // If it is not certain which product wrote these znodes, lower the confidence of each finding to at most
      // `inferred`.
      ...keepDestructiveStepsIf(!isPartOnly, [...findings]).map((each) =>
        capFindingConfidence(each, product.certain ? 'confirmed' : 'inferred'),
      ),
      ...reportPaths('malformed', reader.malformed),
    ].sort(compareBySeverity),
    requests: reader.requests,
    reads: reader.reads,
    unread: reader.unread,
    whole: reader.hasReadEverything,
    incomplete: reader.incomplete,
    decisive: Array.from(reader.decisive, ([path, revision]) => ({ path, revision })),
    atMs: reader.source.atMs,
  };
}
