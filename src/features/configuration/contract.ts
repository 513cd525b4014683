/**
 * Defines the call that reads application configuration: all znode values below a path. Changes are written with the
 * bulk edit calls.
 */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count, Data, StatShape, ZPath } from '../../app/contract/shapes.ts';

/** A configuration znode, which is any znode that has a value or has no children. */
export const Setting = v.object({
  path: ZPath,
  /** Null if this session is not allowed to see the Stat. */
  stat: v.nullable(StatShape),
  value: v.variant('kind', [
    v.object({ kind: v.literal('read'), data: Data }),
    /** The value was not read, because it is too large (`long`) or this session lacks permission (`denied`). */
    v.object({ kind: v.picklist(['long', 'denied']) }),
  ]),
});
export type Setting = v.InferOutput<typeof Setting>;

export const SettingsReport = v.object({
  /** The entries, in no particular order. */
  settings: v.array(Setting),
  /** The number of znodes visited, including those without a value. */
  nodes: Count,
  requests: Count,
  /** Whether the scan stopped at `nodesMax` before it had visited every znode. */
  more: v.boolean(),
  /** The time of the scan, in Unix ms. */
  atMs: v.number(),
});
export type SettingsReport = v.InferOutput<typeof SettingsReport>;

export const configurationCommands = {
  /**
   * Reads every znode below the path, with two requests per znode and limited concurrency. The call can be cancelled.
   */
  'configuration.read': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath, nodesMax: v.pipe(Count, v.maxValue(20_000)) }),
    SettingsReport,
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof configurationCommands> {}
}
