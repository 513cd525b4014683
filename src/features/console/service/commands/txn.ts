/** The `txn` command, which sends several writes as one `multi` request. */

import type { MultiOp } from '../../../../core/client/api.ts';
import { Op } from '../../../../core/client/op.ts';
import { CreateMode } from '../../../../core/model/create-mode.ts';
import { ErrorCode } from '../../../../core/model/error-code.ts';
import { KeeperError } from '../../../../core/model/errors.ts';
import { parentPath, topOf } from '../../../../core/model/zpath.ts';
import { isSequentialCreate } from '../../../../app/service/history/record-multi.ts';
import { misuse } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import { splitByMode } from '../quoting.ts';
import { sendTransaction } from '../writing/recorded-writes.ts';
import { typedNode, typedValue, typedVersion, warnIfOpenByDefault } from './writing.ts';

async function parseOperation(part: Invocation): Promise<MultiOp> {
  const { name, args } = part;
  if (!['create', 'set', 'zero', 'delete', 'rm', 'check'].includes(name) || args.on('-p', 'recursive', '--encode'))
    throw misuse('notInTxn');
  if (name === 'create') {
    const node = await typedNode(part);
    const { path, data, mode, acl } = node;
    if (
      mode === CreateMode.CONTAINER ||
      mode === CreateMode.PERSISTENT_WITH_TTL ||
      mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
    )
      throw misuse('notInTxn');
    await warnIfOpenByDefault(part, node);
    return Op.create(path, data, { mode, acl });
  }
  // Inside a `txn`, the second argument of zk_shell's `rm` is a version and not another path.
  const [typed, ...more] = args.texts('path');
  if (more.length > 1) throw misuse('extraWord', { word: args.text('path') });
  const path = part.target(typed);
  const version = (more.length > 0 ? args.integer(-1, 'path') : typedVersion(part)) ?? -1;
  if (name === 'check') return Op.check(path, version);
  if (name === 'delete' || name === 'rm') return Op.delete(path, version);
  return Op.setData(path, await typedValue(part), version);
}

async function txn(call: Invocation): Promise<void> {
  const ops: MultiOp[] = [];
  const texts = call.args.texts('command');
  for (const { commands, open } of texts.map((text) => splitByMode(text, call.state.quoting))) {
    if (open !== null) throw misuse('unclosed', { quote: open });
    for (const words of commands)
      if (words.length > 0) ops.push(await parseOperation(await call.shell.prepare(words, call.scope)));
  }
  if (ops.length === 0) throw misuse('notInTxn');
  // The name of a sequential znode is not known yet, so use the path of its parent instead.
  const paths = ops.map((op) =>
    isSequentialCreate(op) ? (parentPath(`${op.request.path}0`) ?? '/') : op.request.path,
  );
  const what = call.text('willTxn', { count: ops.length });
  const created = await sendTransaction(call, { kind: 'transfer', path: topOf(paths), ops, what });
  for (const { request } of ops) call.state.seen.delete(request.path);
  for (const path of created) call.result(['Created ', pathPart(path)], { path });
}

async function check(call: Invocation): Promise<void> {
  const path = call.path();
  const version = typedVersion(call);
  const { stat } = await call.client.exists(path, call.reading);
  if (stat === null || (version !== -1 && stat.version !== version))
    throw new KeeperError(stat === null ? ErrorCode.NoNode : ErrorCode.BadVersion, path);
}

export const txnCommands: CommandGroup = {
  txn: { usage: 'command...', aliases: ['multi'], needs: 'write', run: txn },
  check: { usage: 'path version', run: check },
};
