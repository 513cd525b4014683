/**
 * Keeps the values that a review has compared, until the window asks for their settings. Parsing takes most of a review's
 * time, and few rows are ever on the screen. No znode is read again, so the settings belong to the row's token.
 */

import type { ValueDetails } from '#core/model/value-details.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { ComparedValues, ValueComparer } from '#core/transfer/values/ports.ts';
import { isSecretPath } from '#core/values/znode-secrets.ts';

/** A review lists the settings of any further values immediately. */
export const MAX_DEFERRED_BYTES = 32 * 1024 * 1024;
/** The records, stats and paths of a znode, without its values. */
export const ZNODE_OVERHEAD_BYTES = 1_024;

/** The data may be a view of a much larger buffer. */
const copyData = (record: NodeRecord): NodeRecord => ({ ...record, data: record.data && new Uint8Array(record.data) });

export class DeferredSettings {
  readonly #pending = new Map<string, () => TimeSlicedTask<ValueDetails>>();
  readonly #listed = new Map<string, ValueDetails>();
  #bytes = 0;

  /** Returns a comparer that keeps the values for `list`, if it can. */
  defer(compare: ValueComparer): ValueComparer {
    const keep = (values: ComparedValues) => this.#keep(values, compare);

    return function* compareLater(values) {
      return keep(values) ? { isDeferred: true } : yield* compare(values);
    };
  }

  /** Returns the details of each path, in the same order. They are empty if its values were not kept. */
  *list(paths: readonly string[]): TimeSlicedTask<ValueDetails[]> {
    for (const path of paths) {
      const compare = this.#pending.get(path);
      if (compare === undefined) continue;

      this.#listed.set(path, yield* compare());
      this.#pending.delete(path);
      yield;
    }
    return paths.map((path) => this.#listed.get(path) ?? {});
  }

  #keep({ a, b, ...values }: ComparedValues, compare: ValueComparer): boolean {
    // The masks of such a path depend on its siblings, which the job knows only while it passes them.
    if (a === null || b === null || values.absolutePaths.some((path) => isSecretPath(path))) return false;

    const bytes = ZNODE_OVERHEAD_BYTES + (a.data?.length ?? 0) + (b.data?.length ?? 0);
    if (this.#bytes + bytes > MAX_DEFERRED_BYTES) return false;

    const kept = { ...values, a: copyData(a), b: copyData(b) };
    this.#bytes += bytes;
    this.#pending.set(values.path, () => compare(kept));
    return true;
  }
}
