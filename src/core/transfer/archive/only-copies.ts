/**
 * Keeps the undo of a move from destroying the only copy of a value. A move that has stopped has not archived its
 * source, and a later command or another client may have deleted that since.
 */

import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferPlatformUtils } from '../ports.ts';
import { extractSubtreeEntries } from '../read-subtree.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, type ValidatedExportFile } from '../source.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryPair, type ZnodeEntryStream } from '../walk/pairs.ts';
import { DestinationZnodeLookup } from '../walk/target-lookup.ts';
import { holdsCopiedData, isCopiedZnode } from './originals.ts';

export interface ArchivedSubtree {
  readonly file: ValidatedExportFile;
  readonly below: string;
}

export interface LiveSide {
  readonly path: string;
  /** Returns the prepared connection. It is called only if this side must be read, and may be called repeatedly. */
  connect(): Promise<TransferEnsembleConnection>;
}

export interface OnlyCopySearch {
  readonly tools: TransferPlatformUtils;
  /** The writes that the undo is about to revert. */
  readonly writes: ArchivedSubtree;
  /** What the earlier steps of the same undo have restored in full, or would have in a dry run. */
  readonly restored: readonly ArchivedSubtree[];
  readonly originals: LiveSide;
  readonly copies: LiveSide;
  readonly copiedZxid: bigint | null;
  /** Whether the undo also reverts the copies that have changed since. */
  readonly overwrites: boolean;
}

export interface OnlyCopies {
  readonly count: number;
  /** The path of the first one, relative to both sides. */
  readonly first: string;
}

/**
 * Finds the copies that an undo would delete or revert, although their originals are gone, different or unreadable.
 * Each filter reads only what the one before it has left, so the undo of a complete move sends no request here.
 *
 * @throws ZooError if a side or an archive cannot be read.
 */
export async function findOnlyCopies(search: OnlyCopySearch): Promise<OnlyCopies | null> {
  const { tools, originals, copies, copiedZxid } = search;
  const hasSameData = ({ a, b }: ZnodeEntryPair): boolean =>
    holdsCopiedData(tools, asNodeRecord(b), asNodeRecord(a)?.write?.dataHash);

  let suspects = selectEntries(readArchive(search.writes), ({ write }) => write?.dataHash !== undefined);
  for (const archive of search.restored) {
    // A restored znode is not read again, because its application may already have changed or consumed it.
    const restored = selectEntries(readArchive(archive), isRestoredValue);
    suspects = dropPairs(pairZnodeEntriesByPath(suspects, restored), hasSameData);
  }

  if (copiedZxid !== null)
    suspects = dropPairs(lookUp(suspects, originals, false), ({ b }) => isCopiedZnode(asNodeRecord(b), copiedZxid));
  suspects = dropPairs(lookUp(suspects, originals, true), hasSameData);

  // The undo leaves a copy alone if the job never made it, or if another client has changed it.
  const isSpared = (pair: ZnodeEntryPair): boolean => (search.overwrites ? pair.b === null : !hasSameData(pair));
  suspects = dropPairs(lookUp(suspects, copies, !search.overwrites), isSpared);

  let count = 0;
  let first: string | undefined;
  for await (const batch of suspects) {
    count += batch.length;
    first ??= batch[0]?.path;
  }
  return first === undefined ? null : { count, first };
}

const readArchive = ({ file, below }: ArchivedSubtree): ZnodeEntryStream =>
  extractSubtreeEntries(file.records(true), below, null, true);

/** Whether the undo of this line gives its znode the line's data. */
const isRestoredValue = ({ write }: NodeRecord): boolean =>
  write?.action === 'delete' || (write?.action === 'update' && write.dataHash !== undefined);

async function* selectEntries(entries: ZnodeEntryStream, isWanted: (record: NodeRecord) => boolean): ZnodeEntryStream {
  for await (const batch of entries) {
    const wanted = batch.flatMap((entry) => asNodeRecord(entry) ?? []).filter(isWanted);
    if (wanted.length > 0) yield wanted;
  }
}

/** Yields the first entry of each pair that `isDropped` rejects, and no empty batch. */
async function* dropPairs(
  pairs: AsyncIterable<readonly ZnodeEntryPair[]>,
  isDropped: (pair: ZnodeEntryPair) => boolean,
): ZnodeEntryStream {
  for await (const batch of pairs) {
    const rest = batch.flatMap((pair) => (pair.a === null || isDropped(pair) ? [] : [pair.a]));
    if (rest.length > 0) yield rest;
  }
}

/** Pairs each entry with its znode on one side, and connects only if there is an entry. */
async function* lookUp(
  entries: ZnodeEntryStream,
  side: LiveSide,
  readsData: boolean,
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  const batches = entries[Symbol.asyncIterator]();
  const first = await batches.next();
  if (first.done === true) return;

  const firstBatch = first.value;
  async function* resume(): ZnodeEntryStream {
    yield firstBatch;
    yield* { [Symbol.asyncIterator]: () => batches };
  }
  yield* new DestinationZnodeLookup(await side.connect(), side.path, { acl: false, data: readsData }).pairs(resume());
}
