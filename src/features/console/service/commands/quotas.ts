/** The console's quota commands. They create the same znodes and values as zkCli (SetQuotaCommand, DelQuotaCommand). */

import { decodeUtf8 } from '../../../../core/base/text.ts';
import { Op } from '../../../../core/client/op.ts';
import { isAnswer } from '../../../../core/model/errors.ts';
import {
  formatQuota,
  limitsPath,
  mayHaveQuota,
  parseQuota,
  QUOTA_FLAGS,
  statsPath,
} from '../../../../core/model/quota-nodes.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { topOf } from '../../../../core/model/zpath.ts';
import { quotaCreation, quotaNodes, refuseUnsupportedLimits } from '../../../quotas/service/quota-handlers.ts';
import { misuse, refusal } from '../console-error.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { setValue } from '../writing/one-node.ts';
import { sendTransaction } from '../writing/recorded-writes.ts';

/** @returns Null if the path has no quota. */
async function readLimits(
  call: Invocation,
  path: string,
): Promise<{ readonly limits: Map<string, number>; readonly version: number } | null> {
  if (call.client.chroot.length > 1) throw misuse('quotaInChroot');
  if (path === '/') return null;
  try {
    const { data, stat } = await call.client.getData(limitsPath(path), call.reading);
    return { limits: parseQuota(data), version: stat.version };
  } catch (error) {
    if (isAnswer(error, 'NoNode')) return null;
    throw error;
  }
}

const readUsed = async (call: Invocation, path: string): Promise<Map<string, number>> =>
  parseQuota((await call.client.getData(statsPath(path), call.reading)).data);

async function listQuota(call: Invocation): Promise<void> {
  const path = call.path();
  const present = await readLimits(call, path);
  if (present === null) throw refusal('noQuota', { path });
  const used = await readUsed(call, path);
  const line = (what: string, values: ReadonlyMap<string, number>): string =>
    `Output ${what} for ${visible(path)} ${decodeUtf8(formatQuota(values))}`;
  const lines = [`absolute path is ${visible(limitsPath(path))}`, line('quota', present.limits), line('stat', used)];
  call.result(lines.join('\n'), { path, limits: Object.fromEntries(present.limits), used: Object.fromEntries(used) });
}

async function setQuota(call: Invocation): Promise<void> {
  const path = call.target();
  if (!QUOTA_FLAGS.some(([flag]) => call.args.has(flag))) throw misuse('oneOf', { flags: '-n, -b, -N, -B' });
  if (!mayHaveQuota(path)) throw misuse('systemPath', { path });
  const present = await readLimits(call, path);
  const limits = new Map(
    QUOTA_FLAGS.map(([flag, key]) => [
      key,
      call.args.integer(key.startsWith('count') ? 1 : 0, flag) ?? present?.limits.get(key) ?? -1,
    ]),
  );
  await refuseUnsupportedLimits(call.client, limits);
  if (present === null) {
    const ops = await quotaCreation(call.client, path, formatQuota(limits), call.signal);
    const what = call.text('willCreate', { path: limitsPath(path) });
    await sendTransaction(call, { kind: 'create', path: topOf(ops.map(({ request }) => request.path)), ops, what });
  } else {
    await setValue(call, limitsPath(path), formatQuota(limits), present.version);
  }
  const used = await readUsed(call, path);
  for (const [name, limit] of limits) {
    const now = used.get(name.startsWith('count') ? 'count' : 'bytes') ?? 0;
    if (limit >= 0 && now > limit) call.note('quotaPassed', { name, limit, now });
  }
}

async function deleteQuota(call: Invocation): Promise<void> {
  const { client, signal } = call;
  const path = call.target();
  const present = await readLimits(call, path);
  if (present === null) throw refusal('noQuota', { path });
  const lifted = QUOTA_FLAGS.filter(([flag]) => call.args.has(flag)).map(([, key]) => [key, -1] as const);
  if (lifted.length > 0)
    return setValue(call, limitsPath(path), formatQuota(new Map([...present.limits, ...lifted])), present.version);
  const nodes = await quotaNodes(client, path, signal);
  const what = call.text('willDelete', { path: limitsPath(path), version: String(present.version) });
  const ops = nodes.map((node, index) => Op.delete(node, index === 0 ? present.version : -1));
  await sendTransaction(call, { kind: 'delete', path: topOf(nodes), ops, what });
}

export const quotaConsoleCommands: CommandGroup = {
  listquota: { usage: 'path', run: listQuota },
  setquota: { usage: '[-n count] [-b bytes] [-N count] [-B bytes] path', needs: 'write', run: setQuota },
  delquota: { usage: '[-n] [-b] [-N] [-B] path', needs: 'write', run: deleteQuota },
};
