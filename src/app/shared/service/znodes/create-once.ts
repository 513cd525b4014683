/**
 * Sends a create request exactly once. If the reply is lost, it inspects the tree to find out whether the server
 * applied the request.
 */

import type { Clock } from '#core/base/clock.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import type { ReplyInfo, ZooKeeper } from '#core/client/api.ts';
import { matchesRequestedAcl } from '#core/model/acl-comparison.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { isEphemeralMode, isSequentialMode, type CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { ConnectionLostError, KeeperError, isKeeperError } from '#core/model/errors.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { formatSequenceSuffix, getParentPath } from '#core/model/znode-path.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { isSameNodeData } from '#core/transfer/record.ts';
import { readAfterLostReply } from './after-lost-reply.ts';

/** The maximum number of new siblings that are inspected to find a sequential znode whose create reply was lost. */
const MAX_CANDIDATES = 1_000;
/** How long a cancelled create still waits for the reply to a request that it has sent. */
const REPLY_GRACE_MS = 2_000;

export interface ZnodeCreationDeps {
  readonly client: ZooKeeper;
  readonly clock: Clock;
  /** The ACL identities with which the session is known to be authenticated. */
  readonly identities: readonly Id[];
  readonly signal: CancelSignal;
}

export interface CreateZnodeRequest {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly mode: CreateMode;
  readonly acl: readonly Acl[];
  readonly ttlMs?: bigint;
}

export interface CreateZnodeResult {
  readonly path: string;
  readonly stat: Stat;
  readonly reply: ReplyInfo;
  /** Whether the reply was lost and the znode was found by a later check. */
  readonly recovered: boolean;
}

/** The parent's stat and the last seen zxid from just before the request was sent. */
interface Baseline {
  readonly parent: Stat | null;
  readonly zxid: bigint;
}

type CreateOutcome = CreateZnodeResult | 'notApplied' | 'existed' | 'unknown';

/**
 * Creates a znode without ever repeating the request.
 *
 * @param parent The parent's stat, read before this call. Null if the session may not read it.
 * @throws ZooError whose `retrySafe` is false if the znode may have been created.
 */
export async function createZnodeWithoutRetry(
  session: ZnodeCreationDeps,
  request: CreateZnodeRequest,
  parent: Stat | null,
): Promise<CreateZnodeResult> {
  const { client, clock } = session;
  const { path } = request;
  const baseline = { parent, zxid: client.lastZxid };
  try {
    return { ...(await sendCreate(session, request)), recovered: false };
  } catch (error) {
    if (!(error instanceof ConnectionLostError) || error.retrySafe) throw error;
    const check = (limited: CancelSignal) => checkOutcome({ ...session, signal: limited }, request, baseline);
    const verdict = (await readAfterLostReply(client, clock, check)) ?? 'unknown';
    if (verdict === 'unknown') throw error;
    if (verdict === 'existed') throw new KeeperError(ErrorCode.NodeExists, path);
    if (verdict === 'notApplied') throw new ConnectionLostError(error.text, false);
    return verdict;
  }
}

/** Without the reply, an undo could not tell the new znode from another client's. */
async function sendCreate(
  { client, clock, signal }: ZnodeCreationDeps,
  { path, data, ...options }: CreateZnodeRequest,
) {
  const waiting = createCancelSource();
  let isSent = false;
  let stopTimer: (() => void) | undefined;
  const stopListening = onCancel(signal, () => {
    if (isSent) stopTimer = clock.after(REPLY_GRACE_MS, () => waiting.cancel());
    else waiting.cancel();
  });

  // The client asks this just before it sends the request.
  const isWithdrawn = (): boolean => {
    isSent = !signal.aborted;
    return signal.aborted;
  };
  try {
    return await client.create(path, data, { ...options, signal: waiting.signal, isWithdrawn });
  } finally {
    stopListening();
    stopTimer?.();
  }
}

async function checkOutcome(
  session: ZnodeCreationDeps,
  request: CreateZnodeRequest,
  baseline: Baseline,
): Promise<CreateOutcome> {
  const { client, signal } = session;
  const sequential = isSequentialMode(request.mode);
  const parent = getParentPath(`${request.path}0`) ?? '/';

  if (!sequential) {
    const found = await inspectCreatedZnode(session, request, request.path, baseline.zxid);
    if (found !== null) return found;
  }

  if (!client.capabilities.cversionCountsChildren) return 'unknown';
  const { stat } = await client.exists(parent, { signal });
  if (stat === null || baseline.parent === null || stat.czxid !== baseline.parent.czxid) return 'unknown';

  const first = countCreatedChildren(baseline.parent);
  const count = countCreatedChildren(stat) - first;
  // No child was created under the parent, so the request was not applied. A missing znode alone would not prove that,
  // because another client may have deleted it.
  if (count === 0) return 'notApplied';

  // Only an ephemeral znode records which session created it. For a persistent znode, give up if several children were
  // created, because a matching one could be another client's.
  if (!sequential || count < 0 || count > (isEphemeralMode(request.mode) ? MAX_CANDIDATES : 1)) return 'unknown';

  const paths = Array.from({ length: count }, (_, index) => request.path + formatSequenceSuffix(first + index));
  const inspect = (path: string) =>
    inspectCreatedZnode({ ...session, client: client.bulk }, request, path, baseline.zxid);
  const verdicts = await client.scheduler.map(paths, signal, inspect);
  const [match, ...others] = verdicts.filter((verdict) => verdict !== null && typeof verdict === 'object');
  return match === undefined || others.length > 0 ? 'unknown' : match;
}

/** The number of children ever created, which is also the next sequence number (DataNode.copyStat). */
function countCreatedChildren({ cversion, numChildren }: Stat): number {
  return (cversion + numChildren) / 2;
}

/**
 * Checks whether the znode at `path` is the one that the request created.
 *
 * @returns null if the znode does not exist.
 */
export async function inspectCreatedZnode(
  { client, identities, signal }: ZnodeCreationDeps,
  request: CreateZnodeRequest,
  path: string,
  sentAfterZxid: bigint,
): Promise<CreateOutcome | null> {
  try {
    const { stat, reply } = await client.exists(path, { signal });
    if (stat === null) return null;
    if (stat.czxid <= sentAfterZxid) return 'existed';
    const result = { path, stat, reply, recovered: true };
    if (stat.version !== 0 || stat.aversion !== 0) return 'unknown';
    if (isEphemeralMode(request.mode)) return stat.ephemeralOwner === client.sessionId ? result : 'unknown';
    const [{ data }, { acl }] = await Promise.all([client.getData(path, { signal }), client.getACL(path, { signal })]);
    const sameData = isSameNodeData(data, request.data);
    const sameAcl = matchesRequestedAcl(request.acl, acl, identities);
    return sameData && sameAcl && !isEphemeralStat(stat) ? result : 'unknown';
  } catch (error) {
    if (isKeeperError(error, 'NoNode', 'NoAuth')) return 'unknown';
    throw error;
  }
}
