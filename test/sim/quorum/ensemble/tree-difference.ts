/** A member's tree beside that of the history: where they differ, if they do. */

import { isDeepStrictEqual } from 'node:util';
import { walkTree, type WalkedNode } from '../../../unit/ensemble/tree/walk.ts';

/** The configuration stands in the tree without a transaction, at times that are each member's own. */
const ofClients = (nodes: readonly WalkedNode[]): WalkedNode[] =>
  nodes.filter(({ path }) => path !== '/zookeeper/config');

/** @returns the first node that differs, in words; null when none does */
export function treeDifference(tree: Parameters<typeof walkTree>[0], history: readonly WalkedNode[]): string | null {
  const own = ofClients(walkTree(tree));
  const due = ofClients(history);
  if (isDeepStrictEqual(own, due)) return null;
  const i = own.findIndex((node, at) => !isDeepStrictEqual(node, due[at]));
  return `${JSON.stringify(own[i])}, and not ${JSON.stringify(due[i])}`;
}
