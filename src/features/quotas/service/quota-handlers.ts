/**
 * Reads and writes quotas exactly as zkCli's `listquota`, `setquota` and `delquota` do, because the servers do not
 * validate quota znodes.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { MultiOp, ZooKeeper } from '../../../core/client/api.ts';
import { Op } from '../../../core/client/op.ts';
import { isThere } from '../../../core/client/presence.ts';
import type { Params, Result } from '../../../app/contract/contract.ts';
import type { Quota } from '../contract.ts';
import { asCommand } from '../../../core/model/as-command.ts';
import { UnsupportedError } from '../../../core/model/capabilities.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { isAnswer, KeeperError, UsageError } from '../../../core/model/errors.ts';
import {
  formatQuota,
  limitedPath,
  limitsPath,
  mayHaveQuota,
  parseQuota,
  QUOTA_ROOT,
  quotaStats,
  statsPath,
} from '../../../core/model/quota-nodes.ts';
import { joinPath, pathLineage, topOf } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { OpenConnection } from '../../../app/service/connections/open-connection.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import type { Journal } from '../../../app/service/history/journal.ts';
import type { Kept } from '../../../app/service/history/keep.ts';
import { prepareTransaction, sendRecordedMulti } from '../../../app/service/history/record-multi.ts';

/** The maximum number of znodes below /zookeeper/quota that one call lists. */
export const QUOTA_FOLDERS_MAX = 500;
const AT_ONCE_MAX = 16;

export function quotaHandlers(
  connections: ConnectionsService,
  kept: Kept,
  journal: Journal,
): HandlersOf<'quotas.list' | 'quotas.write'> {
  const unrooted = (connectionId: string): OpenConnection => {
    const connection = connections.get(connectionId);
    if (connection.client.chroot.length > 1)
      throw new UsageError('BadPath', `quotas stand in ${QUOTA_ROOT}, outside the chroot: connect without it`);
    return connection;
  };
  return {
    'quotas.list': ({ connectionId, path }, { signal }) => listQuotas(unrooted(connectionId).client, path, signal),
    'quotas.write': (params, { signal }) =>
      writeQuota(unrooted(params.connectionId), kept, journal, params, signal).then(() => null),
  };
}

function unlessMissing(error: unknown): null {
  if (isAnswer(error, 'NoNode')) return null;
  throw error;
}

async function readQuota(client: ZooKeeper, path: string, signal: CancelSignal): Promise<Quota | null> {
  const node = await client.getData(limitsPath(path), { signal }).catch(unlessMissing);
  if (node === null) return null;
  const limits = parseQuota(node.data);
  const used = parseQuota((await client.getData(statsPath(path), { signal }).catch(unlessMissing))?.data ?? null);
  const of = (fields: ReadonlyMap<string, number>, key: string): number | null =>
    (fields.get(key) ?? -1) < 0 ? null : (fields.get(key) ?? null);
  return {
    path,
    mzxid: node.stat.mzxid,
    limits: {
      count: of(limits, 'count'),
      bytes: of(limits, 'bytes'),
      countHardLimit: of(limits, 'countHardLimit'),
      byteHardLimit: of(limits, 'byteHardLimit'),
    },
    used: { count: of(used, 'count'), bytes: of(used, 'bytes') },
  };
}

/** Lists the quotas on a path, its ancestors and its descendants. The session must have no chroot. */
export async function listQuotas(client: ZooKeeper, path: string, signal: CancelSignal): Promise<Result<'quotas.list'>> {
  const limited = pathLineage(path).slice(1, -1);
  let level = [path === '/' ? QUOTA_ROOT : QUOTA_ROOT + path];
  let room = QUOTA_FOLDERS_MAX;
  while (level.length > 0 && room >= 0) {
    const lists = await mapPooled(
      level.slice(0, room),
      AT_ONCE_MAX,
      signal,
      async (folder) =>
        (await client.getChildren(folder, { signal }).catch(unlessMissing))?.children.map((name) =>
          joinPath(folder, name),
        ) ?? [],
    );
    room -= level.length;
    limited.push(...lists.flat().flatMap((node) => limitedPath(node) ?? []));
    level = lists.flat().filter((node) => !/\/zookeeper_(?:limits|stats)$/.test(node));
  }
  const quotas = await mapPooled(limited.sort(), AT_ONCE_MAX, signal, (each) => readQuota(client, each, signal));
  return { quotas: quotas.filter((quota) => quota !== null), more: room < 0 };
}

