/** The `txn` command, which sends several writes as one `multi` request. */

import { CreateMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { createUsageError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { tokenizeCommandsWithQuotingMode } from '../quoting.ts';
import { confirmAndApplyChange, expectTypedVersion } from '../writing/recorded-writes.ts';
import { parseCreateArguments, readValueArgument, readVersionArgument, warnIfDefaultAclIsOpen } from './writing.ts';
import type { ChangeOperation } from '#app/writes/service/change.ts';

async function parseOperation(subcommand: CommandInvocation): Promise<ChangeOperation> {
  const { name, args } = subcommand;
  if (
    !['create', 'set', 'zero', 'delete', 'rm', 'check'].includes(name) ||
    args.isEnabled('-p', 'recursive', '--encode', '--strict') ||
    args.has('--format', '--field')
  )
    throw createUsageError('notInTxn');
  if (name === 'create') {
    const node = await parseCreateArguments(subcommand);
    const { path, data, mode, acl } = node;
    if (
      mode === CreateMode.CONTAINER ||
      mode === CreateMode.PERSISTENT_WITH_TTL ||
      mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
    )
      throw createUsageError('notInTxn');
    await warnIfDefaultAclIsOpen(subcommand, node);
    return { action: 'create', path, data, mode, acl };
  }
  // Inside a `txn`, zk_shell's syntax is `rm PATH [VERSION]`. So a second path argument is parsed as the version.
  const [typed, ...more] = args.texts('path');
  if (more.length > 1) throw createUsageError('extraWord', { word: args.text('path') });
  const path = subcommand.targetPath(typed);
  const expected = expectTypedVersion(more.length > 0 ? args.integer(-1, 'path') : readVersionArgument(subcommand));
  if (name === 'set' || name === 'zero')
    return { action: 'setData', path, data: await readValueArgument(subcommand), expected };
  return { action: name === 'check' ? name : 'delete', path, expected };
}

async function txn(call: CommandInvocation): Promise<void> {
  const operations: ChangeOperation[] = [];
  const texts = call.args.texts('command');
  for (const { commands, open } of texts.map((text) => tokenizeCommandsWithQuotingMode(text, call.state.quoting))) {
    if (open !== null) throw createUsageError('unclosed', { quote: open });
    for (const words of commands)
      if (words.length > 0) operations.push(await parseOperation(await call.shell.prepare(words, call.scope)));
  }
  if (operations.length === 0) throw createUsageError('notInTxn');
  const what = call.text('willTxn', { count: operations.length });
  const { paths } = await confirmAndApplyChange(call, { operations, label: { kind: 'transfer' } }, what);
  for (const [index, path] of paths.entries()) {
    call.state.seen.delete(path);
    if (operations[index]?.action === 'create') call.printResult(['Created ', toZnodeLinkSegment(path)], { path });
  }
}

async function check(call: CommandInvocation): Promise<void> {
  const path = call.path();
  const version = readVersionArgument(call);
  const { stat } = await call.client.exists(path, call.readOptions);
  if (stat === null || (version !== -1 && stat.version !== version))
    throw new KeeperError(stat === null ? ErrorCode.NoNode : ErrorCode.BadVersion, path);
}

export const multiTransactionConsoleCommands: ConsoleCommandGroup = {
  txn: { usage: 'command...', aliases: ['multi'], needs: 'write', run: txn },
  check: { usage: 'path version', run: check },
};
