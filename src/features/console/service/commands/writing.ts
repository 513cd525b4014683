/** The console commands that create, change or delete a single znode. */

import { parseCanonicalBase64 } from '#core/base/base64.ts';
import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { decodeUtf8Strict, encodeUtf8 } from '#core/base/utf8.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import { fileMessages } from '#core/messages/files.ts';
import { OPEN_ACL, equalAcls, formatAcl, type Acl } from '#core/model/acl.ts';
import { UnsupportedError } from '#core/model/capabilities.ts';
import { CreateMode, isSequentialMode } from '#core/model/create-mode.ts';
import { UsageError, ZooError, isKeeperError } from '#core/model/errors.ts';
import { findAclRisksForMissingParents, inheritAcl, letsEveryoneDelete } from '#core/model/inherited-acl.ts';
import { getPublicPerms, getPublicPermsLimit } from '#core/model/public-access.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { haveLineEndingsChanged, removeEditorAddedLineEnding } from '#core/values/editable-text.ts';
import { decodeTextFile, readByteOrderMark } from '#core/values/text-file.ts';
import type { NearestAncestor } from '#app/shared/service/znodes/ancestors.ts';
import type { NodeAndParentAcls } from '#app/shared/service/znodes/create-with-parents.ts';
import { ConsoleError, createUsageError, createCommandError } from '../console-error.ts';
import { encodeWithNamedFormat } from '../custom-formats.ts';
import { toZnodeLinkSegment, toStatJson } from '../formats.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import type { ConsoleShellState } from '../shell-state.ts';
import { openValueForEditing, unquoteJavaString } from '../stored-values.ts';
import { confirmWrite, throwIfSessionReadOnly } from '../writing/confirm-write.ts';
import {
  chooseDefaultAcl,
  getParentOfNewZnode,
  readAncestor,
  throwIfRefusedZnodeExists,
  UNSEEN_PARENT,
} from '../writing/default-acl.ts';
import { setsFromPipe } from '../writing/empty-input.ts';
import { reviewNewValue, type DecodedWrite } from '../writing/review-value.ts';
import { deleteSingleNode, setNodeValue } from '../writing/single-node.ts';
import { printWarnings } from '../writing/subtree-jobs.ts';
import { getUndoIdField, toConsoleWriteSession, pushUndoEntry } from '../writing/undo-stack.ts';
import { parseAclArgument, parseAclFlag } from './acls.ts';
import { BASIC_COMMAND_USAGES } from './basic-usages.ts';
import { setField } from './fields.ts';
import { getConsoleIdentities } from '../writing/recorded-writes.ts';
import type { ChangeRecord } from '#app/writes/service/change-run.ts';

/** How much larger than its value a file may be, if a flag converts it. */
const MAX_CONVERSION_RATIO = 16;

/** Whether the `data` argument is `@file` or `@-`. */
function isValueFromFile(call: CommandInvocation): boolean {
  const word = call.args.word('data');
  return word?.plain === true && /^@./.test(word.text);
}

/**
 * Returns the bytes of the `data` argument, or of the file that it names as `@file`. With `-b`, they are decoded from
 * base64. Returns null if the argument is missing.
 */
export async function readValueArgument(call: CommandInvocation): Promise<Uint8Array | null> {
  const word = call.args.word('data');
  if (word === undefined) return null;

  const isFile = isValueFromFile(call);
  // Allow a larger input file with `-b` (base64), `--encode` or `--format`, because the converted value may be
  // much smaller than the file.
  const isConverted = call.args.isEnabled('-b', '--encode') || call.args.has('--format');
  const maxInputBytes = call.session.source.juteMaxBuffer * (isConverted ? MAX_CONVERSION_RATIO : 1);
  const data = isFile
    ? await call.host.machine.readFile(call.fileName('data').slice(1), maxInputBytes)
    : encodeUtf8(word.text);

  if (isFile && data.length === 0 && !setsFromPipe(call)) call.note('emptyFile', { file: call.fileName('data') });
  const hasUtf16Mark = readByteOrderMark(data) === 'utf-16le';
  if (isFile && hasUtf16Mark && call.host.machine.platform === 'win32' && !call.args.isEnabled('-b'))
    call.warn('utf16File', { file: call.fileName('data') });

  if (!call.args.isEnabled('-b')) return data;
  const base64 = isFile ? decodeTextFile(data, call.fileName('data')) : word.text;
  const decoded = parseCanonicalBase64(base64.replace(/\s+/g, ''));
  if (decoded === null) throw createUsageError('notBase64');
  return decoded;
}

/** Base64 specifies the exact bytes, including a final line break, so the file that holds it does not count. */
const isValueFromTextFile = (call: CommandInvocation): boolean => isValueFromFile(call) && !call.args.isEnabled('-b');

