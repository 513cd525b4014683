/**
 * Defines the calls for History, the undo journal. Before the app overwrites or deletes a znode, it records the old
 * state on disk.
 */

import * as v from 'valibot';
import { HAZARD_KINDS, type HazardKind } from '#core/model/hazards.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, FailureSchema, KeyedMessageSchema, NodePathSchema } from '../../shared/contract/shapes.ts';
import { TransferAction, TransferCountsSchema, TransferJob, TransferZnodeDetails } from '../../jobs/contract/jobs.ts';
import { EnsembleTarget } from '../../connections/contract/target.ts';

const MovedPaths = v.array(v.object({ from: NodePathSchema, to: NodePathSchema }));

/** How the job of a command has reached one of its sides. */
const JobSide = v.object({
  /** The suffix of the variables that have its credentials. */
  name: v.picklist(['FROM', 'TO']),
  /** See `JobSessionProvider.network`. */
  network: v.optional(v.string()),
  juteMaxBuffer: v.optional(v.number()),
});

/**
 * How a command has reached its ensemble: the connection string as `connect`, unless an option supplies the servers, and
 * the route and the login by the names of `RawConnectionCliOptions`. It has no credentials.
 */
export const ConnectOptions = v.record(v.string(), v.union([v.string(), v.literal(true)]));
export type ConnectOptions = v.InferOutput<typeof ConnectOptions>;

const MoveEnd = v.object({
  profileId: v.string(),
  target: v.optional(EnsembleTarget),
  connectOptions: v.optional(ConnectOptions),
  jobSide: v.optional(JobSide),
});
export type MoveEnd = v.InferOutput<typeof MoveEnd>;

/** Where a move, or the undo of one, took its znodes. An undo checks `from` before it removes the copies in `to`. */
const MoveRoute = v.object({
  /** It is empty if they are unknown. */
  paths: MovedPaths,
  /** Set for a move between two connections, and for that of a command. */
  ends: v.optional(v.object({ from: MoveEnd, to: MoveEnd })),
  /** A zxid of the source from before the move, in decimal. */
  sourceZxid: v.optional(v.pipe(v.string(), v.regex(/^-?\d{1,20}$/))),
});
export type MoveRoute = v.InferOutput<typeof MoveRoute>;

/** `reason` is one of a job's result reasons, or an error code. */
const FailedZnode = v.object({ path: v.string(), reason: v.nullable(v.string()) });
export type FailedZnode = v.InferOutput<typeof FailedZnode>;

/** How the job of an operation has ended. */
export const OperationOutcome = v.object({
  /** Absent if they are unknown, or if the second side of an undo has failed without a write. */
  counts: v.optional(TransferCountsSchema),
  isIncomplete: v.boolean(),
  /** Set for the job of a command. */
  exitCode: v.optional(v.number()),
  /** The znodes that have failed or were skipped unexpectedly. */
  failures: v.optional(v.object({ first: v.array(FailedZnode), total: CountSchema })),
  /** Set for the job of a command that has certainly changed nothing, and so has nothing to undo. */
  hasWrittenNothing: v.optional(v.literal(true)),
});
export type OperationOutcome = v.InferOutput<typeof OperationOutcome>;

