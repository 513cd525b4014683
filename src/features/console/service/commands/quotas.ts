/** The console's quota commands. They create the same znodes and values as zkCli (SetQuotaCommand, DelQuotaCommand). */

import { decodeUtf8 } from '#core/base/utf8.ts';
import { isKeeperError } from '#core/model/errors.ts';
import {
  formatQuota,
  getQuotaLimitsPath,
  mayHaveQuota,
  parseQuota,
  QUOTA_FLAGS,
  getQuotaStatsPath,
} from '#core/model/quota-nodes.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import {
  planQuotaCreation,
  planQuotaDeletion,
  assertQuotaLimitsSupported,
} from '#features/quotas/service/quota-handlers.ts';
import { createUsageError, createCommandError } from '../console-error.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { setNodeValue } from '../writing/single-node.ts';
import { confirmAndApplyChange } from '../writing/recorded-writes.ts';

/**
 * Reads the quota limits of a path.
 *
 * @returns Null if the path has no quota.
 */
async function readLimits(
  call: CommandInvocation,
  path: string,
): Promise<{ readonly limits: Map<string, number>; readonly version: number } | null> {
  if (call.client.chroot.length > 1) throw createUsageError('quotaInChroot');
  if (path === '/') return null;
  try {
    const { data, stat } = await call.client.getData(getQuotaLimitsPath(path), call.readOptions);
    return { limits: parseQuota(data), version: stat.version };
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return null;
    throw error;
  }
}

const readQuotaUsage = async (call: CommandInvocation, path: string): Promise<Map<string, number>> =>
  parseQuota((await call.client.getData(getQuotaStatsPath(path), call.readOptions)).data);

async function listQuota(call: CommandInvocation): Promise<void> {
  const path = call.path();
  const existing = await readLimits(call, path);
  if (existing === null) throw createCommandError('noQuota', { path });
  const used = await readQuotaUsage(call, path);
  const formatLine = (what: string, values: ReadonlyMap<string, number>): string =>
    `Output ${what} for ${escapeForDisplay(path)} ${decodeUtf8(formatQuota(values))}`;
  const lines = [
    `absolute path is ${escapeForDisplay(getQuotaLimitsPath(path))}`,
    formatLine('quota', existing.limits),
    formatLine('stat', used),
  ];
  call.printResult(lines.join('\n'), {
    path,
    limits: Object.fromEntries(existing.limits),
    used: Object.fromEntries(used),
  });
}

async function setQuota(call: CommandInvocation): Promise<void> {
  const path = call.targetPath();
  if (!QUOTA_FLAGS.some(([flag]) => call.args.has(flag))) throw createUsageError('oneOf', { flags: '-n, -b, -N, -B' });
  if (!mayHaveQuota(path)) throw createUsageError('systemPath', { path });
  const existing = await readLimits(call, path);
  const limits = new Map(
    QUOTA_FLAGS.map(([flag, key]) => [
      key,
      (key.startsWith('count') ? call.args.integer(1, flag) : call.args.size(flag)) ?? existing?.limits.get(key) ?? -1,
    ]),
  );
  await assertQuotaLimitsSupported(call.client, limits);
  if (existing === null) {
    const change = await planQuotaCreation(call.client, path, formatQuota(limits), call.signal);
    await confirmAndApplyChange(call, change, call.text('willCreate', { path: getQuotaLimitsPath(path) }));
  } else {
    await setNodeValue(call, getQuotaLimitsPath(path), formatQuota(limits), existing.version);
  }
  const used = await readQuotaUsage(call, path);
  for (const [name, limit] of limits) {
    const now = used.get(name.startsWith('count') ? 'count' : 'bytes') ?? 0;
    if (limit >= 0 && now > limit) call.note('quotaPassed', { name, limit, now });
  }
}

async function deleteQuota(call: CommandInvocation): Promise<void> {
  const { client, signal } = call;
  const path = call.targetPath();
  const existing = await readLimits(call, path);
  if (existing === null) throw createCommandError('noQuota', { path });
  const removedLimits = QUOTA_FLAGS.filter(([flag]) => call.args.has(flag)).map(([, key]) => [key, -1] as const);
  if (removedLimits.length > 0)
    return setNodeValue(
      call,
      getQuotaLimitsPath(path),
      formatQuota(new Map([...existing.limits, ...removedLimits])),
      existing.version,
    );
  const what = call.text('willDelete', { path: getQuotaLimitsPath(path), version: String(existing.version) });
  await confirmAndApplyChange(call, await planQuotaDeletion(client, path, existing.version, signal), what);
}

export const quotaConsoleCommands: ConsoleCommandGroup = {
  listquota: { usage: 'path', run: listQuota },
  setquota: { usage: '[-n count] [-b bytes] [-N count] [-B bytes] path', needs: 'write', run: setQuota },
  delquota: { usage: '[-n] [-b] [-N] [-B] path', needs: 'write', run: deleteQuota },
};
