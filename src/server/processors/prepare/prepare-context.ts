/**
 * Defines the data that is needed to turn one write request into a transaction, and the checks that several write
 * operations share.
 */

import { ErrorCode } from '#core/model/error-code.ts';
import type { Acl } from '#core/model/acl.ts';
import { CONFIG_NODE_PATH, describeInvalidPath } from '#core/model/znode-path.ts';
import type { JuteCodec } from '#core/wire/jute/codec.ts';
import { JuteReader } from '#core/wire/jute/jute-reader.ts';
import type { ReconfigRequest } from '#core/wire/operations/reconfig.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { AccessControl } from '../auth/access-control.ts';
import type { ServerRequest } from '../server-request.ts';
import type { SessionValidator } from '../sessions.ts';
import type { OutstandingChanges } from './outstanding-changes.ts';
import { rejectRequest } from '../reject-request.ts';

export interface PrepProcessorOptions {
  readonly extendedTypes: boolean;
  readonly digestEnabled: boolean;
  readonly enforceQuota: boolean;
  readonly reconfigEnabled: boolean;
  /** Whether a closeSession transaction lists the ephemeral znodes that it deletes (closeSessionTxn.enabled). */
  readonly closeSessionPaths: boolean;
  /**
   * The value of jute.maxbuffer. Other ensemble members are guaranteed to accept a transaction only up to this size.
   */
  readonly juteMaxBuffer: number;
}

/**
 * Validates a reconfig request and returns the encoded text of the new configuration.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export type ReconfigHandler = (request: ReconfigRequest, zxid: bigint) => Uint8Array;

/**
 * Called when a write would exceed a quota.
 *
 * @param quotaRoot The path on which the quota is set.
 * @param used The usage that the write would result in.
 * @param hard Whether this is a hard limit, which rejects the write.
 */
export type QuotaExceededListener = (
  quotaRoot: string,
  limitKind: 'count' | 'bytes',
  used: number,
  limit: number,
  hard: boolean,
) => void;

/** The dependencies that are the same for every write. */
export interface PrepProcessorDeps {
  readonly options: PrepProcessorOptions;
  readonly tree: TreeReader;
  readonly outstanding: OutstandingChanges;
  readonly access: AccessControl;
  readonly sessions: SessionValidator;
  /** Called when a write would exceed a quota, so that it can be logged. */
  readonly onQuotaExceeded?: QuotaExceededListener | undefined;
  /**
   * Builds the new configuration for a reconfig request. It is absent on a standalone server, which cannot be
   * reconfigured.
   */
  readonly reconfigure?: ReconfigHandler | undefined;
}

/**
 * Holds one write request, its zxid and timestamp, and the shared dependencies. This is a class for speed. Building a
 * plain object with spread syntax would take longer than preparing a typical write.
 */
export class PrepRequestContext implements PrepProcessorDeps {
  readonly options: PrepProcessorOptions;
  readonly tree: TreeReader;
  readonly outstanding: OutstandingChanges;
  readonly access: AccessControl;
  readonly sessions: SessionValidator;
  readonly onQuotaExceeded: QuotaExceededListener | undefined;
  readonly reconfigure: ReconfigHandler | undefined;
  readonly request: ServerRequest;
  readonly zxid: bigint;
  readonly timeMs: bigint;
  /** The monotonic time, which is used for session deadlines. */
  readonly nowMs: number;

  constructor(deps: PrepProcessorDeps, request: ServerRequest, zxid: bigint, timeMs: bigint, nowMs: number) {
    this.options = deps.options;
    this.tree = deps.tree;
    this.outstanding = deps.outstanding;
    this.access = deps.access;
    this.sessions = deps.sessions;
    this.onQuotaExceeded = deps.onQuotaExceeded;
    this.reconfigure = deps.reconfigure;
    this.request = request;
    this.zxid = zxid;
    this.timeMs = timeMs;
    this.nowMs = nowMs;
  }
}

/**
 * Decodes the body of a request. As in Apache's server, extra trailing bytes are ignored.
 *
 * @throws WireError if the body is malformed.
 */
export function decodeRequestBody<T>(codec: JuteCodec<T>, request: ServerRequest): T {
  return codec.read(new JuteReader(request.body));
}

/** @throws KeeperError if the session is unknown, has expired or has moved to another server. */
export function assertSessionValid(context: PrepRequestContext): void {
  const { sessionId, owner } = context.request;
  const code = context.sessions.check(sessionId, owner);
  if (code !== 0) rejectRequest(code);
}

/** @throws KeeperError (BadArguments) if the path is invalid. */
export function assertPathValid(path: string): void {
  if (describeInvalidPath(path) !== null) rejectRequest(ErrorCode.BadArguments);
}

/** @throws KeeperError (NoAuth) if the ACL does not grant the permission to the requester. */
export function assertAccessAllowed(context: PrepRequestContext, acl: readonly Acl[], perm: number): void {
  if (!context.access.allows(acl, perm, context.request.identities)) rejectRequest(ErrorCode.NoAuth);
}

/**
 * Returns the normalized ACL to store.
 *
 * @throws KeeperError (InvalidAcl) if the ACL is invalid.
 */
export function resolveRequestedAcl(context: PrepRequestContext, acl: readonly Acl[] | null): readonly Acl[] {
  return context.access.fixup(acl, context.request.identities) ?? rejectRequest(ErrorCode.InvalidAcl);
}

/**
 * Checks the expected version and returns the next version (checkAndIncVersion).
 *
 * @param expected The version that the client expects, or -1 to match any version.
 * @throws KeeperError (BadVersion) if the versions differ.
 */
export function checkAndIncrementVersion(current: number, expected: number): number {
  if (expected !== -1 && expected !== current) rejectRequest(ErrorCode.BadVersion);
  return (current + 1) | 0;
}

/**
 * Returns the text before the last slash, as Apache's server does. So for a child of the root, the result is '' and not
 * '/'. The path is not validated, and the caller must ensure that it contains a slash.
 */
export function getParentPathWithoutValidation(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** Returns whether the path is a system znode that cannot be deleted (DataTree.isSpecialPath). */
export function isSpecialPath(path: string): boolean {
  return path === '/' || path === '/zookeeper' || path === '/zookeeper/quota' || path === CONFIG_NODE_PATH;
}
