/**
 * Defines the interface through which the UI reads znodes. It has the same behaviour for a live ensemble, an export
 * file and a data directory. Every implementation reports a missing path as KeeperError NoNode. No method loads all
 * znodes in one call.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { CommandResult } from '../../contract/contract.ts';
import type { ChildListResult, NodeReadResult, TreeRowStat } from '#app/znodes/contract/nodes.ts';
import type { TransferSourceOrTarget } from '#app/jobs/contract/jobs.ts';
import type { ServerTraits } from '#core/model/capabilities.ts';
import type { ReadTaskScheduler } from '#core/client/map-reads.ts';
import type { ReadPolicy, ReadWithheldError } from '#core/client/read-policy.ts';
import type { ReadPurpose } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';

export interface ListChildrenOptions {
  /** If a znode has more children than this limit, the children are only counted, not listed. Null means no limit. */
  readonly wideAbove: number | null;
  /** The znode's stat, if it was just read. A live source then needs no other to know the size of the list. */
  readonly stat?: Stat | undefined;
  /** Returns whether the children are counted, instead of failing, after the read policy has withheld the list. */
  readonly countsInstead?: (error: ReadWithheldError) => boolean;
}

export interface ZnodeTreeSource {
  /** The scheduler for which the reads wait. It is set only for a bulk source of a live ensemble. */
  readonly scheduler?: ReadTaskScheduler | undefined;
  /** The policy of a live ensemble. It can reject any read of an automatic `purpose` with a ReadWithheldError. */
  readonly readPolicy?: ReadPolicy;
  /** The purpose under which the reads of a live ensemble are counted. */
  readonly purpose?: ReadPurpose;
  /** True if the source does not include ephemeral znodes, as in some export files. */
  readonly lacksEphemerals?: boolean;
  /**
   * Returns the details in which the connected server's behaviour depends on its product, such as its system path. This
   * function is undefined for a file.
   */
  readonly getTraits?: () => ServerTraits;
  /**
   * Lists the children of a znode.
   *
   * @throws KeeperError NoNode or NoAuth, or an error specific to the source.
   */
  children(path: string, options: ListChildrenOptions, signal: CancelSignal): Promise<ChildListResult>;
  /**
   * Reads the stats of several znodes for their tree rows. Returns one result for each path, in the same order. If a
   * znode cannot be read, its result contains the error, and the other results are not affected.
   */
  readRowStats(paths: readonly string[], signal: CancelSignal): Promise<TreeRowStat[]>;
  /**
   * Reads the data and stat of a znode.
   *
   * @param newest Whether to sync with the leader first. This has no effect on a file.
   * @param stat The znode's stat, if it was just read. A live source then needs no other to know the size of the data.
   */
  read(path: string, signal: CancelSignal, newest?: boolean, stat?: Stat): Promise<NodeReadResult>;
  /** Returns the stat of a znode, or null if it does not exist. */
  stat(path: string, signal: CancelSignal): Promise<Pick<NodeReadResult, 'stat' | 'read'> | null>;
  /**
   * Reads the ACL of a znode.
   *
   * @throws UsageError NotInFile if the source is a file that does not contain the ACL.
   */
  acl(path: string, signal: CancelSignal): Promise<CommandResult<'acl.read'>>;
  /** Returns a reference to the subtree at `path`, which a transfer job can use as its source or target. */
  toTransferSide(path: string): TransferSourceOrTarget;
}
