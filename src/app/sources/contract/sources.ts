/**
 * Describes where the app reads znodes from: live ensembles and files. A live ensemble supports every operation. A file
 * supports only some, and the UI hides the others.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '#core/model/confidence.ts';
import { CountSchema, Int64Schema } from '../../shared/contract/shapes.ts';

/** The operations that a source supports in addition to listing and reading znodes. */
export const ZnodeSourceCapabilities = v.object({
  write: v.boolean(),
  /** Whether the source reports changes through watches. */
  watch: v.boolean(),
  /** Whether the source contains ACLs. */
  acls: v.boolean(),
  /** Whether the source has servers that can be queried for their roles, sessions and metrics. */
  servers: v.boolean(),
});
export type ZnodeSourceCapabilities = v.InferOutput<typeof ZnodeSourceCapabilities>;

export const LIVE_ENSEMBLE_CAPABILITIES: ZnodeSourceCapabilities = {
  write: true,
  watch: true,
  acls: true,
  servers: true,
};

/**
 * How accurately a tree was rebuilt from a data directory for a selected point in time.
 * - `about`: the tree is approximate. The snapshot contains changes from later transactions, or the digest does not
 *   match.
 * - `partial`: no snapshot is older than the selected time, so the tree has only the znodes that appear in the logs.
 */
export const RebuiltTreeAccuracy = v.picklist(['exact', 'about', 'partial']);
export type RebuiltTreeAccuracy = v.InferOutput<typeof RebuiltTreeAccuracy>;

/**
 * Describes an export file or a data directory on the machine that runs the backend. The values are from the time when
 * it was opened.
 */
export const OfflineSourceMetadata = v.object({
  kind: v.literal('file'),
  can: ZnodeSourceCapabilities,
  /** The absolute path of the file or directory. */
  file: v.string(),
  bytes: CountSchema,
  format: v.picklist(['zooscope', 'zk_shell', 'zk-migrator', 'zkui', 'zoonavigator', 'dir', 'dataDir']),
  /** Set for an export in which placeholders replace the secrets. */
  isRedacted: v.optional(v.boolean()),
  /** Present for a data directory. `nodes`, `atMs` and `zxid` then describe the selected point in time. */
  dataDir: v.optional(
    v.object({
      /** True if the snapshots and logs are those of a backup archive. */
      isArchive: v.optional(v.boolean()),
      snapshots: CountSchema,
      logs: CountSchema,
      precision: RebuiltTreeAccuracy,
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
      /**
       * The name of the first log in `suspectLogs` that contributed transactions to the displayed tree, or null if none
       * did.
       */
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
export type OfflineSourceMetadata = v.InferOutput<typeof OfflineSourceMetadata>;
