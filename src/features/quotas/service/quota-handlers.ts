/**
 * Reads and writes quotas. The servers do not validate quota znodes, so the format must be exactly that of zkCli's
 * `listquota`, `setquota` and `delquota`.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type { Quota } from '../contract.ts';
import { quotaErrorMessages } from '../core/messages.ts';
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { UnsupportedError } from '#core/model/capabilities.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError, UsageError } from '#core/model/errors.ts';
import {
  formatQuota,
  parseQuotaLimitsPath,
  getQuotaLimitsPath,
  mayHaveQuota,
  parseQuota,
  QUOTA_ROOT,
  encodeQuotaStats,
  getQuotaStatsPath,
} from '#core/model/quota-nodes.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { joinPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { toCreateOperation, type Change, type ChangeOperation } from '#app/writes/service/change.ts';
import { toWriteSession } from '#app/writes/service/session.ts';

/** The maximum number of znodes below /zookeeper/quota that one call lists. */
export const MAX_LISTED_QUOTA_NODES = 500;

export function createQuotaHandlers(
  connections: ConnectionsService,
  writer: ChangeWriter,
): CommandHandlersFor<'quotas.list' | 'quotas.write'> {
  const getConnectionWithoutChroot = (connectionId: string): ActiveEnsembleConnection => {
    const connection = connections.get(connectionId);
    if (connection.client.chroot.length > 1)
      throw new UsageError('BadPath', quotaErrorMessages.outsideChroot({ root: QUOTA_ROOT }));
    return connection;
  };
  return {
    'quotas.list': ({ connectionId, path }, { signal }) =>
      listQuotas(getConnectionWithoutChroot(connectionId).client, path, signal),
    'quotas.write': (params, { signal }) =>
      writeQuota(getConnectionWithoutChroot(params.connectionId), writer, params, signal).then(() => null),
  };
}

function ignoreNoNode(error: unknown): null {
  if (isKeeperError(error, 'NoNode')) return null;
  throw error;
}

async function readQuota(client: ZooKeeper, path: string, signal: CancelSignal): Promise<Quota | null> {
  const [node, stats] = await Promise.all(
    [getQuotaLimitsPath(path), getQuotaStatsPath(path)].map((each) =>
      client.bulk.getData(each, { signal }).catch(ignoreNoNode),
    ),
  );
  if (node == null) return null;
  const limits = parseQuota(node.data);
  const used = parseQuota(stats?.data ?? null);
  const readField = (fields: ReadonlyMap<string, number>, key: string): number | null =>
    (fields.get(key) ?? -1) < 0 ? null : (fields.get(key) ?? null);
  return {
    path,
    mzxid: node.stat.mzxid,
    limits: {
      count: readField(limits, 'count'),
      bytes: readField(limits, 'bytes'),
      countHardLimit: readField(limits, 'countHardLimit'),
      byteHardLimit: readField(limits, 'byteHardLimit'),
    },
    used: { count: readField(used, 'count'), bytes: readField(used, 'bytes') },
  };
}

/**
 * Lists the quotas on a path, on its ancestors and on its descendants. The client must be connected without a chroot.
 */
export async function listQuotas(
  client: ZooKeeper,
  path: string,
  signal: CancelSignal,
): Promise<CommandResult<'quotas.list'>> {
  const limited = listPathsFromRoot(path).slice(1, -1);
  let level = [path === '/' ? QUOTA_ROOT : QUOTA_ROOT + path];
  let remaining = MAX_LISTED_QUOTA_NODES;
  let hasWideFolder = false;
  while (level.length > 0 && remaining >= 0) {
    const lists = await client.scheduler.map(level.slice(0, remaining), signal, async (folder) => {
      const { stat } = await client.bulk.exists(folder, { signal });
      if (stat === null || stat.numChildren === 0) return [];
      if (isWideParent(stat.numChildren)) {
        hasWideFolder = true;
        return [];
      }
      const listed = await client.bulk.getChildren(folder, { signal, stat }).catch(ignoreNoNode);
      return listed?.children.map((name) => joinPath(folder, name)) ?? [];
    });
    remaining -= level.length;
    limited.push(...lists.flat().flatMap((node) => parseQuotaLimitsPath(node) ?? []));
    level = lists.flat().filter((node) => !/\/zookeeper_(?:limits|stats)$/.test(node));
  }
  const quotas = await client.scheduler.map(limited.sort(), signal, (each) => readQuota(client, each, signal));
  return { quotas: quotas.filter((quota) => quota !== null), more: remaining < 0 || hasWideFolder };
}