/** Converts the result of `readValueArgument` for an option that needs text. */
function decodeValueArgument(call: CommandInvocation, data: Uint8Array | null): string {
  if (data === null) return '';
  if (isValueFromTextFile(call)) return decodeTextFile(data, call.fileName('data'));

  const text = decodeUtf8Strict(data);
  if (text === null) throw new UsageError('FileFailed', prefixMessage('-b', fileMessages.notUtf8()));
  return text;
}

export const readVersionArgument = (call: CommandInvocation): number | undefined =>
  call.args.integer(-1, '-v', 'version');

export interface ParsedCreateArguments {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly mode: CreateMode;
  /** Null if the user gave no ACL. */
  readonly acl: readonly Acl[] | null;
  /** Whether missing parents get that ACL too, if the one that they would inherit is hidden. */
  readonly sharesAcl?: boolean;
  readonly ttlMs?: bigint;
}

export async function parseCreateArguments(call: CommandInvocation): Promise<ParsedCreateArguments> {
  const { args } = call;
  // The third argument is an ACL in zkCli. In zk_shell it is a boolean that makes the znode ephemeral.
  const [, ephemeralText] = /^(?:ephemeral=)?(true|false)$/i.exec(args.text('acl')) ?? [];
  const ephemeral = args.isEnabled('-e') || ephemeralText?.toLowerCase() === 'true';
  const sequential = args.isEnabled('-s', 'sequence');
  const container = args.isEnabled('-c');
  const ttl = args.duration('-t');
  if ((container && (ephemeral || sequential)) || (ttl !== undefined && (ephemeral || container)))
    throw createUsageError('badKind');
  const [plainMode, sequentialMode] =
    ttl !== undefined
      ? [CreateMode.PERSISTENT_WITH_TTL, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL]
      : ephemeral
        ? [CreateMode.EPHEMERAL, CreateMode.EPHEMERAL_SEQUENTIAL]
        : [CreateMode.PERSISTENT, CreateMode.PERSISTENT_SEQUENTIAL];
  const acl = args.word('--acl') ?? (ephemeralText === undefined ? args.word('acl') : undefined);
  return {
    // The typed name of a sequential znode may be empty, because the server appends a number. A temporary `_` keeps
    // such a path valid while it is resolved.
    path: sequential ? call.targetPath(`${args.text('path')}_`).slice(0, -1) : call.targetPath(),
    data: await readValueArgument(call),
    mode: container ? CreateMode.CONTAINER : sequential ? sequentialMode : plainMode,
    acl: acl === undefined ? null : await parseAclArgument(call, acl.text),
    ...(ttl === undefined ? {} : { ttlMs: BigInt(ttl) }),
  };
}

/**
 * Chooses the ACLs of the znode and of the missing parents that `create` must add. The user must confirm if the parents
 * cannot inherit the nearest ancestor's ACL, or if that ACL would make deletion impossible.
 */
async function chooseAcls(
  call: CommandInvocation,
  { path, acl: statedAcl, sharesAcl }: ParsedCreateArguments,
  ancestor: NearestAncestor,
): Promise<NodeAndParentAcls> {
  const acl = statedAcl ?? chooseDefaultAcl(call, path, ancestor);
  const opensAncestor = (getPublicPerms(acl) & ~getPublicPermsLimit(ancestor.acl)) !== 0;
  if (sharesAcl === true && opensAncestor) printWarnings(call, [{ kind: 'opensParent', count: 1, paths: [path] }]);
  if (ancestor.missing.length === 0) return { acl, parentAcl: acl };

  const identities = getConsoleIdentities(call).own;
  const inherited = inheritAcl(ancestor.acl, identities);
  if (inherited.kind !== 'known' && sharesAcl === true) return { acl, parentAcl: acl };

  const parentAcl = inherited.kind === 'known' ? inherited.acl : inherited.fallback;
  const parent = escapeForDisplay(ancestor.path);
  if (parentAcl === null) throw createCommandError('parentAclUnknown', { path, parent });

  const aclText = escapeForDisplay(parentAcl.map(formatAcl).join(','));
  const { droppedUsers, lacksAdmin, lacksDelete } = findAclRisksForMissingParents(ancestor.acl, parentAcl, identities);
  if (droppedUsers.length > 0)
    call.warn('parentsDropUsers', { parent, users: escapeForDisplay(droppedUsers.join(', ')) });
  if (lacksAdmin) call.warn('parentsLackAdmin');
  if (lacksDelete) call.warn('parentsLackDelete', { path });

  if (inherited.kind !== 'known') {
    await confirmWrite(call, {
      riskLevel: 'many',
      what: call.text('willCreateParents', { path, parent, acl: aclText }),
    });
  } else if (lacksAdmin && lacksDelete) {
    await confirmWrite(call, { riskLevel: 'risky', what: call.text('willCreate', { path }) });
  }
  if (!equalAcls(parentAcl, OPEN_ACL)) call.note('parentsAcl', { acl: aclText });
  if (letsEveryoneDelete(parentAcl) && !letsEveryoneDelete(acl)) call.warn('parentsStayOpen', { path });
  return { acl, parentAcl };
}

