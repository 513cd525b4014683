/** Decides what a deletion can save for its undo, and when it must ask first. The window, the console and jobs share it. */

import type { HazardFinding } from './hazards.ts';

const MAX_SMALL_VALUE_BYTES = 64 * 1024;
/** People delete to free a heap that is almost full, and a server needs several times the size of a value to send it. */
const MAX_UNASKED_LARGE_BYTES = 4_000_000;

export const isLargeValue = (dataLength: number): boolean => dataLength > MAX_SMALL_VALUE_BYTES;

export const sumLargeValueBytes = (znodes: readonly { readonly dataLength: number }[]): number =>
  znodes.reduce((sum, { dataLength }) => (isLargeValue(dataLength) ? sum + dataLength : sum), 0);

/** Whether the user must choose between saving this much data in large values and deleting without an undo. */
export const needsSavingChoice = (largeValueBytes = 0): boolean => largeValueBytes > MAX_UNASKED_LARGE_BYTES;

export const listLargeValueHazards = (bytes: number): HazardFinding[] =>
  needsSavingChoice(bytes) ? [{ kind: 'largeValues', count: 1, paths: [], bytes }] : [];

export interface SavingObstacles {
  readonly isEphemeral: boolean;
  readonly isReadable: boolean;
  /** Whether the server hides the digest hashes in the ACL. */
  readonly aclMasked: boolean;
}

/** Whether a deletion with an undo must skip a znode. No undo restores an ephemeral znode, so it need not be saved. */
export const isUnsavable = ({ isEphemeral, isReadable, aclMasked }: SavingObstacles): boolean =>
  !isEphemeral && (!isReadable || aclMasked);
