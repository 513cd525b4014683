/** The `txn` command, which sends several writes as one `multi` request. */

import { CreateMode, isSequentialMode } from '#core/model/create-mode.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { HazardRefusal } from '#core/model/hazard-refusal.ts';
import { createUsageError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import { throwIfBackslashIsLost } from '../lost-backslashes.ts';
import { tokenizeCommandsWithQuotingMode } from '../quoting.ts';
import { chooseDefaultAcl, getParentOfNewZnode, readAncestor } from '../writing/default-acl.ts';
import { findEmptyInputHazards } from '../writing/empty-input.ts';
import { confirmAndApplyChange, expectTypedVersion } from '../writing/recorded-writes.ts';
import { parseCreateArguments, readValueArgument, readVersionArgument, type ParsedCreateArguments } from './writing.ts';
import type { NearestAncestor } from '#app/shared/service/znodes/ancestors.ts';
import type { ChangeOperation, VersionedOperation } from '#app/writes/service/change.ts';

type ParsedOperation = VersionedOperation | (ParsedCreateArguments & { readonly action: 'create' });

async function parseOperation(subcommand: CommandInvocation): Promise<ParsedOperation> {
  const { name, args } = subcommand;
  if (
    !['create', 'set', 'zero', 'delete', 'rm', 'check'].includes(name) ||
    args.isEnabled('-p', 'recursive', '--encode', '--strict', '--string') ||
    args.has('--format', '--field') ||
    (name === 'set' && args.has('--acl'))
  )
    throw createUsageError('notInTxn');
  if (name === 'create') {
    const { path, data, mode, acl } = await parseCreateArguments(subcommand);
    if (
      mode === CreateMode.CONTAINER ||
      mode === CreateMode.PERSISTENT_WITH_TTL ||
      mode === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL
    )
      throw createUsageError('notInTxn');
    return { action: 'create', path, data, mode, acl };
  }
  // Inside a `txn`, zk_shell's syntax is `rm PATH [VERSION]`. So a second path argument is parsed as the version.
  const [typed, ...more] = args.texts('path');
  if (more.length > 1) throw createUsageError('extraWord', { word: args.text('path') });
  const path = subcommand.targetPath(typed);
  const expected = expectTypedVersion(more.length > 0 ? args.integer(-1, 'path') : readVersionArgument(subcommand));
  if (name !== 'set' && name !== 'zero') return { action: name === 'check' ? name : 'delete', path, expected };

  const data = await readValueArgument(subcommand);
  await throwIfInputErasesData(subcommand, path);
  return { action: 'setData', path, data, expected };
}

async function throwIfInputErasesData(subcommand: CommandInvocation, path: string): Promise<void> {
  const hasData = async () => Boolean((await subcommand.client.exists(path, subcommand.readOptions)).stat?.dataLength);
  const hazards = await findEmptyInputHazards(subcommand, path, hasData);
  if (hazards.length > 0) throw new HazardRefusal(hazards);
}

/** Reads the parents of the creates that state no ACL, except those that the transaction has created by then. */
async function readExistingParents(call: CommandInvocation, operations: readonly ParsedOperation[]) {
  const created = new Set<string>();
  const parents = new Set<string>();
  for (const operation of operations) {
    if (operation.action !== 'create') continue;
    const parent = getParentOfNewZnode(operation.path);
    if (operation.acl === null && !created.has(parent)) parents.add(parent);
    if (!isSequentialMode(operation.mode)) created.add(operation.path);
  }

  const readEntry = async (parent: string) => [parent, await readAncestor(call, parent)] as const;
  return new Map(await call.client.scheduler.map([...parents], call.signal, readEntry));
}

/** Gives each create without an ACL the default for its parent, which an earlier operation may have created. */
async function addDefaultAcls(call: CommandInvocation, parsed: readonly ParsedOperation[]): Promise<ChangeOperation[]> {
  const parents = new Map<string, Pick<NearestAncestor, 'path' | 'acl'>>(await readExistingParents(call, parsed));
  return parsed.map((operation) => {
    if (operation.action !== 'create') return operation;
    const { path, mode } = operation;
    const parent = parents.get(getParentOfNewZnode(path)) ?? { path: getParentOfNewZnode(path), acl: null };
    const acl = operation.acl ?? chooseDefaultAcl(call, path, parent);
    if (!isSequentialMode(mode)) parents.set(path, { path, acl });
    return { ...operation, acl };
  });
}

async function txn(call: CommandInvocation): Promise<void> {
  const parsed: ParsedOperation[] = [];
  const texts = call.args.texts('command');
  for (const { commands, open } of texts.map((text) => tokenizeCommandsWithQuotingMode(text, call.state.quoting))) {
    if (open !== null) throw createUsageError('unclosed', { quote: open });
    for (const words of commands.filter(({ length }) => length > 0)) {
      throwIfBackslashIsLost(call.state, words);
      parsed.push(await parseOperation(await call.shell.prepare(words, call.scope)));
    }
  }
  if (parsed.length === 0) throw createUsageError('notInTxn');

  const operations = await addDefaultAcls(call, parsed);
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
  txn: { usage: '[--no-check-syntax] command...', aliases: ['multi'], needs: 'write', run: txn },
  check: { usage: 'path version', run: check },
};