async function writeQuota(
  connection: ActiveEnsembleConnection,
  writer: ChangeWriter,
  { path, limits, shown }: CommandParams<'quotas.write'>,
  signal: CancelSignal,
): Promise<void> {
  if (!mayHaveQuota(path)) throw new UsageError('SystemPath', quotaErrorMessages.systemPath({ path }));

  const { client } = connection;
  const node = getQuotaLimitsPath(path);
  const existing = await client.forPurpose('interactive').getData(node, { signal }).catch(ignoreNoNode);
  if ((existing?.stat.mzxid ?? null) !== shown) throw new KeeperError(ErrorCode.BadVersion, node);

  const fields = new Map(
    Object.entries(limits).flatMap(([key, limit]) => (limit === null ? [] : [[key, limit] as const])),
  );
  await assertQuotaLimitsSupported(client, fields);
  if (existing === null && fields.size === 0) return;

  const data = formatQuota(fields);
  let change: Change;
  if (existing === null) change = await planQuotaCreation(client, path, data, signal);
  else if (fields.size === 0) change = await planQuotaDeletion(client, path, existing.stat.version, signal);
  else change = { operations: [{ action: 'setData', path: node, data, expected: existing.stat }] };

  const command = consoleCommandFormatters.quota(path, fields, existing !== null);
  const typeIfExisting = fields.size === 0 ? 'delete' : 'setData';
  const type = existing === null ? 'create' : typeIfExisting;
  await writer.apply(toWriteSession(connection), { ...change, feedEntry: { type, path: node, command } }, { signal });
}

/**
 * Checks that the server supports the given limits.
 *
 * @throws UnsupportedError if there is a hard limit that the server would not enforce.
 */
export async function assertQuotaLimitsSupported(
  client: ZooKeeper,
  limits: ReadonlyMap<string, number>,
): Promise<void> {
  if (!['countHardLimit', 'byteHardLimit'].some((key) => (limits.get(key) ?? -1) >= 0)) return;
  const server = await client.identifyServer();
  if (server.features.hardQuotas === 'no') throw new UnsupportedError('hardQuotas', server);
}

const toDeleteOperation = (path: string, version: number | null): ChangeOperation => ({
  action: 'delete',
  path,
  expected: { version },
});

/**
 * Plans the removal of a quota: the limits znode, the stats znode, and any ancestors that would be left empty
 * (DelQuotaCommand).
 *
 * @param version The expected version of the limits znode.
 */
export async function planQuotaDeletion(
  client: ZooKeeper,
  path: string,
  version: number,
  signal: CancelSignal,
): Promise<Change> {
  const nodes = [getQuotaLimitsPath(path), getQuotaStatsPath(path)];
  const ancestors = listPathsFromRoot(path).slice(1).reverse();
  const replies = await client.scheduler.map(ancestors, signal, (each) =>
    client.bulk.exists(QUOTA_ROOT + each, { signal }),
  );
  for (const [index, ancestor] of ancestors.entries()) {
    if (replies[index]?.stat?.numChildren !== (ancestor === path ? 2 : 1)) break;
    nodes.push(QUOTA_ROOT + ancestor);
  }
  return { operations: nodes.map((node, index) => toDeleteOperation(node, index === 0 ? version : null)) };
}

/**
 * Plans a new quota. The stats znode is created last, because its creation makes the server
 * count the usage of the subtree (DataTree.createNode).
 */
export async function planQuotaCreation(
  client: ZooKeeper,
  path: string,
  limits: Uint8Array,
  signal: CancelSignal,
): Promise<Change> {
  if (client.capabilities.features.quotas === 'no') throw new UnsupportedError('quotas', client.capabilities);

  const folders = listPathsFromRoot(path)
    .slice(1)
    .map((each) => QUOTA_ROOT + each);
  const [[exists, hasStats, ...hasFolder], { quotas, more }] = await Promise.all([
    client.scheduler.map([path, getQuotaStatsPath(path), ...folders], signal, (each) =>
      znodeExists(client.bulk, each, { signal }),
    ),
    listQuotas(client, path, signal),
  ]);

  if (!exists) throw new KeeperError(ErrorCode.NoNode, path);
  const [other] = quotas;
  if (other !== undefined) throw new UsageError('Exists', quotaErrorMessages.nested({ path: other.path }));
  if (more) throw new UsageError('TooManyNodes', quotaErrorMessages.nestedUnknown({ path }));

  const missing = hasFolder.includes(false) ? folders.slice(hasFolder.indexOf(false)) : [];
  const ops: ChangeOperation[] = missing.map((folder) => toCreateOperation(folder, null));
  if (ops.length === 0 && hasStats) ops.push(toDeleteOperation(getQuotaStatsPath(path), null));
  ops.push(
    toCreateOperation(getQuotaLimitsPath(path), limits),
    toCreateOperation(getQuotaStatsPath(path), encodeQuotaStats(0, 0)),
  );
  return { operations: ops, label: { kind: 'create' } };
}
