/** Settings that teams keep in nodes: all values below a path at once, and several of them changed as one. */

import * as v from 'valibot';
import { command } from './define.ts';
import { NodeValue } from './nodes.ts';
import { Count, Data, Id64, StatShape, Version, ZPath } from './shapes.ts';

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

/** A new value, and the node that it was made for. */
const SettingChange = v.object({ path: ZPath, data: Data, version: v.pipe(Version, v.minValue(0)), shown: v.object({ czxid: Id64, ctime: Id64 }) });
export type SettingChange = v.InferOutput<typeof SettingChange>;

export const SettingsOutcome = v.object({
  written: Count,
  /** What History has of it stands under this path. */
  path: ZPath,
  /** Somebody else changed these (`current` null: deleted) since they were shown: they, and all that was to be written with them, were left. */
  changed: v.array(v.object({ path: ZPath, current: v.nullable(NodeValue) })),
});
export type SettingsOutcome = v.InferOutput<typeof SettingsOutcome>;

export const configurationCommands = {
  /** Two requests for each node below the path, a few at a time. Cancellable. */
  'configuration.read': command('read', v.object({ connectionId: v.string(), path: ZPath, nodesMax: v.pipe(Count, v.maxValue(20_000)) }), SettingsReport),
  /**
   * Writes all in one transaction, or in several where they are too large for one. Each carries the version that was shown, and
   * is kept in History before; there they are one operation.
   */
  'configuration.write': command(
    'write',
    v.object({ connectionId: v.string(), changes: v.pipe(v.array(SettingChange), v.minLength(1), v.maxLength(5_000)) }),
    SettingsOutcome,
  ),
};