/** One user action in the undo journal, such as a save, an ACL change, a deletion or a transfer job. */
export const HistoryOperation = v.object({
  operationId: v.string(),
  atMs: v.number(),
  /** The name of the connection, for display. */
  ensemble: v.string(),
  profileId: v.string(),
  /** Where the operation wrote. Without it, an undo cannot check the ensemble. */
  target: v.optional(EnsembleTarget),
  /** Set if a command made the change, for `zooscope undo`. */
  connectOptions: v.optional(ConnectOptions),
  /** Who made the change: `zooscope sh`, or another command. It is absent for the window and its console. */
  origin: v.optional(v.picklist(['sh', 'command'])),
  /** Set for a command's job, and for its undos. */
  jobSide: v.optional(JobSide),
  /** Set for a command's job, whose znodes are in an archive instead of the journal. It has no count of `nodes`. */
  archive: v.optional(
    v.object({ file: v.string(), isPartial: v.optional(v.boolean()), isLost: v.optional(v.boolean()) }),
  ),
  kind: v.picklist(['setData', 'setAcl', 'delete', 'transfer', 'undo', 'create']),
  /** The affected znode, or the root of the affected subtree. */
  path: NodePathSchema,
  /**
   * The common ancestor of the recorded znodes, if it is known. It is above `path` if the operation has created parents.
   */
  writtenRoot: v.optional(NodePathSchema),
  /** Set if the operation affected only the descendants of `path`. */
  below: v.optional(v.literal(true)),
  /** The new path, if the operation was a rename. The undo journal records the znodes under their old paths. */
  renamedTo: v.optional(NodePathSchema),
  /** The paths of a move that has no job record. */
  moved: v.optional(MovedPaths),
  /** Set for the job of a move, and for the undo of any move. `findMoveRoute` infers it for an operation without it. */
  route: v.optional(MoveRoute),
  /** Set if the operation changed several znodes in one transaction. */
  atomic: v.optional(v.literal(true)),
  /** The `TransferJobKind` of a transfer, if it was recorded. */
  job: v.optional(v.string()),
  /** The job that wrote this operation. A move between ensembles has two operations, and so has its undo. */
  jobId: v.optional(v.string()),
  /** The ID of the operation that this undo reverts. */
  undoes: v.optional(v.string()),
  /** A command's job has it unless it was killed, or is from 1.0.0-rc.9. Other changes have it only if incomplete. */
  outcome: v.optional(OperationOutcome),
  nodes: CountSchema,
  bytes: CountSchema,
  /**
   * The state of the operation.
   * - `kept`: the operation was journaled, but it is unknown whether it ran, for example after a crash.
   * - `partly`: an undo restored only some of its znodes.
   */
  state: v.picklist(['kept', 'done', 'undone', 'partly']),
});
export type HistoryOperation = v.InferOutput<typeof HistoryOperation>;

const UNDO_ID_LENGTH = 8;

/** Returns the ID that commands print and accept. */
export const getUndoId = ({ operationId }: Pick<HistoryOperation, 'operationId'>): string =>
  operationId.slice(0, UNDO_ID_LENGTH);

/** The ID of a command's job is its undo ID. The second side of a move adds `-1`. */
export const isArchiveId = (operationId: string): boolean => /^[\da-f]{8}(?:-\d)?$/.test(operationId);

/** A rename, and a move without a job, are transactions even if they lack `atomic`. */
export const isAtomicOperation = ({ atomic, renamedTo, moved }: HistoryOperation): boolean =>
  (atomic ?? renamedTo ?? moved) !== undefined;

export type OperationOrigin = Pick<HistoryOperation, 'ensemble' | 'profileId' | 'target' | 'connectOptions'>;

export const HistoryEntry = v.object({
  /** The zero-based position of the entry in its operation. */
  index: CountSchema,
  path: NodePathSchema,
  action: v.picklist(['setData', 'setAcl', 'delete', 'create']),
  dataLength: CountSchema,
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  undone: v.boolean(),
  /** Why undo cannot restore this entry. Absent if it can. */
  obstacle: v.optional(v.picklist(['notRecorded', 'ephemeral', 'aclMasked'])),
});
export type HistoryEntry = v.InferOutput<typeof HistoryEntry>;

/** The state in which the preview of an operation's undo has found a znode: its version key, or '' if it was missing. */
const ShownZnode = v.object({ operationId: v.string(), path: NodePathSchema, token: v.string() });
export type ShownZnode = v.InferOutput<typeof ShownZnode>;

