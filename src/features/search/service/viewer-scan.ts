import { maskDigestHashes } from '#core/model/acl-comparison.ts';
import type { Acl } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { Stat } from '#core/model/stat.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import type { ScanSource } from '#app/shared/service/znodes/scan-source.ts';
import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { searchErrors } from '../core/errors.ts';

const MAX_MATCHING_SECONDS = 30;

/** Only a viewer's patterns have a time limit, because they use the owner's CPU. */
export const VIEWER_MATCHING_LIMIT = {
  ms: MAX_MATCHING_SECONDS * 1_000,
  createError: () => new UsageError('ViewOnly', searchErrors.patternTooSlow({ seconds: MAX_MATCHING_SECONDS })),
};

const maskAcl = <T extends { readonly acl: readonly Acl[] | null }>(node: T): T => ({
  ...node,
  acl: node.acl && maskDigestHashes(node.acl),
});

/** A viewer's search skips and names wide parents, and its filter cannot test a guessed digest hash. */
export const restrictToViewer = (source: ScanSource, counts: SubtreeScanCounters): ScanSource => ({
  ...source,
  async *entries(root, { data, ...fields }) {
    const descends = (relative: string, { numChildren }: Pick<Stat, 'numChildren'>): boolean => {
      if (isWideParent(numChildren)) counts.unlistedPath ??= toAbsolutePath(root, relative);
      return !isWideParent(numChildren);
    };
    const needsData: typeof data = typeof data === 'function' ? (path, head) => data(path, maskAcl(head)) : data;
    // A list without a stat is booked at its largest possible size, which would use up the viewers' budget sooner.
    for await (const batch of source.entries(root, { ...fields, descends, data: needsData, needsStat: undefined }))
      yield batch.map((entry) =>
        isSkippedEntry(entry) ? { ...entry, ...(entry.head && { head: maskAcl(entry.head) }) } : maskAcl(entry),
      );
  },
});
