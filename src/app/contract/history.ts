/** The journal of what this app overwrote and deleted, kept on disk before it did, and its undo. */

import * as v from 'valibot';
import { command } from './define.ts';
import { Count, ZPath } from './shapes.ts';
import { TransferJob, TransferNode } from './jobs.ts';

/** One act of a person: a save, an ACL change, a deletion, a job. */
export const HistoryOperation = v.object({
  operationId: v.string(),
  atMs: v.number(),
  /** For people: the connection's name. */
  ensemble: v.string(),
  profileId: v.string(),
  kind: v.picklist(['setData', 'setAcl', 'delete', 'transfer', 'undo', 'create']),
  /** The node, or the topmost of many. */
  path: ZPath,
  /** Only nodes below it: the one at the path stays. */
  below: v.optional(v.literal(true)),
  /** The node got this path: what was under the old one is kept. */
  renamedTo: v.optional(ZPath),
  /** Of a transfer: what its job is called (`JobKind`). Older operations have none. */
  job: v.optional(v.string()),
  nodes: Count,
  bytes: Count,
  /** kept: written down, whether it took place is not known (a crash); done; undone; partly: an undo left something. */
  state: v.picklist(['kept', 'done', 'undone', 'partly']),
});
export type HistoryOperation = v.InferOutput<typeof HistoryOperation>;

export const HistoryEntry = v.object({
  /** Its place in the operation, from 0. */
  index: Count,
  path: ZPath,
  action: v.picklist(['setData', 'setAcl', 'delete', 'create']),
  dataLength: Count,
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  undone: v.boolean(),
  /** Why undo cannot restore this entry. Absent if it can. */
  obstacle: v.optional(v.picklist(['notRecorded', 'ephemeral', 'aclMasked'])),
});
export type HistoryEntry = v.InferOutput<typeof HistoryEntry>;

export const historyCommands = {
  /** Newest first. `profileId` null: of all ensembles; `path`: operations that touched it, or with `below` anything at or below it. */
  'history.list': command(
    'read',
    v.object({
      profileId: v.nullable(v.string()),
      path: v.nullable(ZPath),
      below: v.boolean(),
      from: Count,
      count: v.pipe(Count, v.maxValue(500)),
    }),
    v.object({ operations: v.array(HistoryOperation), total: Count, bytesOnDisk: Count }),
  ),
  'history.entries': command(
    'read',
    v.object({ operationId: v.string(), from: Count, count: v.pipe(Count, v.maxValue(500)) }),
    /** `damaged` counts the entries that can no longer be read, and is absent if there are none. */
    v.object({ entries: v.array(HistoryEntry), total: Count, damaged: v.optional(Count) }),
  ),
  /** The node as it was. */
  'history.value': command('read', v.object({ operationId: v.string(), index: Count }), TransferNode),
  /**
   * Puts back what an operation took, as a job. A node that somebody has changed since is left and reported under
   * `leave`, and overwritten (with the version that is seen) under `overwrite`. `indexes` null: all of it.
   */
  'history.undo': command(
    'write',
    v.object({
      connectionId: v.string(),
      operationId: v.string(),
      indexes: v.nullable(v.array(Count)),
      conflicts: v.picklist(['leave', 'overwrite']),
    }),
    TransferJob,
  ),
  /** Forgets operations for good; null: all. */
  'history.forget': command('admin', v.object({ operationIds: v.nullable(v.array(v.string())) }), v.object({})),
};

export const historyEvents = {
  /** Added or changed. */
  'history.operation': HistoryOperation,
  'history.forgotten': v.object({ operationIds: v.nullable(v.array(v.string())) }),
};