/** The predicted result of an undo. */
export const UndoPreview = v.object({
  /** The first entries in the order of the undo, each checked against the znode's current state. */
  items: v.array(
    v.object({
      index: CountSchema,
      path: NodePathSchema,
      action: TransferAction,
      reason: v.nullable(v.string()),
      /** The znode now and after its write. It is absent beyond a total size, and if either state is unknown. */
      values: v.optional(v.object({ a: v.nullable(TransferZnodeDetails), b: v.nullable(TransferZnodeDetails) })),
      isAclOnly: v.optional(v.literal(true)),
      /** Set if an existing znode gets another ACL, with or without its data. */
      changesAcl: v.optional(v.literal(true)),
      /** It is set only if the undo writes on several connections. */
      connectionId: v.optional(v.string()),
    }),
  ),
  /** The checked znodes, for `UndoRequest.shown`. Only a preview with `overwrite` has them. */
  shown: v.optional(v.array(ShownZnode)),
  /** The number of entries that are not undone yet, including those that are not in `items`. */
  total: CountSchema,
  /** The parents that no longer exist, and that the undo creates without data. `acl` is inferred, and for display. */
  parents: v.optional(v.array(v.object({ path: NodePathSchema, acl: v.string() }))),
  /** The number of deleted znodes whose ACL was hidden. They get a substitute if `substituteAcl` is accepted. */
  hiddenAcls: v.optional(CountSchema),
  /** Shows the substitute for each hidden ACL of the change, and whom it locks out. */
  substitutes: v.optional(v.array(KeyedMessageSchema)),
  /** Names the ClickHouse tables whose versions would be unequal, which is the hazard `unequalTableVersions`. */
  unequalTables: v.optional(v.string()),
  /** Set if the operation was one transaction, but its undo cannot be. */
  isStepwise: v.optional(v.literal(true)),
  /** A copy that keeps the whole target of a move in place. `originalPath` is null if the source is unknown. */
  onlyCopy: v.optional(v.object({ path: NodePathSchema, originalPath: v.nullable(NodePathSchema) })),
  /** Set if restoring the counters exceeds the limit, so that the request needs `keepCounters`. */
  counterSteps: v.optional(v.object({ paths: v.string(), steps: CountSchema })),
  /** Explains the ACLs that would deny writes, with the logins that they need. */
  denials: v.optional(v.array(KeyedMessageSchema)),
  /** The estimated size of the undo's own record. */
  undoBytes: CountSchema,
});
export type UndoPreview = v.InferOutput<typeof UndoPreview>;
export type OnlyCopy = NonNullable<UndoPreview['onlyCopy']>;

export const isSkippedItem = ({ action }: UndoPreview['items'][number]): boolean =>
  action === 'leave' || action === 'fail';

export const hasSkippedEntries = ({ items }: UndoPreview): boolean => items.some(isSkippedItem);

/** Whether the undo skips a znode because a private value would get more readers. */
export const hasExposedValues = ({ items }: UndoPreview): boolean =>
  items.some(({ reason }) => reason === 'exposesValue');

/** The hazards of an undo that one answer or checkbox accepts together, as `--accept-acl` does. */
export const UNDO_ACL_HAZARDS: readonly HazardKind[] = ['exposesValue', 'substituteAcl'];

/** Whether the undo does nothing that `UndoRequest.isStrict` forbids. */
export const isStrictUndo = ({ parents, isStepwise }: UndoPreview): boolean => (parents ?? isStepwise) === undefined;

const UndoRequestSchema = v.object({
  connectionId: v.string(),
  operationId: v.string(),
  /** The further operations of the same change, in order. They are undone whole, after the first. */
  laterSides: v.optional(v.array(v.object({ connectionId: v.string(), operationId: v.string() }))),
  indexes: v.nullable(v.array(CountSchema)),
  conflicts: v.picklist(['leave', 'overwrite']),
  /** Limits `overwrite` to the states that a preview has shown. One of these znodes that has changed is left. */
  shown: v.optional(v.array(ShownZnode)),
  /** Whether an old value also replaces data that was set after the preview. */
  writesAnyway: v.optional(v.boolean()),
  /** Whether the user has confirmed the connection's target, although it is not the recorded one. */
  confirmTarget: v.optional(v.boolean()),
  /** Whether the user accepts that only a part of an atomic operation is undone. */
  allowsPartial: v.optional(v.boolean()),
  /** The hazards that the user has accepted. The default is none. */
  accepts: v.optional(v.array(v.picklist(HAZARD_KINDS))),
  /** True restores all counters without a limit, and false none. */
  keepCounters: v.optional(v.boolean()),
  /** Forbids creating missing parents and undoing a transaction in steps, because no preview has announced either. */
  isStrict: v.optional(v.boolean()),
});
export type UndoRequest = v.InferOutput<typeof UndoRequestSchema>;

