/**
 * Defines a source of znodes: a live ensemble, an export file or a data directory. The UI reads through this interface
 * instead of a session, so that all of them work alike. Every source reports a missing path as KeeperError NoNode, and
 * no method loads all znodes in one call.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { CommandResult } from '../../contract/contract.ts';
import type { ChildListResult, NodeReadResult, TreeRowStat } from '../../contract/nodes.ts';
import type { TransferSide } from '../../contract/jobs.ts';
import type { ServerTraits } from '../../../core/model/capabilities.ts';

export interface ListChildrenOptions {
  /** If a znode has more children than this, they are counted but not listed. Null always lists them. */
  readonly wideAbove: number | null;
  /** Whether to notify the UI when the children change, if the source supports that. */
  readonly watch: boolean;
}

export interface NodeSource {
  /** True if the source does not include ephemeral znodes, as in some export files. */
  readonly lacksEphemerals?: boolean;
  /** Returns the traits of the connected server. Absent for a file. */
  readonly getTraits?: () => ServerTraits;
  /**
   * Lists the children of a znode.
   *
   * @throws KeeperError NoNode or NoAuth, or an error specific to the source.
   */
  children(path: string, options: ListChildrenOptions, signal: CancelSignal): Promise<ChildListResult>;
  /**
   * Returns one result for each path, in the same order. A znode that cannot be read has an error in its result and
   * does not affect the others.
   */
  readRowStats(paths: readonly string[], signal: CancelSignal): Promise<TreeRowStat[]>;
  /**
   * Reads the data and stat of a znode.
   *
   * @param watch Whether to notify the UI when the znode changes, if the source supports that.
   * @param newest Whether to sync with the leader first. This has no effect on a file.
   */
  read(path: string, watch: boolean, signal: CancelSignal, newest?: boolean): Promise<NodeReadResult>;
  /** Returns the stat of a znode, or null if it does not exist. */
  stat(path: string, signal: CancelSignal): Promise<Pick<NodeReadResult, 'stat' | 'read'> | null>;
  /**
   * Reads the ACL of a znode.
   *
   * @throws UsageError NotInFile if the source is a file that does not contain the ACL.
   */
  acl(path: string, signal: CancelSignal): Promise<CommandResult<'acl.read'>>;
  /** Describes the subtree at a path as the source or target of a job. */
  toTransferSide(path: string): TransferSide;
}
