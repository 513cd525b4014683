/** Defines the calls with which a window finds unread changes. None of them reads a value. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { Int64Schema, NodePathSchema, NodeVersionSchema, StatSchema } from '../../shared/contract/shapes.ts';

/** The number of open tabs and favourites whose stats are read for one connection. */
export const MAX_POLLED_ZNODES = 100;

const StampSchema = v.object({
  czxid: Int64Schema,
  mzxid: Int64Schema,
  version: NodeVersionSchema,
  aversion: NodeVersionSchema,
  isEphemeral: v.boolean(),
});

/** The stamp is null if the znode did not exist. */
const SeenZnode = v.object({ path: NodePathSchema, stamp: v.nullable(StampSchema) });
export type SeenZnode = v.InferOutput<typeof SeenZnode>;

/** The stamp is the state after the change, or the last known state of a deleted znode. */
const ObservedChange = v.object({
  path: NodePathSchema,
  kind: v.picklist(['changed', 'aclChanged', 'created', 'recreated', 'deleted']),
  stamp: StampSchema,
});
export type ObservedChange = v.InferOutput<typeof ObservedChange>;

export const unreadCommands = {
  /**
   * Returns what the user last saw of the favourites on this ensemble. Stamps are comparable only while the lineage stays
   * the same. If it equals `knownLineage`, the list is empty.
   */
  'unread.load': defineCommand(
    'read',
    v.object({ connectionId: v.string(), knownLineage: v.nullable(v.string()) }),
    v.object({ lineage: v.string(), favourites: v.array(SeenZnode) }),
  ),
  /** Stores what the user has seen of some favourites, and forgets others. It ignores an outdated lineage. */
  'unread.save': defineCommand(
    'admin',
    v.object({
      connectionId: v.string(),
      lineage: v.string(),
      seen: v.array(SeenZnode),
      forgotten: v.array(NodePathSchema),
    }),
    v.null(),
  ),
  /** Reads stats within the automatic budget. A znode that was denied or withheld is left out. */
  'unread.readStats': defineCommand(
    'read',
    v.object({ connectionId: v.string(), paths: v.pipe(v.array(NodePathSchema), v.maxLength(MAX_POLLED_ZNODES)) }),
    v.array(v.object({ path: NodePathSchema, stat: v.nullable(StatSchema), zxid: Int64Schema })),
  ),
  /** Returns for each change whether a window, console or job of this app made it. It sends no request. */
  'unread.findOwn': defineCommand(
    'read',
    v.object({ connectionId: v.string(), changes: v.array(ObservedChange) }),
    v.array(v.boolean()),
  ),
};