async function writeQuota(
  connection: OpenConnection,
  kept: Kept,
  journal: Journal,
  { path, limits, shown }: Params<'quotas.write'>,
  signal: CancelSignal,
): Promise<void> {
  if (!mayHaveQuota(path)) throw new UsageError('SystemPath', `${path} cannot have a quota`);
  const { client, feed, profile } = connection;
  const node = limitsPath(path);
  const present = await client.getData(node, { signal }).catch(unlessMissing);
  if ((present?.stat.mzxid ?? null) !== shown) throw new KeeperError(ErrorCode.BadVersion, node);
  const fields = new Map(
    Object.entries(limits).flatMap(([key, limit]) => (limit === null ? [] : [[key, limit] as const])),
  );
  await refuseUnsupportedLimits(client, fields);
  const data = formatQuota(fields);
  const command = asCommand.quota(path, fields, present !== null);
  const deps = { journal, tools: kept.tools, client, signal };
  const about = { ensemble: profile.name, profileId: profile.id };
  if (present === null) {
    if (fields.size === 0) return;
    const ops = await quotaCreation(client, path, data, signal);
    const facts = { ...about, kind: 'create', path: topOf(ops.map(({ request }) => request.path)) } as const;
    const { reply } = await sendRecordedMulti(deps, facts, await prepareTransaction(deps, ops));
    feed.addWrite('create', node, reply, null, command);
    return;
  }
  const { version } = present.stat;
  if (fields.size > 0) {
    const { reply } = await kept.whileKept(connection, node, { action: 'setData', version, data }, signal, () =>
      client.setData(node, data, version, { signal }),
    );
    feed.addWrite('setData', node, reply, null, command);
    return;
  }
  const nodes = await quotaNodes(client, path, signal);
  const ops = nodes.map((each) => Op.delete(each, each === node ? version : -1));
  const below = nodes.includes(QUOTA_ROOT + path) ? {} : { below: true as const };
  const facts = { ...about, kind: 'delete', path: topOf(nodes), ...below } as const;
  const { reply } = await sendRecordedMulti(deps, facts, await prepareTransaction(deps, ops));
  feed.addWrite('delete', node, reply, null, command);
}

/** @throws UnsupportedError if there is a hard limit that the server would not enforce. */
export async function refuseUnsupportedLimits(client: ZooKeeper, limits: ReadonlyMap<string, number>): Promise<void> {
  if (!['countHardLimit', 'byteHardLimit'].some((key) => (limits.get(key) ?? -1) >= 0)) return;
  const server = await client.identifyServer();
  if (server.features.hardQuotas === 'no') throw new UnsupportedError('hardQuotas', server);
}

/**
 * Returns the znodes to delete with a quota, children first: its limits, its stats, and any ancestors that would be
 * left empty (DelQuotaCommand).
 */
export async function quotaNodes(client: ZooKeeper, path: string, signal: CancelSignal): Promise<string[]> {
  const nodes = [limitsPath(path), statsPath(path)];
  for (const above of pathLineage(path).slice(1).reverse()) {
    if ((await client.exists(QUOTA_ROOT + above, { signal })).stat?.numChildren !== (above === path ? 2 : 1)) break;
    nodes.push(QUOTA_ROOT + above);
  }
  return nodes;
}

/**
 * Builds the operations that create a quota. The stats znode comes last, because servers count the subtree when it is
 * created (DataTree.createNode).
 */
export async function quotaCreation(
  client: ZooKeeper,
  path: string,
  limits: Uint8Array,
  signal: CancelSignal,
): Promise<MultiOp[]> {
  if (client.capabilities.features.quotas === 'no') throw new UnsupportedError('quotas', client.capabilities);
  if (!(await isThere(client, path, { signal }))) throw new KeeperError(ErrorCode.NoNode, path);
  const [other] = (await listQuotas(client, path, signal)).quotas;
  if (other !== undefined)
    throw new UsageError('Exists', `${other.path} has a quota, and one cannot lie within another`);
  const ops: MultiOp[] = [];
  for (const folder of pathLineage(path)
    .slice(1)
    .map((each) => QUOTA_ROOT + each)) {
    if (ops.length > 0 || !(await isThere(client, folder, { signal }))) ops.push(Op.create(folder, null));
  }
  if (ops.length === 0 && (await isThere(client, statsPath(path), { signal })))
    ops.push(Op.delete(statsPath(path), -1));
  return [...ops, Op.create(limitsPath(path), limits), Op.create(statsPath(path), quotaStats(0, 0))];
}
