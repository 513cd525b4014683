/** Decides which reads of a subtree's changes need the user's consent. */

import type { Evidence } from '#app/history/contract/evidence.ts';

const MAX_UNASKED_NODES = 10_000;
const MAX_UNASKED_FILE_BYTES = 20_000_000;
const MAX_UNASKED_TRANSACTIONS = 200_000;
/** On production, a subtree must be below both limits. */
const PRODUCTION_LIMITS = { nodes: 1_000, valueBytes: 2_000_000 };

interface ChangesSize {
  readonly evidence: Pick<Evidence, 'file' | 'bytes' | 'transactions'> | null;
  /** Null if it is unknown. */
  readonly nodes: number | null;
}

/**
 * Names each cost that needs consent.
 *
 * @param measureValues Returns the size of the live values, or null if it is unknown. It is called only if that decides.
 */
export async function listCosts(
  { evidence, nodes }: ChangesSize,
  isProduction: boolean,
  measureValues: () => Promise<number | null>,
): Promise<string[]> {
  const count = nodes ?? Infinity;
  const hasManyNodes = isProduction ? count >= PRODUCTION_LIMITS.nodes : count > MAX_UNASKED_NODES;
  if (evidence === null) return hasManyNodes ? ['stats'] : [];

  const isLargeLoad = evidence.bytes > MAX_UNASKED_FILE_BYTES || evidence.transactions > MAX_UNASKED_TRANSACTIONS;
  const loads = isLargeLoad ? [evidence.file] : [];
  if (hasManyNodes) return ['stats', 'values', ...loads];

  const valueBytes = isProduction && count > 0 ? await measureValues() : 0;
  return (valueBytes ?? Infinity) >= PRODUCTION_LIMITS.valueBytes ? ['values', ...loads] : loads;
}
