/**
 * Defines the call that reads application configuration: all znode values below a path. Changes are written with
 * `node.writeValues`.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { CountSchema, NodeDataSchema, StatSchema, NodePathSchema } from '../../app/shared/contract/shapes.ts';
import { SubscriptionParam } from '../../app/subscriptions/contract/subscriptions.ts';
import { IncompleteSchema } from '../../app/shared/contract/completeness.ts';

/** A configuration znode, which is any znode that has a value or has no children. */
export const ConfigEntry = v.object({
  path: NodePathSchema,
  /** The znode's Stat, or null if this session is not allowed to read it. */
  stat: v.nullable(StatSchema),
  value: v.variant('kind', [
    v.object({ kind: v.literal('read'), data: NodeDataSchema }),
    /** The value is too large (`long`), the total size limit was reached (`unread`), or the session lacks permission. */
    v.object({ kind: v.picklist(['long', 'unread', 'denied']) }),
  ]),
});
export type ConfigEntry = v.InferOutput<typeof ConfigEntry>;

export const ConfigEntriesReport = v.object({
  /** The entries, in no particular order. */
  settings: v.array(ConfigEntry),
  /** The number of znodes visited, including those without a value. */
  nodes: CountSchema,
  requests: CountSchema,
  /** Why some znodes or values are missing. */
  incomplete: IncompleteSchema,
  /** The time of the scan, in Unix ms. */
  atMs: v.number(),
});
export type ConfigEntriesReport = v.InferOutput<typeof ConfigEntriesReport>;

export const configurationCommands = {
  /**
   * Reads every znode below the path, with up to three requests per znode. The call can be cancelled.
   */
  'configuration.read': defineCommand(
    'read',
    v.object({
      connectionId: v.string(),
      path: NodePathSchema,
      nodesMax: v.pipe(CountSchema, v.maxValue(20_000)),
      subscription: SubscriptionParam,
    }),
    ConfigEntriesReport,
  ),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof configurationCommands> {}
}
