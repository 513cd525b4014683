/** Defines the calls for subtree snapshots, which are exports that the app keeps in its own folder. */

import * as v from 'valibot';
import { INCONSISTENCY_REASONS } from '../../core/model/export-consistency.ts';
import { HAZARD_KINDS } from '../../core/model/hazards.ts';
import { EnsembleTarget } from '../../app/connections/contract/target.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { CountSchema, NodePathSchema } from '../../app/shared/contract/shapes.ts';

export const MAX_SNAPSHOT_NAME_LENGTH = 100;

const NameSchema = v.pipe(v.string(), v.maxLength(MAX_SNAPSHOT_NAME_LENGTH));

const sharedFields = {
  /** The ID of the export job that took the snapshot. */
  id: v.string(),
  /** Empty if the user gave none. */
  name: NameSchema,
  atMs: v.number(),
  connectionName: v.string(),
  target: EnsembleTarget,
  /** Whether the connection was marked as production. It is absent if that was not recorded. */
  isProduction: v.optional(v.boolean()),
  /** The root of the subtree, without the chroot. */
  path: NodePathSchema,
  /** Null until the export is complete. */
  content: v.nullable(
    v.object({
      bytes: CountSchema,
      nodes: CountSchema,
      /** The number of znodes that could not be read. They and their descendants are missing. */
      unreadable: CountSchema,
      /** The zxid at which the snapshot is consistent, in hexadecimal. It is null if that was not proven. */
      zxid: v.nullable(v.string()),
      inconsistency: v.optional(v.picklist(INCONSISTENCY_REASONS)),
      /** Whether it was read from a server without a quorum. Its data may then be older than `atMs`. */
      mayBeOutdated: v.optional(v.boolean()),
    }),
  ),
};

/** A snapshot in snapshots.json. `fileName` has no folder, so that the app's folder can be moved. */
export const StoredSnapshot = v.object({ ...sharedFields, fileName: v.pipe(v.string(), v.regex(/^[^\\/.][^\\/]*$/)) });
export type StoredSnapshot = v.InferOutput<typeof StoredSnapshot>;

export const SubtreeSnapshot = v.object({ ...sharedFields, file: v.string() });
export type SubtreeSnapshot = v.InferOutput<typeof SubtreeSnapshot>;

export const snapshotCommands = {
  /** Starts the export job of a snapshot. */
  'snapshots.take': defineCommand(
    'admin',
    v.object({ connectionId: v.string(), path: NodePathSchema }),
    SubtreeSnapshot,
  ),
  /** Lists all snapshots, newest first. */
  'snapshots.list': defineCommand('read', v.object({}), v.array(SubtreeSnapshot)),
  /**
   * Returns the IDs of the snapshots that were taken of a connection's ensemble and chroot. An ensemble that has
   * replaced another at the same address does not inherit its snapshots.
   */
  'snapshots.listOwn': defineCommand('read', v.object({ connectionId: v.string() }), v.array(v.string())),
  'snapshots.rename': defineCommand('admin', v.object({ id: v.string(), name: NameSchema }), v.null()),
  /** Deletes a snapshot, and cancels its job if that is still running. */
  'snapshots.delete': defineCommand('admin', v.object({ id: v.string() }), v.null()),
  /**
   * Writes a copy without secrets beside a snapshot, and says what was replaced. The copy is deleted with it. Emits
   * `node.progress` and can be cancelled.
   */
  'snapshots.redact': defineCommand(
    'admin',
    v.object({ id: v.string(), jobId: v.string() }),
    v.object({
      file: v.string(),
      warnings: v.array(v.object({ kind: v.picklist(HAZARD_KINDS), count: CountSchema, paths: v.array(v.string()) })),
    }),
  ),
  /** Copies a snapshot to `file`, or to an unused name in the exports folder if that is null. */
  'snapshots.save': defineCommand(
    'admin',
    v.object({ id: v.string(), file: v.nullable(v.string()), overwrite: v.boolean() }),
    v.object({ file: v.string(), trash: v.nullable(v.string()) }),
  ),
};

export const snapshotEvents = { 'snapshots.changed': v.array(SubtreeSnapshot) };

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof snapshotCommands> {}
  interface Events extends Readonly<typeof snapshotEvents> {}
}
