/** Describes a change as data: its operations, each with the exact data, ACL or mode and the state that it expects. */

import { InvariantError } from '#core/base/invariant.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { ReplyInfo } from '#core/client/api.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { CreateMode, isSequentialMode } from '#core/model/create-mode.ts';
import type { Stat } from '#core/model/stat.ts';
import { findCommonAncestor, getParentPath } from '#core/model/znode-path.ts';
import type { OperationOrigin } from '../../history/contract/history.ts';
import type { NewHistoryOperationFields } from '../../history/service/journal.ts';
import type { CreateZnodeRequest } from '../../shared/service/znodes/create-once.ts';

/** The state that a znode must have for an operation to be sent. */
export interface ExpectedState extends Partial<Pick<Stat, 'czxid' | 'ctime'>> {
  /** The data version, or the ACL version for `setAcl`. Null accepts the version that the znode has when it is read. */
  readonly version: number | null;
}

export type CreateOperation = CreateZnodeRequest & {
  readonly action: 'create';
  /** In a transaction of several operations, advances the new znode's sequence counter by this number. */
  readonly counterSteps?: number | undefined;
};

export type VersionedOperation = { readonly path: string; readonly expected: ExpectedState } & (
  | { readonly action: 'setData'; readonly data: Uint8Array | null }
  | { readonly action: 'setAcl'; readonly acl: readonly Acl[] }
  | { readonly action: 'delete' | 'check' }
);

export type ChangeOperation = CreateOperation | VersionedOperation;

/** How History lists a change. */
export type ChangeLabel = Omit<NewHistoryOperationFields, keyof OperationOrigin>;

export const WRITE_FEED_TYPES = [
  'create',
  'setData',
  'setACL',
  'delete',
  'deleteBelow',
  'rename',
  'copy',
  'move',
  'undo',
] as const;

export interface ChangeFeedEntry {
  readonly type: (typeof WRITE_FEED_TYPES)[number];
  readonly path: string;
  readonly detail?: MessageText | null;
  /** The console command that makes the same change. */
  readonly command?: string | undefined;
}

export interface Change {
  readonly operations: readonly ChangeOperation[];
  /** Replaces parts of the label that `toChangeLabel` derives from the operations. */
  readonly label?: Partial<ChangeLabel>;
  /** Describes the whole change in the event feed. Without it, each operation gets its own entry. */
  readonly feedEntry?: ChangeFeedEntry;
}

/** The result of operations that the server applied together. */
export interface AppliedTransaction {
  /** The path of each operation, with the sequence number if it has one. */
  readonly paths: readonly string[];
  /** The znode's new stat. Null for a delete and for several operations. */
  readonly stat: Stat | null;
  /** Null for a single delete, for which the client returns none. */
  readonly reply: ReplyInfo | null;
  /** Whether the reply was lost, and reading the znodes showed that the operations were applied. */
  readonly recovered: boolean;
}

/** Returns the stat and the reply of a single create, setData or setACL. */
export function getWrittenState({ stat, reply }: AppliedTransaction): { stat: Stat; reply: ReplyInfo } {
  if (stat === null || reply === null) throw new InvariantError('the transaction did not write a single znode');
  return { stat, reply };
}

/** A znode of a deletion, as its preview saw it. */
export interface NodeToDelete {
  readonly path: string;
  /**
   * The data version, or -1 if the stat is unreadable. With -1, the znode is deleted even if it has changed since the
   * scan.
   */
  readonly version: number;
  /** The znode's czxid, or null if its stat is unreadable. */
  readonly czxid: bigint | null;
  readonly ephemeral: boolean;
  readonly dataLength: number;
  /** The ACL version. Absent if the scan could not read the znode's stat. */
  readonly aversion?: number;
  readonly numChildren?: number;
  readonly cversion?: number;
  /**
   * Whether the znode must be saved in the undo journal before it is deleted. This is set if the preview told the user
   * that the deletion can be undone.
   */
  readonly mustRecord?: boolean;
  /** Whether the session sees masked digest hashes in the ACL. Set only if `checkAcls` is true. */
  readonly aclMasked?: boolean;
  /** The ACL at `czxid` and `aversion`, if the scan has read it. */
  readonly acl?: readonly Acl[] | undefined;
}

export interface Deletion {
  readonly label: ChangeLabel;
  /** The znodes from the preview, parents before children. */
  readonly nodes: readonly NodeToDelete[];
  /** The znodes that are not in `nodes` because their descendants cannot be listed. */
  readonly undeletable?: readonly string[];
  /** The znodes that are not in `nodes` because they cannot be saved for an undo. */
  readonly unsavable?: readonly string[];
  /** Whether to use a single transaction if all znodes fit into one and none has changed. */
  readonly preferAtomic?: boolean;
  /** Whether the user has chosen to go without an undo. No value is read then. */
  readonly noArchive?: boolean;
}

export const CREATE_MODES = {
  persistent: CreateMode.PERSISTENT,
  ephemeral: CreateMode.EPHEMERAL,
  persistentSequential: CreateMode.PERSISTENT_SEQUENTIAL,
  ephemeralSequential: CreateMode.EPHEMERAL_SEQUENTIAL,
  container: CreateMode.CONTAINER,
  ttl: CreateMode.PERSISTENT_WITH_TTL,
  ttlSequential: CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
} as const;

export const toCreateOperation = (path: string, data: Uint8Array | null, acl = OPEN_ACL): CreateOperation => ({
  action: 'create',
  path,
  data,
  acl,
  mode: CreateMode.PERSISTENT,
});

/** The path of a sequential create is only a prefix, so it must not be confused with an existing znode at that path. */
export const isSequentialCreate = (operation: ChangeOperation): boolean =>
  operation.action === 'create' && isSequentialMode(operation.mode);

export function toChangeLabel({ operations, label }: Change): ChangeLabel {
  const paths = operations.map((operation) =>
    isSequentialCreate(operation) ? (getParentPath(`${operation.path}0`) ?? '/') : operation.path,
  );
  const path = findCommonAncestor(paths);
  const action = operations[0]?.action ?? 'check';
  const kind = label?.kind ?? (action === 'check' ? 'transfer' : action);
  return {
    kind,
    path,
    ...(kind !== 'transfer' && kind !== 'create' && !paths.includes(path) && { below: true }),
    ...label,
  };
}
