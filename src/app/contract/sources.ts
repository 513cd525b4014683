/**
 * Describes the sources of znodes: live ensembles and files. An ensemble supports every operation. A file declares its
 * capabilities, and the UI hides the operations that it lacks.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { CountSchema, Int64Schema } from './shapes.ts';

/** The operations that a source supports in addition to listing and reading znodes. */
export const SourceCapabilities = v.object({
  write: v.boolean(),
  /** Whether the source reports changes through watches. */
  watch: v.boolean(),
  /** Whether the source contains ACLs. */
  acls: v.boolean(),
  /** Whether the source has servers that can be queried for their roles, sessions and metrics. */
  servers: v.boolean(),
});
export type SourceCapabilities = v.InferOutput<typeof SourceCapabilities>;

export const LIVE_ENSEMBLE_CAPABILITIES: SourceCapabilities = { write: true, watch: true, acls: true, servers: true };

/**
 * How accurately a tree was reconstructed from a data directory.
 * - `about`: the snapshot contains parts of later transactions, or the digest does not match.
 * - `partial`: no snapshot precedes this point, so the tree has only the znodes that the logs mention.
 */
export const ReconstructionPrecision = v.picklist(['exact', 'about', 'partial']);
export type ReconstructionPrecision = v.InferOutput<typeof ReconstructionPrecision>;

/** Describes an export or a data directory on the backend machine, as it was when it was opened. */
export const FileSourceInfo = v.object({
  kind: v.literal('file'),
  can: SourceCapabilities,
  /** The absolute path of the file or directory. */
  file: v.string(),
  bytes: CountSchema,
  format: v.picklist(['zooscope', 'zk_shell', 'zkui', 'zoonavigator', 'dataDir']),
  /** Present for a data directory. `nodes`, `atMs` and `zxid` then describe the selected point in time. */
  dataDir: v.optional(
    v.object({
      snapshots: CountSchema,
      logs: CountSchema,
      precision: ReconstructionPrecision,
      openedMs: v.number(),
      /** The transaction logs that may belong to another server or ensemble. */
      suspectLogs: v.array(
        v.object({
          name: v.string(),
          other: v.string(),
          firstZxid: Int64Schema,
          lastZxid: Int64Schema,
          confidence: v.picklist(CONFIDENCE_LEVELS),
        }),
      ),
      /** The name of the first log in `suspectLogs` that was used to build the displayed tree. */
      suspectSource: v.nullable(v.string()),
    }),
  ),
  nodes: CountSchema,
  /** The ensemble from which the file was exported, or null if the file does not record it. */
  from: v.nullable(v.string()),
  root: v.nullable(v.string()),
  atMs: v.nullable(v.number()),
  zxid: v.nullable(Int64Schema),
});
export type FileSourceInfo = v.InferOutput<typeof FileSourceInfo>;
