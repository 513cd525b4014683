/** The limits of the key/value table. */

import { MAX_AUTOMATIC_RESULT_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';

/** The number of znodes that are read at first. Asking for more also raises the other limits. */
export const DEFAULT_CONFIG_ZNODE_READ_LIMIT = 1_000;

export interface ConfigReadLimits {
  /** The total size of the values. Of further values, only the size is reported. */
  readonly bytes: number;
  /** The children of a wider znode are not listed. */
  readonly children: number;
}

export const getConfigReadLimits = (maxNodes: number): ConfigReadLimits =>
  maxNodes > DEFAULT_CONFIG_ZNODE_READ_LIMIT
    ? { bytes: 16_000_000, children: 100_000 }
    : { bytes: MAX_AUTOMATIC_RESULT_BYTES, children: WIDE_PARENT_CHILDREN };
