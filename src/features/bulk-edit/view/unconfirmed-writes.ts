/**
 * Remembers bulk writes whose result is unknown. A replacement is not idempotent, so it must not be computed again
 * from a value that it has already produced.
 */

import type { OneOfMany } from '../contract.ts';
import { judgeWrite, type WriteAttempt } from '../../../core/model/write-verdict.ts';

export interface ResolvedWrites {
  /** Znodes that hold the attempted bytes. */
  readonly applied: Set<string>;
  /** Znodes that were written again afterwards, and may contain the change. */
  readonly uncertain: Set<string>;
}

export class UnconfirmedWrites {
  readonly #attempts = new Map<string, WriteAttempt[]>();

  add(path: string, attempt: WriteAttempt): void {
    this.#attempts.set(path, [...(this.#attempts.get(path) ?? []), attempt]);
  }

  /** Compares the attempts with freshly read znodes. */
  resolve(nodes: readonly OneOfMany[]): ResolvedWrites {
    const resolved: ResolvedWrites = { applied: new Set(), uncertain: new Set() };
    for (const node of nodes) {
      if (node.kind !== 'value') continue;
      const verdicts = (this.#attempts.get(node.path) ?? []).map((attempt) => judgeWrite(attempt, node));
      if (verdicts.includes('applied')) resolved.applied.add(node.path);
      else if (verdicts.includes('unknown')) resolved.uncertain.add(node.path);
      // The request for an unchanged znode may still be in flight, so its attempts are retained.
      if (!verdicts.includes('unchanged')) this.#attempts.delete(node.path);
    }
    return resolved;
  }
}
