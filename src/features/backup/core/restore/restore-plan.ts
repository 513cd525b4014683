/** Describes what a restore writes, and what remains to be done afterwards. */

import { joinMessages, type KeyedMessage, type MessageText } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ProductRestoreWarning } from '#features/lenses/core/restore-warnings.ts';
import { restoreMessages } from '../../contract/restore-messages.ts';

export interface RestorePlan {
  /** The recovery point. */
  readonly zxid: bigint;
  readonly atMs: number;
  /** Whether the state includes transactions that are not proven to have been committed. */
  readonly provisional: boolean;
  /** Whether the state is known to equal the server's state at `zxid`. */
  readonly exact: boolean;
  /** Whether the state has only a subtree, or lacks znodes or password hashes. The warnings say which. */
  readonly isIncomplete: boolean;
  /** The number of znodes that are written. */
  readonly znodes: number;
  /** The number of sessions at the recovery point. They and their ephemeral znodes are written only if kept. */
  readonly sessions: number;
  readonly ephemerals: number;
  readonly keepSessions: boolean;
  readonly highestEpoch: number;
  /** The epoch at which the restored servers start. */
  readonly epoch: number;
  /** The `server.N` lines of the ensemble at the recovery point. Empty if they are unknown. */
  readonly members: readonly string[];
  readonly warnings: readonly KeyedMessage[];
  readonly products: readonly ProductRestoreWarning[];
}

export interface RestoreResult extends RestorePlan {
  /** The `version-2` directory that was written. */
  readonly directory: string;
  readonly files: readonly string[];
  readonly steps: readonly KeyedMessage[];
}

/** Thrown if the archive cannot provide the recovery point, because it is damaged. */
export class DamagedArchiveError extends UsageError {
  constructor(message: MessageText) {
    super('BadDataDirectory', message);
  }
}

/** Thrown if a restore would lose what an export lacks. A copy of the subtree `root` at `zxid` loses nothing. */
export class IncompleteArchiveError extends UsageError {
  readonly root: string;
  readonly zxid: bigint;
  /** False for the archive of a subtree, which was never meant to replace an ensemble. */
  readonly canBeAccepted: boolean;

  constructor(reasons: readonly KeyedMessage[], root: string, zxid: bigint, canBeAccepted = true) {
    super('BadOptions', restoreMessages.incomplete({ reasons: joinMessages('semicolon', reasons) }));
    this.root = root;
    this.zxid = zxid;
    this.canBeAccepted = canBeAccepted;
  }
}

export function listRemainingSteps(
  { zxid, epoch, keepSessions, members }: RestorePlan,
  directory: string,
): KeyedMessage[] {
  const options = `--at ${formatHexId(zxid)} --epoch ${epoch}${keepSessions ? ' --keep-sessions' : ''}`;
  return [
    restoreMessages.stepStop(),
    restoreMessages.stepCopy({ directory, options }),
    restoreMessages.stepLogDir(),
    restoreMessages.stepMyid(),
    restoreMessages.stepOwner(),
    members.length === 0
      ? restoreMessages.stepConfiguration()
      : restoreMessages.stepMembers({ members: members.join(', ') }),
    restoreMessages.stepEpoch({ epoch }),
    restoreMessages.stepStart(),
    restoreMessages.stepNewArchive(),
  ];
}
