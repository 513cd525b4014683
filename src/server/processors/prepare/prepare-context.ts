/** The context for preparing one write request, and the checks that several operations share. */

import { ErrorCode } from '../../../core/model/error-code.ts';
import type { Acl } from '../../../core/model/acl.ts';
import { CONFIG_PATH, pathProblem } from '../../../core/model/zpath.ts';
import type { Codec } from '../../../core/wire/jute/codec.ts';
import { JuteReader } from '../../../core/wire/jute/jute-reader.ts';
import type { ReconfigRequest } from '../../../core/wire/operations/reconfig.ts';
import type { TreeReader } from '../../tree/tree-reader.ts';
import type { AccessControl } from '../auth/access-control.ts';
import type { Request } from '../request.ts';
import type { DecidingSessions } from '../sessions.ts';
import type { OutstandingChanges } from './outstanding-changes.ts';
import { refuse } from '../refusal.ts';

export interface PrepareOptions {
  readonly extendedTypes: boolean;
  readonly digestEnabled: boolean;
  readonly enforceQuota: boolean;
  readonly reconfigEnabled: boolean;
  /** Whether a closeSession transaction lists the ephemeral znodes that it deletes (closeSessionTxn.enabled). */
  readonly closeSessionPaths: boolean;
  /** The value of jute.maxbuffer, which is the largest size that other members are guaranteed to accept. */
  readonly requestBytesMax: number;
}

/**
 * Validates a reconfig request and returns the encoded text of the new configuration.
 *
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export type Reconfigure = (request: ReconfigRequest, zxid: bigint) => Uint8Array;

/**
 * @param quotaRoot The path on which the quota is set.
 * @param used The usage that the write would result in.
 * @param hard Whether this is a hard limit, which rejects the write.
 */
export type QuotaNote = (top: string, what: 'count' | 'bytes', used: number, limit: number, hard: boolean) => void;

/** The dependencies that are the same for every write. */
export interface PrepareTools {
  readonly options: PrepareOptions;
  readonly tree: TreeReader;
  readonly outstanding: OutstandingChanges;
  readonly access: AccessControl;
  readonly sessions: DecidingSessions;
  /** Called when a write would exceed a quota, so that it can be logged. */
  readonly quotaPassed?: QuotaNote | undefined;
  /** Absent on a standalone server, which cannot be reconfigured. */
  readonly reconfigure?: Reconfigure | undefined;
}

/**
 * Holds one write request, its zxid and timestamp, and the shared dependencies. It is a class because copying the
 * dependencies with object spread would take longer than preparing a typical write.
 */
export class PrepareContext implements PrepareTools {
  readonly options: PrepareOptions;
  readonly tree: TreeReader;
  readonly outstanding: OutstandingChanges;
  readonly access: AccessControl;
  readonly sessions: DecidingSessions;
  readonly quotaPassed: QuotaNote | undefined;
  readonly reconfigure: Reconfigure | undefined;
  readonly request: Request;
  readonly zxid: bigint;
  readonly timeMs: bigint;
  /** The monotonic time, which is used for session deadlines. */
  readonly nowMs: number;

  constructor(tools: PrepareTools, request: Request, zxid: bigint, timeMs: bigint, nowMs: number) {
    this.options = tools.options;
    this.tree = tools.tree;
    this.outstanding = tools.outstanding;
    this.access = tools.access;
    this.sessions = tools.sessions;
    this.quotaPassed = tools.quotaPassed;
    this.reconfigure = tools.reconfigure;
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
export function decodeBody<T>(codec: Codec<T>, request: Request): T {
  return codec.read(new JuteReader(request.body));
}

/** @throws KeeperError if the session is unknown, has expired or has moved to another server. */
export function checkSession(context: PrepareContext): void {
  const { sessionId, owner } = context.request;
  const code = context.sessions.check(sessionId, owner);
  if (code !== 0) refuse(code);
}

/** @throws KeeperError (BadArguments) if the path is invalid. */
export function checkPath(path: string): void {
  if (pathProblem(path) !== null) refuse(ErrorCode.BadArguments);
}

/** @throws KeeperError (NoAuth) if the ACL does not grant the permission to the requester. */
export function checkAccess(context: PrepareContext, acl: readonly Acl[], perm: number): void {
  if (!context.access.allows(acl, perm, context.request.identities)) refuse(ErrorCode.NoAuth);
}

/**
 * Returns the normalized ACL to store.
 *
 * @throws KeeperError (InvalidAcl) if the ACL is invalid.
 */
export function fixedAcl(context: PrepareContext, acl: readonly Acl[] | null): readonly Acl[] {
  return context.access.fixup(acl, context.request.identities) ?? refuse(ErrorCode.InvalidAcl);
}

/**
 * Checks the expected version and returns the next version (checkAndIncVersion).
 *
 * @param expected The version that the client expects, or -1 to match any version.
 * @throws KeeperError (BadVersion) if the versions differ.
 */
export function nextVersion(current: number, expected: number): number {
  if (expected !== -1 && expected !== current) refuse(ErrorCode.BadVersion);
  return (current + 1) | 0;
}

/**
 * Returns the text before the last slash, as Apache's server does, so the root is ''. The path is not validated, and
 * the caller must ensure that it contains a slash.
 */
export function rawParent(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** Returns whether the path is a system znode that cannot be deleted (DataTree.isSpecialPath). */
export function isSpecialPath(path: string): boolean {
  return path === '/' || path === '/zookeeper' || path === '/zookeeper/quota' || path === CONFIG_PATH;
}
