/**
 * Adds up the large values of a subtree before its deletion reads any of them, or deletes anything. The deletion
 * then reads the znodes again, mostly in batches, so that it saves and deletes their current state.
 */

import { isLargeValue, listLargeValueHazards, sumLargeValueBytes } from '../../model/saving.ts';
import { isEphemeralStat } from '../../model/stat.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { openSubtreeForReading, type SubtreeReadOptions } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { KnownZnodes } from '../walk/known-znodes.ts';
import type { NodeMetadataResult } from '../walk/node-reader.ts';

/** A small subtree is read only once, which saves round trips. Of another, this much may be read in vain. */
const MAX_KEPT = { nodes: 1_024, bytes: 1024 * 1024 };

type Batch = readonly ZnodeRecordOrSkippedEntry[];

export interface SubtreeSurvey {
  readonly nodesTotal: number | null;
  /** All znodes with their values, or null if the deletion must read them. */
  readonly batches: AsyncIterable<Batch> | null;
  readonly knownZnodes: KnownZnodes | undefined;
}

/** Whether a deletion with an undo reads the value of a znode. It skips every other znode. */
export const isValueSaved = (
  { options, hazards }: TransferJobRun,
  { stat, masked }: Pick<NodeMetadataResult, 'stat' | 'masked'>,
): boolean => (isEphemeralStat(stat) ? options.ephemerals : !masked || hazards.accepts('hiddenAcl'));

/** Under a rate limit, the sizes would be outdated by the time of the second walk. */
export const createKnownZnodes = ({ options }: TransferJobRun, zxid: bigint | undefined): KnownZnodes | undefined =>
  options.nodesPerSecondMax === null && zxid !== undefined ? new KnownZnodes(zxid) : undefined;

export const sumSavedLargeValues = (run: TransferJobRun, batch: Batch): number =>
  sumLargeValueBytes(
    batch.flatMap((entry) => {
      if (isSkippedEntry(entry) || entry.stat === null) return [];
      return isValueSaved(run, { stat: entry.stat, masked: entry.aclMasked }) ? entry.stat : [];
    }),
  );

/** A dry run only lists the hazard. */
export async function confirmLargeValues({ options, hazards }: TransferJobRun, bytes: number): Promise<void> {
  if (options.isUndoable === true) hazards.add(listLargeValueHazards(bytes));
  if (!options.dryRun) await hazards.settle();
}

/**
 * @param after The checkpoint of a resumed job.
 * @throws HazardRefusal
 */
export async function surveyLargeValues(
  run: TransferJobRun,
  at: LiveSubtreeRef,
  options: SubtreeReadOptions,
  after: string | null,
): Promise<SubtreeSurvey> {
  let kept: ZnodeRecordOrSkippedEntry[] | null = [];
  let requestedBytes = 0;
  // The walk reads ahead, so the bytes are counted before they are requested.
  const data = (_path: string, head: NodeMetadataResult): boolean => {
    if (!isValueSaved(run, head)) return false;
    requestedBytes += head.stat.dataLength;
    if (isLargeValue(head.stat.dataLength) || requestedBytes > MAX_KEPT.bytes) kept = null;
    return kept !== null;
  };
  const { source, nodesTotal, syncedZxid } = await openSubtreeForReading(run, at, { ...options, data });
  const knownZnodes = createKnownZnodes(run, syncedZxid);
  // Under a rate limit, the kept znodes would be outdated by the time of their deletion.
  if (run.options.nodesPerSecondMax !== null || (nodesTotal ?? 0) > MAX_KEPT.nodes) kept = null;

  run.begin('checking', nodesTotal);
  const seen = { nodes: 0, largeBytes: 0 };
  for await (const batch of source.read(after)) {
    for (const entry of batch) {
      if (!run.canStepImmediately()) await run.step();
      run.count(entry.path, 0);
      knownZnodes?.add(entry);
    }
    seen.nodes += batch.length;
    seen.largeBytes += sumSavedLargeValues(run, batch);

    if (seen.nodes > MAX_KEPT.nodes) kept = null;
    kept?.push(...batch);
  }

  await confirmLargeValues(run, seen.largeBytes);
  return { nodesTotal, batches: kept && streamBatch(kept), knownZnodes };
}

async function* streamBatch(batch: Batch): AsyncGenerator<Batch> {
  yield await Promise.resolve(batch);
}
