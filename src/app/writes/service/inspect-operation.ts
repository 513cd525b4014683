/** Reads a znode after a lost reply, to find out what became of one operation. */

import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { expandAuthSchemeAclEntries } from '#core/model/acl-change.ts';
import { matchesRequestedAcl } from '#core/model/acl-comparison.ts';
import {
  getEffectivePermissions,
  listConfirmedSessionIdentities,
  type SessionIdentities,
} from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { determineWriteOutcome, type UnconfirmedWriteOutcome } from '#core/model/write-outcome.ts';
import { inspectCreatedZnode, type ZnodeCreationDeps } from '../../shared/service/znodes/create-once.ts';
import { isSequentialCreate, type ChangeOperation, type ExpectedState } from './change.ts';

export interface SendContext extends Omit<ZnodeCreationDeps, 'identities'> {
  readonly identities: SessionIdentities;
  readonly onSend?: (() => void) | undefined;
}

export interface OperationEvidence {
  readonly outcome: UnconfirmedWriteOutcome;
  /** The znode's current stat, if the operation was applied and did not delete it. */
  readonly stat?: Stat;
}

const UNKNOWN: OperationEvidence = { outcome: 'unknown' };

/** @param sentAfterZxid The last zxid that the session had seen when it sent the operation. */
export async function inspectOperation(
  context: SendContext,
  operation: ChangeOperation,
  sentAfterZxid: bigint,
): Promise<OperationEvidence> {
  const { client, signal } = context;
  const { path } = operation;
  if (operation.action === 'create') {
    if (isSequentialCreate(operation)) return UNKNOWN;
    const identities = listConfirmedSessionIdentities(context.identities);
    const found = await inspectCreatedZnode({ ...context, identities }, operation, path, sentAfterZxid);
    if (found === 'existed') return { outcome: 'superseded' };
    return found === null || typeof found === 'string' ? UNKNOWN : { outcome: 'applied', stat: found.stat };
  }
  const { czxid, version } = operation.expected;
  if (operation.action === 'delete') return { outcome: await inspectDelete(client, path, czxid, signal) };
  // Without the version that it replaced, a write cannot be told from the writes of other clients.
  if (czxid === undefined || version === null) return UNKNOWN;
  try {
    if (operation.action === 'setAcl') return await inspectSetAcl(context, path, operation.acl, { czxid, version });
    if (operation.action !== 'setData') return UNKNOWN;
    const current = await client.getData(path, { signal });
    return { outcome: determineWriteOutcome({ czxid, version, data: operation.data }, current), stat: current.stat };
  } catch (error) {
    if (isKeeperError(error, 'NoNode', 'NoAuth')) return UNKNOWN;
    throw error;
  }
}

/**
 * A znode that another client has recreated has a new czxid, and counts as deleted. An existing znode whose czxid
 * cannot be compared proves nothing.
 */
export async function inspectDelete(
  client: ZooKeeper,
  path: string,
  czxid: ExpectedState['czxid'],
  signal: SendContext['signal'],
): Promise<UnconfirmedWriteOutcome> {
  const stat = await getStatIfReadable(client, path, { signal });
  if (stat === null) return 'applied';
  if (stat === undefined || czxid === undefined || czxid === 0n) return 'unknown';
  return stat.czxid === czxid ? 'unchanged' : 'applied';
}

async function inspectSetAcl(
  { client, identities, signal }: SendContext,
  path: string,
  acl: readonly Acl[],
  expected: { readonly czxid: bigint; readonly version: number },
): Promise<OperationEvidence> {
  const { acl: observed, stat } = await client.getACL(path, { signal }).catch(async (error: unknown) => {
    if (!isKeeperError(error, 'NoAuth')) throw error;
    return { acl: null, stat: (await client.exists(path, { signal })).stat };
  });
  if (stat === null) return UNKNOWN;
  if (stat.czxid !== expected.czxid) return { outcome: 'superseded' };
  if (stat.aversion === expected.version) return { outcome: 'unchanged' };
  const isOwnWrite = stat.aversion === expected.version + 1 ? matchesWrittenAcl(observed, acl, identities) : null;
  return isOwnWrite === null ? UNKNOWN : { outcome: isOwnWrite ? 'applied' : 'superseded', stat };
}

/**
 * Returns whether the ACL that was read back is the one that the setACL request would have produced. Returns null if
 * this cannot be determined.
 */
function matchesWrittenAcl(
  observed: readonly Acl[] | null,
  acl: readonly Acl[],
  identities: SessionIdentities,
): boolean | null {
  const expected = expandAuthSchemeAclEntries(acl, identities);
  if (expected.some(({ id }) => id.scheme === 'auth')) return null;
  if (observed === null) {
    const { read, admin } = getEffectivePermissions(expected, identities);
    if (read === true || admin === true) return false;
    return read === false && admin === false ? true : null;
  }
  if (matchesRequestedAcl(expected, observed)) return true;
  // If the server uses another digest algorithm than we assumed, the hashes that it stores for `auth` entries differ.
  return matchesRequestedAcl(acl, observed, identities.own) ? null : false;
}
