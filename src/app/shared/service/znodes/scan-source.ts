/**
 * Provides the znodes for a search, a space usage report or an access report. They come from a live ensemble or from a file. The user
 * can limit the scan rate.
 */

import type { SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { JobController } from '#core/transfer/control.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '#core/transfer/source.ts';
import { LiveSubtreeWalker, type LiveWalkOptions } from '#core/transfer/walk/live-walk.ts';
import type { KnownWalkRoot } from '#core/transfer/walk/name-bound.ts';
import type { LiveWalkEntry } from '#core/transfer/walk/slot-record.ts';

const MAX_UNREADABLE_PATHS = 20;

/** Selects the znode fields that a scan reads. A file source ignores this and provides all of its fields. */
type ScanFields = Pick<
  LiveWalkOptions,
  'acl' | 'data' | 'within' | 'descends' | 'names' | 'needsStat' | 'mayStopEarly' | 'system' | 'watch'
>;

export interface ScanSource {
  /** The connection to the live ensemble, or null for a file. */
  readonly endpoint: TransferEnsembleConnection | null;
  /** Whether the source can distinguish container and TTL znodes from persistent ones. */
  readonly kinds: boolean;
  readonly acls: boolean;
  /** The path in the ensemble that an export's `/` stands for, unless that is the ensemble's root. */
  readonly exportedRoot?: string | undefined;
  /** Whether an export omits znodes that were excluded, not selected, unreadable or ephemeral. */
  readonly isPartial?: boolean;
  /** Whether a data directory's tree lacks the transactions before its first log, or after a damaged record. */
  readonly lacksTransactions?: boolean;
  entries(root: string, fields: ScanFields): AsyncIterable<readonly LiveWalkEntry[]>;
}

export interface ScanContext {
  readonly source: ScanSource;
  readonly control: JobController;
  /** The counters, which the scan updates as it runs. */
  readonly counts: SubtreeScanCounters;
  /** Called after every few znodes. The scan awaits it, so that a slow consumer slows the scan down. */
  readonly onStep: () => void | Promise<void>;
}

/**
 * Connects the endpoint and returns a scan source for the live ensemble.
 *
 * @param knownRoot What the caller knows about the root of the one scan that it is about to start.
 * @throws The endpoint's error if it cannot connect.
 */
export async function openLiveScanSource(
  endpoint: TransferEnsembleConnection,
  knownRoot?: KnownWalkRoot,
): Promise<ScanSource> {
  await endpoint.prepare();
  return {
    endpoint,
    kinds: false,
    acls: true,
    entries: (root, fields) =>
      new LiveSubtreeWalker(endpoint, root, { ...fields, knownRoot, ephemerals: true, kinds: null, since: null }).read(
        null,
      ),
  };
}

/**
 * Visits `root` and all its descendants, parents before children. `/zookeeper` is included only if `root` is inside it.
 *
 * @param visit If it returns a promise, the scan waits for it.
 * @throws KeeperError (NoNode) if `root` does not exist, or any read error of the source.
 */
export async function scanSubtree(
  { source, control, counts, onStep }: ScanContext,
  root: string,
  fields: ScanFields,
  visit: (path: string, entry: ZnodeRecordOrSkippedEntry) => unknown,
): Promise<void> {
  if (source.endpoint !== null) source.endpoint.control = control;
  for await (const batch of source.entries(root, fields)) {
    for (let index = 0; index < batch.length;) {
      for (const end = index + (await control.acquire(batch.length - index)); index < end; index++) {
        const entry = batch[index] as ZnodeRecordOrSkippedEntry;
        if (isSkippedEntry(entry) && entry.left !== 'unreadable') {
          if (entry.path === '') throw new KeeperError(ErrorCode.NoNode, root);
          continue;
        }
        counts.nodes++;
        const visiting = visit(toAbsolutePath(root, entry.path), entry);
        if (visiting instanceof Promise) await visiting;
      }
      await onStep();
    }
  }
}

export function recordUnreadablePath(counts: SubtreeScanCounters, path: string): void {
  if (counts.unreadable++ < MAX_UNREADABLE_PATHS) counts.unreadablePaths.push(path);
}
