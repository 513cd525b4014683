/**
 * Sources: whatever has nodes in it. A live ensemble can do all that is asked of one; what stands still (an export) says
 * what it cannot do, and that is not offered then.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { Count, Id64 } from './shapes.ts';

/** What can be done with a source besides listing and reading its nodes. */
export const SourceAbilities = v.object({
  write: v.boolean(),
  /** Changes are told as they come. */
  watch: v.boolean(),
  /** It has the nodes' ACLs. */
  acls: v.boolean(),
  /** Servers stand behind it: their roles, sessions and figures can be asked for. */
  servers: v.boolean(),
});
export type SourceAbilities = v.InferOutput<typeof SourceAbilities>;

export const ENSEMBLE_ABILITIES: SourceAbilities = { write: true, watch: true, acls: true, servers: true };

/**
 * How well a tree is known. about: a snapshot has parts of later changes, or the digest does not fit; partial: no snapshot
 * leads there, so it has only nodes that the logs name.
 */
export const Precision = v.picklist(['exact', 'about', 'partial']);
export type Precision = v.InferOutput<typeof Precision>;

/** An export or a data directory on the machine where the app runs, as it was when it was opened. */
export const StillSource = v.object({
  kind: v.literal('file'),
  can: SourceAbilities,
  /** Absolute. */
  file: v.string(),
  bytes: Count,
  format: v.picklist(['zooscope', 'zk_shell', 'zkui', 'zoonavigator', 'dataDir']),
  /** Of a data directory; `nodes`, `atMs` and `zxid` are then those of the moment that is shown. */
  dataDir: v.optional(
    v.object({
      snapshots: Count,
      logs: Count,
      precision: Precision,
      openedMs: v.number(),
      /** Logs that may be from another server or ensemble. */
      suspectLogs: v.array(
        v.object({
          name: v.string(),
          other: v.string(),
          firstZxid: Id64,
          lastZxid: Id64,
          confidence: v.picklist(CONFIDENCE_LEVELS),
        }),
      ),
      /** The name of the first of them that went into the tree that is shown. */
      suspectSource: v.nullable(v.string()),
    }),
  ),
  nodes: Count,
  /** The ensemble that it was made from, and the path there; null where the file does not tell. */
  from: v.nullable(v.string()),
  root: v.nullable(v.string()),
  atMs: v.nullable(v.number()),
  zxid: v.nullable(Id64),
});
export type StillSource = v.InferOutput<typeof StillSource>;