export const historyCommands = {
  /**
   * Lists operations, newest first. If `profileId` is null, the operations of all connections are listed. If `path` is
   * set, only operations that affected that znode are listed. If `below` is true, operations on the znode's descendants
   * are included.
   */
  'history.list': defineCommand(
    'read',
    v.object({
      profileId: v.nullable(v.string()),
      path: v.nullable(NodePathSchema),
      below: v.boolean(),
      from: CountSchema,
      count: v.pipe(CountSchema, v.maxValue(500)),
    }),
    v.object({ operations: v.array(HistoryOperation), total: CountSchema, bytesOnDisk: CountSchema }),
  ),
  /** Checks what other processes have done. `revision` changes with their entries. */
  'history.poll': defineCommand(
    'read',
    v.object({}),
    v.object({
      revision: v.string(),
      /** The undo IDs of the entries that any process is recording or undoing. */
      running: v.array(v.string()),
      /** Why the list lacks the entries of some commands. */
      problem: v.nullable(FailureSchema),
    }),
  ),
  'history.entries': defineCommand(
    'read',
    v.object({ operationId: v.string(), from: CountSchema, count: v.pipe(CountSchema, v.maxValue(500)) }),
    /** `damaged` counts the entries that can no longer be read, and is absent if there are none. */
    v.object({ entries: v.array(HistoryEntry), total: CountSchema, damaged: v.optional(CountSchema) }),
  ),
  /** Returns a znode as it was before the operation. */
  'history.value': defineCommand(
    'read',
    v.object({ operationId: v.string(), index: CountSchema }),
    TransferZnodeDetails,
  ),
  /**
   * Starts a job that undoes the entries in `indexes`, or all entries if `indexes` is null. `conflicts` decides what
   * happens to znodes that have changed since the operation. With `leave`, the job skips and reports these znodes. With
   * `overwrite`, the job overwrites them.
   */
  'history.undo': defineCommand('write', UndoRequestSchema, TransferJob),
  /** Predicts what `history.undo` would do, without writing. It reads 100 znodes, or all of one transaction. */
  'history.previewUndo': defineCommand('read', UndoRequestSchema, UndoPreview),
  /**
   * Returns warnings if an operation that records `bytes` will not fit in the journal or will evict other operations.
   * For an undo, `undoes` is the operation that it reverts.
   */
  'history.forecast': defineCommand(
    'read',
    v.object({ bytes: CountSchema, undoes: v.optional(v.string()) }),
    v.array(KeyedMessageSchema),
  ),
  /** Permanently deletes the given operations from the journal, or all operations if `operationIds` is null. */
  'history.forget': defineCommand('admin', v.object({ operationIds: v.nullable(v.array(v.string())) }), v.object({})),
};

export const historyEvents = {
  /** Emitted when an operation is added or updated. */
  'history.operation': HistoryOperation,
  'history.forgotten': v.object({ operationIds: v.nullable(v.array(v.string())) }),
};

/**
 * Returns whether an operation may have affected `path`. If `below` is true, the descendants of `path` count too.
 *
 * For an operation on several znodes, the history index stores only their topmost path. Such an operation therefore
 * matches every path in that subtree.
 */
export function operationAffectsPath(operation: HistoryOperation, path: string | null, below: boolean): boolean {
  if (path === null || operation.path === path) return true;
  const { renamedTo, writtenRoot = operation.path } = operation;
  if (renamedTo !== undefined && (isInSubtree(path, renamedTo) || (below && isInSubtree(renamedTo, path)))) return true;

  const mayBeCreatedParent = isInSubtree(path, writtenRoot) && isInSubtree(operation.path, path);
  if (mayBeCreatedParent || writtenRoot === path) return true;

  const root = isInSubtree(writtenRoot, operation.path) ? writtenRoot : operation.path;
  return (mayHaveWrittenBelowRoot(operation) && isInSubtree(path, root)) || (below && isInSubtree(root, path));
}

/** Without `writtenRoot`, the only znode of a job can be anywhere in the job's subtree. */
function mayHaveWrittenBelowRoot({ nodes, archive, writtenRoot, below, kind, jobId }: HistoryOperation): boolean {
  if (nodes > 1 || archive !== undefined) return true;
  return writtenRoot === undefined && (below === true || kind === 'transfer' || kind === 'undo' || jobId !== undefined);
}
