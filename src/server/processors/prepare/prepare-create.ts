/** Prepares create, create2, createContainer and createTTL requests (PrepRequestProcessor.pRequest2TxnCreate). */

import { ErrorCode } from '../../../core/model/error-code.ts';
import type { Acl } from '../../../core/model/acl.ts';
import {
  CONTAINER_OWNER,
  TTL_MS_MAX,
  isCreateMode,
  isEphemeral,
  isSequential,
  isTtl,
  ownerKind,
  ttlOwner,
  type CreateMode,
} from '../../../core/model/create-mode.ts';
import { formatSequence } from '../../../core/model/zpath.ts';
import { permsOf } from '../../../core/wire/operation.ts';
import { create } from '../../../core/wire/operations/create.ts';
import type { NodeSummary } from '../../tree/tree-reader.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import { Op } from '../request.ts';
import { checkAccess, checkPath, checkSession, fixedAcl, rawParent, type PrepareContext } from './prepare-context.ts';
import { draftOf } from './outstanding-changes.ts';
import { checkQuota } from './quota-check.ts';
import { validateQuotaNode } from './quota-validation.ts';
import { refuse } from '../refusal.ts';

export interface CreateArguments {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[] | null;
  readonly flags: number;
}

/**
 * @param type The opcode: create (1), create2 (15), createContainer (19) or createTTL (21).
 * @param ttlMs The time to live for createTTL, and -1 for the other operations.
 * @throws KeeperError with the error code for the client if the request is rejected.
 */
export function prepareCreate(context: PrepareContext, type: number, wanted: CreateArguments, ttlMs = -1n): TxnBody {
  const mode = checkMode(context, type, wanted, ttlMs);
  const asked = wanted.path;
  if (!asked.includes('/') || asked.includes('\0')) refuse(ErrorCode.BadArguments);
  const acl = fixedAcl(context, wanted.acl);
  const parent = context.outstanding.get(rawParent(asked));
  checkAccess(context, parent.acl, permsOf(create));
  const path = isSequential(mode) ? asked + formatSequence(parent.cversion) : asked;
  checkPath(path);
  if (context.outstanding.find(path) !== undefined) refuse(ErrorCode.NodeExists);
  if (ownerKind(parent.ephemeralOwner, context.options.extendedTypes) === 'session') {
    refuse(ErrorCode.NoChildrenForEphemerals);
  }
  validateQuotaNode(path, wanted.data);
  checkQuota(context, path, wanted.data?.length ?? 0, 1);

  const { data } = wanted;
  const parentCVersion = (parent.cversion + 1) | 0;
  const { outstanding, zxid } = context;
  const parentAfter = draftOf(parent);
  parentAfter.childCount++;
  parentAfter.cversion = parentCVersion;
  parentAfter.pzxid = zxid;
  outstanding.update(zxid, parent, parentAfter);
  outstanding.add(zxid, newNode(context, path, data, acl, ownerFor(context, type, mode, ttlMs)));
  if (type === Op.createContainer) return { type: 19, path, data, acl, parentCVersion };
  if (type === Op.createTtl) return { type: 21, path, data, acl, parentCVersion, ttlMs };
  return { type: type as 1 | 15, path, data, acl, ephemeral: isEphemeral(mode), parentCVersion };
}

/** Validates the flags, the TTL and the session. These checks run before the path is validated. */
function checkMode(context: PrepareContext, type: number, wanted: CreateArguments, ttl: bigint): CreateMode {
  const { flags: mode } = wanted;
  if (!isCreateMode(mode)) refuse(ErrorCode.BadArguments);
  if (isTtl(mode) && !context.options.extendedTypes) refuse(ErrorCode.Unimplemented);
  const badTtl = isTtl(mode) ? ttl <= 0n || ttl > TTL_MS_MAX : ttl >= 0n;
  // Reject createTTL without a TTL mode, because that transaction cannot be applied. Apache's server accepts it.
  if (badTtl || (type === Op.createTtl && !isTtl(mode))) refuse(ErrorCode.BadArguments);
  if (isEphemeral(mode)) {
    const { sessionId, owner, ephemeralRefusal } = context.request;
    const code = ephemeralRefusal ?? context.sessions.checkGlobal(sessionId, owner);
    if (code !== 0) refuse(code);
  } else {
    checkSession(context);
  }
  return mode;
}

/**
 * Returns the ephemeralOwner that applying the transaction will store. It depends on the opcode, not only on the flags.
 */
function ownerFor(context: PrepareContext, type: number, mode: CreateMode, ttl: bigint): bigint {
  if (type === Op.createContainer) return CONTAINER_OWNER;
  if (type === Op.createTtl) return ttlOwner(ttl);
  return isEphemeral(mode) ? context.request.sessionId : 0n;
}

function newNode(
  context: PrepareContext,
  path: string,
  data: Uint8Array | null,
  acl: readonly Acl[],
  ephemeralOwner: bigint,
): NodeSummary {
  const { zxid, timeMs } = context;
  return {
    path,
    dataBytes: data?.length ?? 0,
    content: context.outstanding.contentOf(path, data),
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
