/** Decides how much confirmation a copy, move or rename in the tree needs. */

/** The largest number of znodes that is copied or moved without a review. */
export const MAX_UNREVIEWED_NODES = 100;

/**
 * What a user must know before the write.
 * - ephemeral, unreadable, aclHidden: a znode cannot be copied as it is.
 * - aclRestricts: the ACL of a copy may keep this session from creating, editing or deleting it.
 * - widerThanParent: a copy may grant access that its new parent does not.
 * - counterBehind: one transaction would leave a sequence counter or a version too low.
 * - losesMode: the copy of a container or TTL znode would be persistent.
 * - system: the source or the target belongs to the server.
 */
export type TransferWarning =
  | 'ephemeral'
  | 'unreadable'
  | 'aclHidden'
  | 'aclRestricts'
  | 'widerThanParent'
  | 'counterBehind'
  | 'losesMode'
  | 'system';

export interface TransferInspection {
  readonly nodes: number;
  readonly fitsInOneTransaction: boolean;
  /** Whether a target exists already. */
  readonly hasConflict: boolean;
  readonly warnings: readonly TransferWarning[];
}

export interface TransferCircumstances {
  /** A rename is a move within the parent, to a name that the user has typed. */
  readonly kind: 'copy' | 'move' | 'rename';
  /** Also set for a paste whose clipboard cannot be checked, which is as likely to be an accident. */
  readonly isDragged: boolean;
  readonly isProduction: boolean;
  readonly isOtherConnection: boolean;
}

/** `question` is a dialog of one line. */
export type TransferConfirmation = 'none' | 'question' | 'review';

/**
 * @param inspection Without it, the result is the least confirmation that any subtree would need, so `review` means that
 *   nothing has to be read.
 */
export function chooseTransferConfirmation(
  { kind, isDragged, isProduction, isOtherConnection }: TransferCircumstances,
  inspection?: TransferInspection,
): TransferConfirmation {
  if (isProduction || isOtherConnection) return 'review';
  if (inspection !== undefined) {
    const { nodes, fitsInOneTransaction, hasConflict, warnings } = inspection;
    if (hasConflict || warnings.length > 0 || nodes > MAX_UNREVIEWED_NODES || !fitsInOneTransaction) return 'review';
  }
  return kind === 'move' || isDragged ? 'question' : 'none';
}