/**
 * The maximum number of `create` commands per script that History records. Recording takes several disk syncs, which
 * would slow down a script that creates thousands of znodes.
 */
export const MAX_UNDOABLE_CREATES_PER_SCRIPT = 100;
const scriptCreateCounts = new WeakMap<ConsoleShellState, number>();

/**
 * Counts a `create` command and returns whether History should record it. Prints a warning when a script first exceeds
 * the limit.
 */
function shouldRecordInHistory(call: CommandInvocation): boolean {
  if (call.output.canAsk) return true;
  const earlier = scriptCreateCounts.get(call.state) ?? 0;
  scriptCreateCounts.set(call.state, earlier + 1);
  if (earlier === MAX_UNDOABLE_CREATES_PER_SCRIPT) call.warn('createsNotRecorded', { count: earlier });
  return earlier < MAX_UNDOABLE_CREATES_PER_SCRIPT;
}

/** Lets `undo` delete the created znodes, also those that History has not recorded. */
function rememberCreates(call: CommandInvocation, { operationId, created }: ChangeRecord): void {
  for (const { path } of created) call.state.seen.delete(path);
  const confirmed = created
    .filter(({ stat }) => stat.czxid !== 0n)
    .map(({ path, stat }) => ({ path, version: 0, czxid: stat.czxid, ephemeral: false, dataLength: 0 }));
  pushUndoEntry(call, created.at(-1)?.path ?? '', operationId === null ? { created: confirmed } : { operationId });
}

/**
 * Creates one znode and prints its path.
 *
 * @param parents Whether to create missing parents, with the ACL that `inheritAcl` returns.
 */
export async function createSingleNode(
  call: CommandInvocation,
  node: ParsedCreateArguments,
  parents: boolean,
  decoded?: DecodedWrite,
): Promise<void> {
  const { path, data, mode, ttlMs } = node;
  throwIfSessionReadOnly(call.session);

  const found = await readAncestor(call, getParentOfNewZnode(path));
  const lacksParent = !parents && found.missing.length > 0;
  // In a dry run, an earlier line of the script may have been meant to create the parent.
  if (lacksParent && !call.scope.flags.dryRun) throw createCommandError('noParent', { path });
  const ancestor = lacksParent ? UNSEEN_PARENT : found;
  const acls = await chooseAcls(call, node, ancestor).catch(async (error: unknown) => {
    if (!isSequentialMode(mode)) await throwIfRefusedZnodeExists(call, path, error);
    throw error;
  });

  const { hasWarned } = await reviewNewValue(call, node, null, decoded);
  const riskLevel = hasWarned ? 'risky' : 'harmless';
  await confirmWrite(call, { riskLevel, what: call.text('willCreate', { path }) });

  const znode = { path, data, mode, ...(ttlMs === undefined ? {} : { ttlMs }) };
  try {
    const created = await call.host.writer.create(
      toConsoleWriteSession(call.session),
      { znode, ancestor, acls, chooseAcls: (nearer) => chooseAcls(call, node, nearer) },
      {
        signal: call.signal,
        identities: getConsoleIdentities(call),
        recording: shouldRecordInHistory(call) ? 'optional' : 'off',
        onWritten: (record) => rememberCreates(call, record),
      },
    );
    if (created.recovered) call.note('createRecovered', { path: created.path });
    call.printResult(['Created ', toZnodeLinkSegment(created.path)], {
      path: created.path,
      stat: toStatJson(created.stat),
      ...(call.state.isSingleCommand && (await getUndoIdField(call))),
    });
  } catch (error) {
    if (isSequentialMode(mode) && error instanceof ZooError && !error.retrySafe) {
      call.warn('sequentialUnknown', { path: getParentOfNewZnode(path) });
    }
    if (isKeeperError(error, 'NoAuth')) call.note('parentDecides');
    if (isKeeperError(error, 'NoNode'))
      throw found === UNSEEN_PARENT
        ? new ConsoleError('failed', 'noChroot', { path, chroot: call.client.chroot }, 'noParent')
        : createCommandError('noParent', { path });
    if (error instanceof UnsupportedError) throw error;
    throw isKeeperError(error, 'Unimplemented') && ttlMs !== undefined ? createCommandError('noTtl') : error;
  }
}

