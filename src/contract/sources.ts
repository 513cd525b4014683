/**
 * Sources: whatever has nodes in it. A live ensemble can do all that is asked of one; what stands still (an export) says
 * what it cannot do, and that is not offered then.
 */

import * as v from 'valibot';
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

/** An export on the machine where the app runs, as it was when it was opened. */
export const StillSource = v.object({
  kind: v.literal('file'),
  can: SourceAbilities,
  /** Absolute. */
  file: v.string(),
  bytes: Count,
  format: v.picklist(['zooscope', 'zk_shell', 'zkui', 'zoonavigator']),
  nodes: Count,
  /** The ensemble that it was made from, and the path there; null where the file does not tell. */
  from: v.nullable(v.string()),
  root: v.nullable(v.string()),
  atMs: v.nullable(v.number()),
  zxid: v.nullable(Id64),
});
export type StillSource = v.InferOutput<typeof StillSource>;
