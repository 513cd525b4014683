/** What the tree of a connection is given, and what it has kept. */

import type { NameOrder } from '../../base/tree/name-order.ts';

/** What a person finds again in the tree. */
interface KeptTree {
  readonly expanded: readonly string[];
  /** Beside `/`. */
  readonly roots: readonly string[];
  readonly order: NameOrder;
}

export interface TreeSessionOptions {
  readonly connectionId: string;
  /** More children than this are asked about before they are listed. */
  readonly wideAbove: () => number;
  /** Whether to be told of changes. */
  readonly live: () => boolean;
  readonly isConnected: () => boolean;
  readonly order?: NameOrder;
  /** Keeps what has changed; always whole. */
  readonly keep: (kept: Partial<KeptTree>) => void;
}
