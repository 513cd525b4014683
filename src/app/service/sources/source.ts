/**
 * A source: anything with nodes in it, listed and read in the same way, and walked by jobs as `side` says. Whoever shows
 * nodes asks a source and not a session, so that a file can stand in its place. Must hold: a path that is not there is
 * KeeperError NoNode whatever the source is; nothing asks for all nodes at once.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Result } from '../../contract/contract.ts';
import type { Children, NodeValue, RowStat } from '../../contract/nodes.ts';
import type { TransferSide } from '../../contract/jobs.ts';
import type { ServerTraits } from '../../../core/model/capabilities.ts';

export interface ListWish {
  /** More children than this are counted and not listed; null: all are listed. */
  readonly wideAbove: number | null;
  /** To be told when they change, where the source can. */
  readonly watch: boolean;
}

export interface Source {
  /** True where ephemeral nodes were left out: that one is missing says nothing then. */
  readonly lacksEphemerals?: boolean;
  /** The traits of the connected server. Absent for a file. */
  readonly getTraits?: () => ServerTraits;
  /** @throws KeeperError NoNode, NoAuth; what the source throws */
  children(path: string, wish: ListWish, signal: CancelSignal): Promise<Children>;
  /** One answer for each path, in the same order; a node that cannot be read says why and spoils no other. */
  rows(paths: readonly string[], signal: CancelSignal): Promise<RowStat[]>;
  /**
   * @param watch to be told when it changes, where the source can
   * @param newest as new as the source can tell; a file stands still
   */
  read(path: string, watch: boolean, signal: CancelSignal, newest?: boolean): Promise<NodeValue>;
  /** Null when there is no such node. */
  stat(path: string, signal: CancelSignal): Promise<Pick<NodeValue, 'stat' | 'read'> | null>;
  /** @throws UsageError NotInFile where it does not have the node's ACL */
  acl(path: string, signal: CancelSignal): Promise<Result<'acl.read'>>;
  /** The subtree at a path as jobs take it. */
  side(path: string): TransferSide;
}
