/**
 * Performs one write to one znode and classifies the outcome. Every write first requires that the znode still has the
 * version and the czxid that the job read. If a reply is lost, the job must read the znode again before it sends
 * another write for that znode.
 */

import type { CallOptions, ZooKeeper } from '../../client/api.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { ErrorCode } from '../../model/error-code.ts';
import { CancelledError, ConnectionLostError, isKeeperError, KeeperError, ZooError } from '../../model/errors.ts';
import type { Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { isRetryableError, type TransferEnsembleConnection } from '../endpoint.ts';
import type { TransferZnodeAction, TransferZnodeActionReason } from '../api.ts';
import { toCreateMode, type NodeRecord } from '../record.ts';
import { DATA_EXPOSURE_REFUSAL } from './acl-rules.ts';

/** The version that disables the server's version check. It is used when the session cannot read a znode's stat. */
export const ANY_VERSION = -1;

export interface VersionedAclWrite {
  readonly value: readonly Acl[];
  readonly aversion: number;
}

/** A write to one znode. */
export type NodeWriteOperation =
  | { readonly kind: 'create'; readonly want: NodeRecord; readonly acl: readonly Acl[] }
  | {
      readonly kind: 'change';
      readonly data: { readonly value: Uint8Array | null; readonly version: number } | null;
      readonly acl: VersionedAclWrite | null;
      /**
       * Whether to set the ACL before the data. This is needed if the current ACL would let more clients read the new
       * data than the new ACL allows.
       */
      readonly aclFirst?: boolean;
      /** The ACL that `acl` replaces. It is restored if `acl` has added readers and the data cannot be written. */
      readonly previousAcl?: readonly Acl[] | null;
    }
  | {
      readonly kind: 'remove';
      readonly version: number;
      /** The version of the ACL that the job has copied or saved, if it has read one. */
      readonly aversion?: number | undefined;
    };

/**
 * The outcome of a write. `again` means that the result is unknown or that another client interfered. `ends` means that
 * the job cannot continue.
 */
export type JobWriteOutcome =
  | {
      readonly kind: 'done';
      readonly reason: TransferZnodeActionReason | null;
      readonly message: string | null;
      readonly created?: Stat;
    }
  | {
      readonly kind: 'refused';
      readonly action: TransferZnodeAction;
      readonly reason: TransferZnodeActionReason;
      readonly message: string | null;
      readonly blocks: boolean;
      readonly partial?: boolean;
    }
  /**
   * The write must be retried after the znode has been read again. `partial` is set if exactly one of setData and
   * setACL has succeeded.
   */
  | { readonly kind: 'again'; readonly error: ZooError; readonly partial?: boolean }
  | { readonly kind: 'ends'; readonly error: unknown; readonly partial?: boolean }
  /** The job was cancelled before the write was sent. */
  | { readonly kind: 'withdrawn' };

export type NodeChange = Extract<NodeWriteOperation, { kind: 'change' }>;

type RefusedWrite = Extract<JobWriteOutcome, { kind: 'refused' }>;

export const WRITE_WITHDRAWN = { kind: 'withdrawn' } as const;

export const WRITE_SUCCEEDED = { kind: 'done', reason: null, message: null } as const;

/** Builds the stat of a new znode when only its creation zxid is known. Pass 0 if even that is unknown. */
export function buildNewZnodeStat(zxid: bigint): Stat {
  const counters = { version: 0, cversion: 0, aversion: 0, dataLength: 0, numChildren: 0 };
  return { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: 0n, mtime: 0n, ephemeralOwner: 0n, ...counters };
}

export const createOutcomeForNewZnode = (created: Stat): JobWriteOutcome => ({ ...WRITE_SUCCEEDED, created });

/**
 * Sends a write immediately, without waiting for a connection, so that requests are sent in the order of the calls. The
 * returned promise never rejects.
 *
 * Minutes can pass between reading and writing a znode, for example while a job is paused. During that time, the znode
 * may be deleted and recreated. A version check cannot detect that, because the version starts at 0 again
 * (PrepRequestProcessor.checkAndIncVersion). So if the session can read the stat, the czxid is also checked just before
 * the write.
 *
 * @param czxid The czxid that the znode must have. Null if the job created the znode or cannot read its stat.
 * @param isHalfDone Whether an earlier attempt has set the data or the ACL. A cancelled job then still sends the other.
 */
export function performNodeWrite(
  endpoint: TransferEnsembleConnection,
  path: string,
  act: NodeWriteOperation,
  czxid: bigint | null,
  isHalfDone = false,
): Promise<JobWriteOutcome> {
  if (act.kind === 'create') return create(endpoint, path, act.want, act.acl);
  if (czxid === null) return act.kind === 'remove' ? remove(endpoint, path, act.version) : change(endpoint, path, act);
  return writeIfSameNode(endpoint, path, act, czxid, () => !isHalfDone && endpoint.signal.aborted);
}

async function writeIfSameNode(
  endpoint: TransferEnsembleConnection,
  path: string,
  act: Exclude<NodeWriteOperation, { kind: 'create' }>,
  czxid: bigint,
  isWithdrawn: () => boolean,
): Promise<JobWriteOutcome> {
  const removes = act.kind === 'remove';
  try {
    const stat = await endpoint.sendImmediately((client) => getStatIfReadable(client, path));
    if (stat === null)
      return removes ? WRITE_SUCCEEDED : { kind: 'again', error: new KeeperError(ErrorCode.NoNode, path) };
    if (stat !== undefined && stat.czxid !== czxid) {
      return removes ? ZNODE_RECREATED : { kind: 'again', error: new KeeperError(ErrorCode.BadVersion, path) };
    }
    if (removes && hasOtherAclVersion(act, stat)) return ZNODE_MODIFIED;
    // setACL does not check the version of the data.
    if (!removes && act.aclFirst === true && stat !== undefined && stat.version !== act.data?.version)
      return { kind: 'again', error: new KeeperError(ErrorCode.BadVersion, path) };
  } catch (error) {
    return toUnsentOutcome(classifyWriteError(error));
  }
  if (isWithdrawn()) return WRITE_WITHDRAWN;
  if (removes) return remove(endpoint, path, act.version, { isWithdrawn });
  // Of two requests, the second must not be withdrawn alone.
  return change(endpoint, path, act, act.data === null || act.acl === null ? { isWithdrawn } : {});
}

/** Converts a failure to the outcome of a write that was not sent, which is therefore safe to retry. */
export const toUnsentOutcome = (failure: JobWriteOutcome): JobWriteOutcome =>
  failure.kind === 'again' && !failure.error.retrySafe
    ? { kind: 'again', error: new ConnectionLostError(failure.error.text, false) }
    : failure;

async function create(
  endpoint: TransferEnsembleConnection,
  path: string,
  desired: NodeRecord,
  acl: readonly Acl[],
): Promise<JobWriteOutcome> {
  const options = {
    mode: toCreateMode(desired.kind),
    acl,
    ...(desired.ttlMs === null ? {} : { ttlMs: desired.ttlMs }),
  };
  try {
    return createOutcomeForNewZnode(
      (await endpoint.sendImmediately((client) => client.create(path, desired.data, options))).stat,
    );
  } catch (error) {
    // Another client created the znode first. The job must read that znode and decide again what to write.
    if (isKeeperError(error, 'NodeExists')) return { kind: 'again', error };
    if (isKeeperError(error, 'NoNode')) return PARENT_MISSING;
    const outcome = classifyWriteError(error);
    return outcome.kind === 'refused' ? { ...outcome, blocks: true } : outcome;
  }
}

async function remove(
  endpoint: TransferEnsembleConnection,
  path: string,
  version: number,
  options: CallOptions = {},
): Promise<JobWriteOutcome> {
  try {
    await endpoint.sendImmediately((client) => client.delete(path, version, options));
    return WRITE_SUCCEEDED;
  } catch (error) {
    return classifyDeleteError(error);
  }
}

export const REMAINING_CHILDREN_MESSAGE = 'the znode has children that were skipped, or that another client created';

export const ZNODE_RECREATED = skipped('changed', 'the znode was deleted and recreated during the job');

export const ZNODE_MODIFIED = skipped('changed', 'the znode was modified during the job');

/** A delete request checks only the version of the data. A later ACL would be missing from the copy and the undo. */
export const hasOtherAclVersion = ({ aversion }: { aversion?: number | undefined }, stat?: Stat | null): boolean =>
  aversion !== undefined && stat != null && stat.aversion !== aversion;

export function classifyDeleteError(error: unknown): JobWriteOutcome {
  if (error instanceof CancelledError) return WRITE_WITHDRAWN;
  // The znode is already gone, which is the desired result.
  if (isKeeperError(error, 'NoNode')) return WRITE_SUCCEEDED;
  if (isKeeperError(error, 'NotEmpty')) return skipped('hasChildren', REMAINING_CHILDREN_MESSAGE);
  if (isKeeperError(error, 'BadVersion')) return ZNODE_MODIFIED;
  return classifyWriteError(error);
}

/**
 * Sets the data and the ACL. A multi cannot contain setACL, so this takes two requests. The data normally goes first,
 * because the new ACL may revoke the permission to set it, and may add readers who must not see the old value.
 */
async function change(
  endpoint: TransferEnsembleConnection,
  path: string,
  { data, acl, aclFirst = false }: NodeChange,
  options: CallOptions = {},
): Promise<JobWriteOutcome> {
  const send = async (request: (client: ZooKeeper) => Promise<unknown>): Promise<JobWriteOutcome> => {
    try {
      await endpoint.sendImmediately(request);
      return WRITE_SUCCEEDED;
    } catch (error) {
      return toChangeOutcome(error);
    }
  };
  const setAcl = ({ value, aversion }: VersionedAclWrite) =>
    send((client) => client.setACL(path, value, aversion, options));
  if (data === null) return acl === null ? WRITE_SUCCEEDED : setAcl(acl);
  const setData = () => send((client) => client.setData(path, data.value, data.version, options));
  if (acl === null) return setData();

  const first = aclFirst ? refused(DATA_EXPOSURE_REFUSAL.reason, DATA_EXPOSURE_REFUSAL.message) : await setData();
  if (first.kind === 'done') {
    const last = await setAcl(acl);
    return last.kind === 'refused' ? { kind: 'done', reason: 'aclNotSet', message: last.message } : markPartial(last);
  }
  // NoAuth is the only failure that the new ACL can resolve.
  if (first.kind !== 'refused' || (!aclFirst && first.reason !== 'NoAuth')) return first;
  const aclOutcome = await setAcl(acl);
  if (aclOutcome.kind !== 'done') return aclOutcome.kind === 'refused' ? first : aclOutcome;
  return markPartial(await setData());
}

function markPartial(outcome: JobWriteOutcome): JobWriteOutcome {
  return outcome.kind === 'done' || outcome.kind === 'withdrawn' ? outcome : { ...outcome, partial: true };
}

/** A znode that received only its data or only its ACL must not be reported as skipped. */
export const toPartialFailure = ({ reason, message }: RefusedWrite): RefusedWrite =>
  refused(
    'partlyWritten',
    `only the data or only the ACL was written, so check the znode. Cause: ${message ?? reason}`,
  );

function toChangeOutcome(error: unknown): JobWriteOutcome {
  if (error instanceof CancelledError) return WRITE_WITHDRAWN;
  if (isKeeperError(error, 'BadVersion', 'NoNode')) return { kind: 'again', error };
  return classifyWriteError(error);
}

function skipped(reason: TransferZnodeActionReason, message: string): JobWriteOutcome {
  return { kind: 'refused', action: 'leave', reason, message, blocks: false };
}

const refused = (reason: TransferZnodeActionReason, message: string): RefusedWrite => ({
  kind: 'refused',
  action: 'fail',
  reason,
  message,
  blocks: false,
});

export const PARENT_MISSING: JobWriteOutcome = {
  ...refused('NoNode', 'the parent znode does not exist'),
  blocks: true,
};

/** The error codes that end the job, because every later request would fail in the same way. */
const FATAL_CODES = new Set<string>(['AuthFailed', 'SessionClosedRequireSaslAuth']);

/** Converts an error to the outcome of a write. */
export function classifyWriteError(error: unknown): JobWriteOutcome {
  if (!(error instanceof ZooError) || error instanceof CancelledError || FATAL_CODES.has(error.code))
    return { kind: 'ends', error };
  if (isRetryableError(error)) return { kind: 'again', error };
  if (error instanceof KeeperError) return refused(error.code, error.message);
  if (error.code === 'RequestTooLarge') return refused('tooBig', error.message);
  if (error.code === 'BadPath' || error.code === 'BadTtl') return refused(error.code, error.message);
  return { kind: 'ends', error };
}

/**
 * Returns the size of the largest request that a write sends. A server closes the connection if a request exceeds its
 * jute.maxbuffer.
 *
 * @param path The absolute path, including the chroot.
 */
export function computeWriteRequestBytes(path: string, act: NodeWriteOperation): number {
  const header = 8 + 4 + utf8Length(path);
  if (act.kind === 'create') {
    return header + 4 + (act.want.data?.length ?? 0) + aclBytes(act.acl) + 4 + (act.want.kind === 'ttl' ? 8 : 0);
  }
  if (act.kind === 'remove') return header + 4;
  const data = act.data === null ? 0 : header + 4 + (act.data.value?.length ?? 0) + 4;
  return Math.max(data, act.acl === null ? 0 : header + aclBytes(act.acl.value) + 4);
}

function aclBytes(acl: readonly Acl[]): number {
  return acl.reduce((sum, { id }) => sum + 12 + utf8Length(id.scheme) + utf8Length(id.id), 4);
}

export function utf8Length(text: string): number {
  let bytes = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    // A surrogate pair takes four bytes, so each half counts as two.
    bytes += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit <= 0xdfff) ? 2 : 3;
  }
  return bytes;
}
