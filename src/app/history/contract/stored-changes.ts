/**
 * The entries of the history, and the port through which the journal reads the jobs of commands. Each job has a record,
 * and its znodes in an archive.
 */

import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { HistoryOperation } from './history.ts';

/** The state of one znode before a write, as recorded in the undo journal. */
export interface JournalEntry extends ZnodeBeforeImage {
  /** The hash of the new data or ACL that the write stored, or null if it is unknown. */
  readonly after: string | null;
  /**
   * Set only if an undo recreated this znode. The value is the czxid that the znode had before it was deleted, as a
   * decimal string.
   */
  readonly restores?: string | undefined;
  /**
   * An archive saves a create before it is sent, so `stat` is unknown. These are the limits for the czxid and the ctime
   * of the znodes that the same run has created. A run that was killed has recorded no limits.
   */
  readonly createdIn?: { readonly firstZxid: bigint; readonly lastZxid: bigint | null; readonly firstTime: bigint };
  /** Set for an ancestor that a job has saved or created only for the sake of its descendants. */
  readonly isAncestor?: true;
  /** Set for a match of a filtered deletion, which the job may have skipped after saving it. */
  readonly isMatch?: true;
  /** Set for an older value in an archive, if the job has saved its znode again. */
  readonly isSuperseded?: true;
}

/** An entry and its position in the operation. `image` is null if it is damaged. */
export interface IndexedEntry {
  readonly index: number;
  readonly image: JournalEntry | null;
}

/** A znode that an undo has created in place of a deleted one. */
export interface Recreation {
  /** The absolute path. */
  readonly path: string;
  /** The czxid of the deleted znode. */
  readonly original: bigint;
  /** The range of the new czxid. An undo that was killed has not recorded its end. */
  readonly firstZxid: bigint;
  readonly lastZxid: bigint | null;
  /** The operation whose undo has created it. */
  readonly undoes: string | undefined;
  /** The hash of the value, and the ACL, with which it was created. Null means unknown. */
  readonly dataHash: string | null;
  readonly acl: JournalEntry['acl'];
}

/** The subtree and the time of the change that is being undone. */
export interface RecreationScope {
  readonly root: string;
  readonly sinceMs: number;
}

export interface ArchivedOperation {
  /** Unlike a listed one, it also has what only the archive says: the ensemble's fingerprint, and the source's zxid. */
  readonly operation: HistoryOperation;
  /** @throws UsageError FileFailed or BadExport. */
  readEntries(isWanted: (index: number) => boolean): AsyncIterable<readonly IndexedEntry[]>;
  /** It never rejects, because the znodes are restored even if the home has become read-only. */
  setState(state: 'done' | 'partly' | 'undone'): Promise<void>;
  /** Keeps other processes from resuming, undoing or clearing the job. Returns null if one of them has it. */
  claim(): Promise<ArchiveClaim | null>;
}

export interface ArchiveClaim {
  /** @param endsJob Whether an unfinished job loses its progress. Resuming it would skip the reverted znodes. */
  release(endsJob: boolean): Promise<void>;
}

export interface ArchivedChanges {
  /** Returns them newest first. A move has an operation for each side. */
  list(): Promise<readonly HistoryOperation[]>;
  /** @throws UsageError StoreFailed if a newer release wrote the record. */
  find(operationId: string): Promise<ArchivedOperation | undefined>;
  /** Returns the operations of the change with this undo ID, or none. */
  findChange(undoId: string): Promise<readonly HistoryOperation[]>;
  /** Yields the znodes that the undos among them have recreated. */
  listRecreations(scope: RecreationScope): AsyncIterable<Recreation>;
  /** Returns a text that differs whenever the list may. */
  readRevision(): Promise<string>;
  /** Deletes the records and their automatic archives, except those of unfinished jobs and of running undos. */
  forget(operationIds: readonly string[] | null): Promise<void>;
}
