/** Prepares create, create2, createContainer and createTTL requests (PrepRequestProcessor.pRequest2TxnCreate). */

import { ErrorCode } from '#core/model/error-code.ts';
import type { Acl } from '#core/model/acl.ts';
import {
  CONTAINER_EPHEMERAL_OWNER,
  MAX_TTL_MS,
  isCreateMode,
  isEphemeralMode,
  isSequentialMode,
  isTtlMode,
  classifyEphemeralOwner,
  encodeTtlOwner,
  type CreateMode,
} from '#core/model/create-mode.ts';
import { formatSequenceSuffix } from '#core/model/znode-path.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { getRequiredPerms } from '#core/wire/operation.ts';
import { CREATE_OPERATION } from '#core/wire/operations/create.ts';
import type { NodeSummary } from '../../tree/tree-reader.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import {
  assertAccessAllowed,
  assertPathValid,
  assertSessionValid,
  resolveRequestedAcl,
  getParentPathWithoutValidation,
  type PrepRequestContext,
} from './prepare-context.ts';
import { copyNodeSummary } from './outstanding-changes.ts';
import { checkQuota } from './quota-check.ts';
import { validateQuotaNode } from './quota-validation.ts';
import { rejectRequest } from '../reject-request.ts';

export interface CreateRequestFields {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[] | null;
  readonly flags: number;
}

/**
 * Validates a create request and returns its transaction body.
 *
 * @param type The opcode: create (1), create2 (15), createContainer (19) or createTTL (21).
 * @param ttlMs The time to live for createTTL, and -1 for the other operations.
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareCreateTxn(
  context: PrepRequestContext,
  type: number,
  request: CreateRequestFields,
  ttlMs = -1n,
): TxnBody {
  const mode = checkMode(context, type, request, ttlMs);
  const requestedPath = request.path;
  if (!requestedPath.includes('/') || requestedPath.includes('\0')) rejectRequest(ErrorCode.BadArguments);
  const acl = resolveRequestedAcl(context, request.acl);
  const parent = context.outstanding.get(getParentPathWithoutValidation(requestedPath));
  assertAccessAllowed(context, parent.acl, getRequiredPerms(CREATE_OPERATION));
  const path = isSequentialMode(mode) ? requestedPath + formatSequenceSuffix(parent.cversion) : requestedPath;
  assertPathValid(path);
  if (context.outstanding.find(path) !== undefined) rejectRequest(ErrorCode.NodeExists);
  if (classifyEphemeralOwner(parent.ephemeralOwner, context.options.extendedTypes) === 'session') {
    rejectRequest(ErrorCode.NoChildrenForEphemerals);
  }
  validateQuotaNode(path, request.data);
  checkQuota(context, path, request.data?.length ?? 0, 1);

  const { data } = request;
  const parentCVersion = (parent.cversion + 1) | 0;
  const { outstanding, zxid } = context;
  const parentAfter = copyNodeSummary(parent);
  parentAfter.childCount++;
  parentAfter.cversion = parentCVersion;
  parentAfter.pzxid = zxid;
  outstanding.update(zxid, parent, parentAfter);
  outstanding.add(zxid, newNode(context, path, data, acl, getEphemeralOwner(context, type, mode, ttlMs)));
  if (type === OpCode.createContainer) return { type: OpCode.createContainer, path, data, acl, parentCVersion };
  if (type === OpCode.createTtl) return { type: OpCode.createTtl, path, data, acl, parentCVersion, ttlMs };
  return {
    type: type as OpCode<'create' | 'create2'>,
    path,
    data,
    acl,
    ephemeral: isEphemeralMode(mode),
    parentCVersion,
  };
}

/** Validates the flags, the TTL and the session. These checks run before the path is validated. */
function checkMode(context: PrepRequestContext, type: number, request: CreateRequestFields, ttl: bigint): CreateMode {
  const { flags: mode } = request;
  if (!isCreateMode(mode)) rejectRequest(ErrorCode.BadArguments);
  if (isTtlMode(mode) && !context.options.extendedTypes) rejectRequest(ErrorCode.Unimplemented);
  const badTtl = isTtlMode(mode) ? ttl <= 0n || ttl > MAX_TTL_MS : ttl >= 0n;
  // Reject a createTTL request whose create mode is not a TTL mode. Apache's server accepts such a request, but the
  // resulting transaction cannot be applied.
  if (badTtl || (type === OpCode.createTtl && !isTtlMode(mode))) rejectRequest(ErrorCode.BadArguments);
  if (isEphemeralMode(mode)) {
    const { sessionId, owner, ephemeralRefusal } = context.request;
    const code = ephemeralRefusal ?? context.sessions.checkGlobal(sessionId, owner);
    if (code !== 0) rejectRequest(code);
  } else {
    assertSessionValid(context);
  }
  return mode;
}

/**
 * Returns the `ephemeralOwner` that the new znode will have. The value depends on the request's opcode as well as on
 * its create flags.
 */
function getEphemeralOwner(context: PrepRequestContext, type: number, mode: CreateMode, ttl: bigint): bigint {
  if (type === OpCode.createContainer) return CONTAINER_EPHEMERAL_OWNER;
  if (type === OpCode.createTtl) return encodeTtlOwner(ttl);
  return isEphemeralMode(mode) ? context.request.sessionId : 0n;
}

function newNode(
  context: PrepRequestContext,
  path: string,
  data: Uint8Array | null,
  acl: readonly Acl[],
  ephemeralOwner: bigint,
): NodeSummary {
  const { zxid, timeMs } = context;
  return {
    path,
    dataBytes: data?.length ?? 0,
    content: context.outstanding.computeContentChecksum(path, data),
    acl,
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: timeMs,
    mtime: timeMs,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner,
    childCount: 0,
    digest: -1,
  };
}