/** Sets the value of a znode, or creates the znode and its parents if it does not exist. */
export async function setValueOrCreateZnode(
  call: CommandInvocation,
  path: string,
  data: Uint8Array | null,
  decoded?: DecodedWrite,
): Promise<void> {
  const node = await describeNewZnode(call, path, data);
  if (await znodeExists(call.client, path, call.readOptions))
    return setNodeValue(call, path, data, readVersionArgument(call), 'one', decoded);
  return createSingleNode(call, node, true, decoded);
}

/** Describes the znode that `set -p` or `cp` creates. */
export async function describeNewZnode(
  call: CommandInvocation,
  path: string,
  data: Uint8Array | null,
): Promise<ParsedCreateArguments> {
  const acl = (await parseAclFlag(call)) ?? null;
  return { path, data, mode: CreateMode.PERSISTENT, acl, sharesAcl: acl !== null };
}

/** Encodes new text with the same layers (compression, base64, character encoding) as the stored value. */
async function encodeLikeStored(call: CommandInvocation, path: string, text: string): Promise<Uint8Array> {
  const { data } = await call.client.getData(path, call.readOptions);
  const { encode } = openValueForEditing(data, path);
  const unquoted = unquoteJavaString(data, text);
  if (unquoted !== null) call.note('javaStringUnquoted');
  return encode(unquoted ?? text);
}

async function set(call: CommandInvocation): Promise<void> {
  const path = call.targetPath();
  const version = readVersionArgument(call);
  let data = await readValueArgument(call);
  if (call.args.isEnabled('--strict') && !call.args.has('--format')) throw createUsageError('strictNeedsFormat');
  if (call.args.isEnabled('--string') && !call.args.has('--field')) throw createUsageError('stringNeedsField');
  if (call.args.has('--acl') && !call.args.isEnabled('-p')) throw createUsageError('aclNeedsParents');
  if (call.args.has('--field'))
    return setField(call, path, decodeValueArgument(call, data), version, isValueFromTextFile(call));

  let decoded: DecodedWrite | undefined;
  if (call.args.has('--format')) ({ data, decoded } = await encodeWithNamedFormat(call, path, data ?? EMPTY_BYTES));
  else if (call.args.isEnabled('--encode')) data = await encodeLikeStored(call, path, decodeValueArgument(call, data));
  if (call.args.isEnabled('-p')) return setValueOrCreateZnode(call, path, data, decoded);
  return setNodeValue(call, path, data, version, 'one', decoded);
}

function fill(call: CommandInvocation): Promise<void> {
  const text = call.args.text('char');
  const count = call.args.integer(0, 'count') ?? 0;
  const maxBytes = call.session.source.juteMaxBuffer;
  if (text.length * count > maxBytes) throw createUsageError('valueTooLarge', { most: maxBytes });
  return setNodeValue(call, call.targetPath(), encodeUtf8(text.repeat(count)), undefined);
}

async function edit(call: CommandInvocation): Promise<void> {
  const path = call.targetPath();
  const { data, stat } = await call.client.getData(path, call.readOptions);
  if (call.host.edit === undefined) {
    call.print('note', [toZnodeLinkSegment(path)]);
    throw createUsageError('noEditor');
  }
  const { text, layers, encode } = openValueForEditing(data, path);
  call.state.seen.set(path, stat);
  if (layers !== '') call.note('editingLayers', { layers });
  await call.host.edit(text, async (saved) => {
    const edited = removeEditorAddedLineEnding(text, saved);
    if (edited === text) return call.note('nothingToDo');
    if (haveLineEndingsChanged(text, edited)) call.note('lineEndingsChanged', { path });
    await setNodeValue(call, path, encode(edited), undefined);
  });
}

export const znodeWriteCommands: ConsoleCommandGroup = {
  create: {
    usage: BASIC_COMMAND_USAGES.create,
    older: 'sequence recursive async',
    needs: 'write',
    run: async (call) =>
      createSingleNode(call, await parseCreateArguments(call), call.args.isEnabled('-p', 'recursive')),
  },
  set: { usage: BASIC_COMMAND_USAGES.set, older: 'version', needs: 'write', run: set },
  zero: {
    usage: '[-v version] path',
    older: 'version',
    needs: 'write',
    run: (call) => setNodeValue(call, call.targetPath(), null, readVersionArgument(call)),
  },
  fill: { usage: 'path char count', needs: 'write', run: fill },
  edit: { usage: 'path', needs: 'write', run: edit },
  delete: {
    usage: '[-v version] path',
    older: 'version',
    needs: 'write',
    run: (call) => deleteSingleNode(call, call.targetPath(), readVersionArgument(call)),
  },
  rm: {
    usage: 'path...',
    needs: 'write',
    async run(call) {
      for (const path of call.args.texts('path').map((typed) => call.targetPath(typed)))
        await deleteSingleNode(call, path, undefined);
    },
  },
};
