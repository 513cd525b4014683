/** Sends a transaction so that it is applied at most once. If the reply is lost, it reads the znodes to learn the outcome. */

import { getErrorText } from '#core/base/keyed-message.ts';
import type { MultiOp } from '#core/client/api.ts';
import { Op } from '#core/client/op.ts';
import { listConfirmedSessionIdentities } from '#core/model/acl-rights.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { CancelledError, ConnectionLostError, KeeperError, ZooError } from '#core/model/errors.ts';
import { parseQuotaStatsPath } from '#core/model/quota-nodes.ts';
import type { Stat } from '#core/model/stat.ts';
import { buildCounterSteps } from '#core/transfer/counters/transaction-counters.ts';
import { ANY_VERSION } from '#core/transfer/write/perform-write.ts';
import { readAfterLostReply } from '../../shared/service/znodes/after-lost-reply.ts';
import { createZnodeWithoutRetry } from '../../shared/service/znodes/create-once.ts';
import { InvariantError } from '#core/base/invariant.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { AppliedTransaction, ChangeOperation } from './change.ts';
import { inspectOperation, type SendContext } from './inspect-operation.ts';

/** Only setACL is repeated. Other requests can exceed jute.maxbuffer, which closes the connection every time. */
const MAX_SET_ACL_ATTEMPTS = 3;

/**
 * @param parent The stat of the parent of a single create, which helps to find the znode if the reply is lost.
 * @throws KeeperError if the server applied nothing. The code is BadVersion if another client wrote first.
 * @throws ZooError whose `retrySafe` is false if the outcome is unknown.
 */
export async function sendAtMostOnce(
  context: SendContext,
  operations: readonly ChangeOperation[],
  parent: Stat | null,
): Promise<AppliedTransaction> {
  const only = operations.length === 1 ? operations[0] : undefined;
  if (only?.action === 'create') {
    const { action: _action, ...request } = only;
    const identities = listConfirmedSessionIdentities(context.identities);
    const { path, ...created } = await createZnodeWithoutRetry({ ...context, identities }, request, parent);
    return { ...created, paths: [path] };
  }
  for (let attempt = 1; ; attempt++) {
    const sentAfterZxid = context.client.lastZxid;
    try {
      return { ...(await send(context, operations, only)), recovered: false };
    } catch (error) {
      const mayRepeat = only?.action === 'setAcl' && error instanceof ConnectionLostError;
      if (!(error instanceof ZooError) || (error.retrySafe && !mayRepeat)) throw error;
      const found = await inspectTransaction(context, operations, sentAfterZxid);
      if (found === null) throw error;
      if (found instanceof KeeperError) throw found;
      if (found !== 'unchanged') {
        // If the request was never sent, another client has made the same change.
        if (error.retrySafe) throw new KeeperError(ErrorCode.BadVersion, only?.path);
        return found;
      }
      if (mayRepeat && attempt < MAX_SET_ACL_ATTEMPTS) continue;
      throw error instanceof CancelledError
        ? new CancelledError()
        : new ConnectionLostError(getErrorText(error), false);
    }
  }
}

async function send(
  { client, signal, onSend }: SendContext,
  operations: readonly ChangeOperation[],
  only: Exclude<ChangeOperation, { action: 'create' }> | undefined,
): Promise<Omit<AppliedTransaction, 'recovered'>> {
  // The client asks this at the last moment, which can be long after the call if it is disconnected.
  const isWithdrawn = (): boolean => {
    if (!signal.aborted) onSend?.();
    return signal.aborted;
  };
  const options = { signal, isWithdrawn };
  if (only === undefined || only.action === 'check') {
    const groups = operations.map((operation) => [
      toMultiOp(operation),
      ...(operation.action === 'create' ? buildCounterSteps(operation.path, operation.counterSteps) : []),
    ]);
    const { results, reply } = await client.multi(groups.flat(), options);
    let position = 0;
    const paths = operations.map(({ path }, index) => {
      const result = results[position];
      position += groups[index]?.length ?? 0;
      return result !== undefined && 'path' in result ? result.path : path;
    });
    return { paths, stat: null, reply };
  }
  const { path } = only;
  const version = only.expected.version ?? ANY_VERSION;
  if (only.action === 'setData') return { ...(await client.setData(path, only.data, version, options)), paths: [path] };
  if (only.action === 'setAcl') return { ...(await client.setACL(path, only.acl, version, options)), paths: [path] };
  await client.delete(path, version, options);
  return { paths: [path], stat: null, reply: null };
}

function toMultiOp(operation: ChangeOperation): MultiOp {
  const { path } = operation;
  if (operation.action === 'create')
    return {
      type: OpCode.create,
      request: { path, data: operation.data, acl: [...operation.acl], flags: operation.mode },
    };
  if (operation.action === 'setAcl') throw new InvariantError('a multi cannot contain setACL');
  const version = operation.expected.version ?? ANY_VERSION;
  return operation.action === 'setData'
    ? Op.setData(path, operation.data, version)
    : Op[operation.action](path, version);
}

/** The server replaces the data of a quota's stats znode when it creates it, so that znode is no evidence. */
const isQuotaStats = ({ path }: ChangeOperation): boolean => parseQuotaStatsPath(path) !== null;

/**
 * A transaction is atomic, so one znode that it cannot have changed proves that it was not applied.
 *
 * @returns The conflict if another client wrote first, or null if the outcome cannot be determined.
 */
function inspectTransaction(
  context: SendContext,
  operations: readonly ChangeOperation[],
  sentAfterZxid: bigint,
): Promise<AppliedTransaction | KeeperError | 'unchanged' | null> {
  const writes = operations.filter(({ action }) => action !== 'check');
  const paths = writes.map(({ path }) => path);
  return readAfterLostReply(context.client, context.clock, async (signal, reply) => {
    const evidence = await context.client.scheduler.map(writes, signal, async (operation) =>
      // The state of a znode shows only the last of several writes to it.
      paths.indexOf(operation.path) === paths.lastIndexOf(operation.path)
        ? inspectOperation({ ...context, client: context.client.bulk, signal }, operation, sentAfterZxid)
        : null,
    );
    const outcomes = evidence.map((each) => each?.outcome);
    const conflict = writes[outcomes.indexOf('superseded')];
    if (conflict !== undefined)
      return new KeeperError(conflict.action === 'create' ? ErrorCode.NodeExists : ErrorCode.BadVersion, conflict.path);
    if (writes.length === 0 || outcomes.includes('unchanged')) return 'unchanged';
    // Any client may have deleted a znode, but the expected data at the next version identifies this transaction.
    const isApplied = writes.every(({ action }) => action === 'setData')
      ? outcomes.includes('applied')
      : outcomes.includes('applied') && writes.every((write, at) => outcomes[at] === 'applied' || isQuotaStats(write));
    if (!isApplied) return null;
    const created = evidence[writes.findIndex(({ action }) => action === 'create')]?.stat;
    return {
      paths: operations.map(({ path }) => path),
      stat: operations.length === 1 ? (evidence[0]?.stat ?? null) : null,
      reply: { ...reply, zxid: created?.czxid ?? reply.zxid },
      recovered: true,
    };
  });
}
