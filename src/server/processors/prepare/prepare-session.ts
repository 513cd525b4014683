/** Prepares createSession and closeSession requests (PrepRequestProcessor.pRequest2Txn). */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { TxnBody } from '../../txn/transaction.ts';
import type { PrepRequestContext } from './prepare-context.ts';
import { getParentPathWithoutValidation } from './prepare-context.ts';
import { recordOutstandingZnodeDeletion } from './prepare-delete.ts';

/** The size of the length prefix before each path. */
const LENGTH_BYTES = 4;
/** One UTF-16 code unit takes at most this many bytes in UTF-8. */
const MAX_BYTES_PER_CODE_UNIT = 3;

/** Starts tracking the session immediately, so that the client's next requests pass the session check. */
export function prepareCreateSessionTxn(context: PrepRequestContext, timeoutMs: number): TxnBody {
  const { sessionId, owner = 0 } = context.request;
  context.sessions.track(sessionId, timeoutMs, context.nowMs);
  context.sessions.setOwner(sessionId, owner);
  return { type: OpCode.createSession, timeoutMs };
}

/**
 * Prepares the transaction that closes a session and deletes its ephemeral znodes. The transaction normally lists the
 * paths of those znodes. If the list would be too large, it is omitted, and each server finds the znodes itself.
 * Servers before ZooKeeper 3.6 always work that way.
 */
export function prepareCloseSessionTxn(context: PrepRequestContext): TxnBody {
  const { outstanding, request } = context;
  const paths = outstanding.ephemeralsOf(request.sessionId);
  for (const path of paths) {
    const node = outstanding.find(path);
    const parent = outstanding.find(getParentPathWithoutValidation(path));
    if (node !== undefined && parent !== undefined) recordOutstandingZnodeDeletion(context, parent, node);
  }
  context.sessions.setClosing(request.sessionId);
  return {
    type: OpCode.closeSession,
    paths: context.options.closeSessionPaths && fitsInMaxBuffer(paths, context.options.juteMaxBuffer) ? paths : null,
  };
}

/**
 * Returns whether a closeSession transaction that lists these paths fits in jute.maxbuffer. Apache followers reject a
 * larger one and drop out of the quorum (ZOOKEEPER-4306).
 */
function fitsInMaxBuffer(paths: readonly string[], maxBytes: number): boolean {
  const totalBytes = (sizeOf: (path: string) => number): number =>
    paths.reduce((sum, path) => sum + LENGTH_BYTES + sizeOf(path), 0);
  return (
    totalBytes((path) => path.length * MAX_BYTES_PER_CODE_UNIT) <= maxBytes ||
    totalBytes((path) => encodeUtf8(path).length) <= maxBytes
  );
}
