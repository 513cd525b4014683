/** Settings that teams keep in nodes: all values below a path at once. They are written as any many (many.ts). */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count, Data, StatShape, ZPath } from '../../app/contract/shapes.ts';

/** A node with a value, or without children. */
export const Setting = v.object({
  path: ZPath,
  /** Null where it is not shown to this session. */
  stat: v.nullable(StatShape),
  value: v.variant('kind', [
    v.object({ kind: v.literal('read'), data: Data }),
    /** long: not read, its length says enough; denied: not to be read by this session. */
    v.object({ kind: v.picklist(['long', 'denied']) }),
  ]),
});
export type Setting = v.InferOutput<typeof Setting>;

export const SettingsReport = v.object({
  /** In no order. */
  settings: v.array(Setting),
  /** Nodes that were looked at, those without a value among them. */
  nodes: Count,
  requests: Count,
  /** Whether it stopped at its bound, and there are more. */
  more: v.boolean(),
  /** Wall clock, ms. */
  atMs: v.number(),
});
export type SettingsReport = v.InferOutput<typeof SettingsReport>;

export const configurationCommands = {
  /** Two requests for each node below the path, a few at a time. Cancellable. */
  'configuration.read': command(
    'read',
    v.object({ connectionId: v.string(), path: ZPath, nodesMax: v.pipe(Count, v.maxValue(20_000)) }),
    SettingsReport,
  ),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof configurationCommands> {}
}
