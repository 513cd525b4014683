/** Compares a server's tree with the tree that the commit history produces. */

import { isDeepStrictEqual } from 'node:util';
import { walkTree, type WalkedNode } from '../../../unit/ensemble/tree/walk.ts';

/** Each server writes /zookeeper/config without a transaction and at its own time, so that znode cannot be compared. */
const ofClients = (nodes: readonly WalkedNode[]): WalkedNode[] =>
  nodes.filter(({ path }) => path !== '/zookeeper/config');

/** @returns A description of the first znode that differs, or null if the trees are equal. */
export function treeDifference(tree: Parameters<typeof walkTree>[0], history: readonly WalkedNode[]): string | null {
  const own = ofClients(walkTree(tree));
  const due = ofClients(history);
  if (isDeepStrictEqual(own, due)) return null;
  const i = own.findIndex((node, at) => !isDeepStrictEqual(node, due[at]));
  return `${JSON.stringify(own[i])}, and not ${JSON.stringify(due[i])}`;
}
