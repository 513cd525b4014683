/**
 * Adds up the large values of a subtree before its deletion reads any of them, or deletes anything. The survey
 * keeps the znodes of an ordinary subtree, so that the deletion does not read them again.
 */

import { isLargeValue, sumLargeValueBytes } from '../../model/saving.ts';
import { isEphemeralStat } from '../../model/stat.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { openSubtreeForReading, type SubtreeReadOptions } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { NodeMetadataResult } from '../walk/node-reader.ts';
import { KeptZnodes } from './kept-znodes.ts';
import { throwIfSavingNeedsChoice } from './large-value-readers.ts';

/** A larger subtree is read twice, which bounds the memory, and the time between a znode's read and its deletion. */
const MAX_KEPT = { nodes: 128 * 1024, bytes: 32 * 1024 * 1024 };

type Batch = readonly ZnodeRecordOrSkippedEntry[];

export interface SubtreeSurvey {
  readonly nodesTotal: number | null;
  /** All znodes with their values, or null if the deletion must read them. */
  readonly batches: AsyncIterable<Batch> | null;
}

/** Whether a deletion with an undo reads the value of a znode. It skips every other znode. */
export const isValueSaved = (
  { options }: TransferJobRun,
  { stat, masked }: Pick<NodeMetadataResult, 'stat' | 'masked'>,
): boolean => (isEphemeralStat(stat) ? options.ephemerals : !masked);

export const sumSavedLargeValues = (run: TransferJobRun, batch: Batch): number =>
  sumLargeValueBytes(
    batch.flatMap((entry) => {
      if (isSkippedEntry(entry) || entry.stat === null) return [];
      return isValueSaved(run, { stat: entry.stat, masked: entry.aclMasked }) ? entry.stat : [];
    }),
  );

/**
 * @param after The checkpoint of a resumed job.
 * @throws UsageError LargeValues
 */
export async function surveyLargeValues(
  run: TransferJobRun,
  at: LiveSubtreeRef,
  options: SubtreeReadOptions,
  after: string | null,
): Promise<SubtreeSurvey> {
  let kept: KeptZnodes | null = new KeptZnodes();
  const data = (_path: string, head: NodeMetadataResult): boolean =>
    kept !== null && isValueSaved(run, head) && !isLargeValue(head.stat.dataLength);
  const { source, nodesTotal } = await openSubtreeForReading(run, at, { ...options, data });
  // Under a rate limit, the kept znodes would be outdated by the time of their deletion.
  if (run.options.nodesPerSecondMax !== null || (nodesTotal ?? 0) > MAX_KEPT.nodes) kept = null;

  run.begin('checking', nodesTotal);
  const seen = { nodes: 0, bytes: 0, largeBytes: 0 };
  for await (const batch of source.read(after)) {
    for (const entry of batch) {
      if (!run.canStepImmediately()) await run.step();
      run.count(entry.path, 0);
      seen.bytes += entry.path.length + (isSkippedEntry(entry) ? 0 : (entry.data?.length ?? 0));
    }
    seen.nodes += batch.length;
    seen.largeBytes += sumSavedLargeValues(run, batch);

    if (seen.largeBytes > 0 || seen.nodes > MAX_KEPT.nodes || seen.bytes > MAX_KEPT.bytes) kept = null;
    for (const entry of batch) kept?.add(entry);
  }

  throwIfSavingNeedsChoice(seen.largeBytes);
  return { nodesTotal, batches: kept?.drain() ?? null };
}
