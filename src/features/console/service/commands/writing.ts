/** The console commands that create, change or delete a single znode. */

import { NO_BYTES } from '../../../../core/base/bytes.ts';
import { decodeTextFile } from '../../../../core/base/text-file.ts';
import { encodeUtf8 } from '../../../../core/base/text.ts';
import { isThere } from '../../../../core/client/presence.ts';
import { widensAccess } from '../../../../core/model/acl-comparison.ts';
import { OPEN_ACL, equalAcls, formatAcl, type Acl, type Id } from '../../../../core/model/acl.ts';
import { UnsupportedError } from '../../../../core/model/capabilities.ts';
import { CreateMode, isSequential } from '../../../../core/model/create-mode.ts';
import { ZooError, isAnswer } from '../../../../core/model/errors.ts';
import { findParentAclRisks, inheritAcl, letsEveryoneDelete } from '../../../../core/model/inherited-acl.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { parentPath } from '../../../../core/model/zpath.ts';
import { dataPrint } from '../../../../core/transfer/prints.ts';
import { haveLineEndingsChanged, removeAddedLineEnding } from '../../../../core/values/editable-text.ts';
import { recordCreates, type CreatedZnode, type CreateRecorder } from '../../../../app/service/history/record-creates.ts';
import { readNearestAncestor, type NearestAncestor } from '../../../../app/service/nodes/ancestors.ts';
import { createWithParents, type ChosenAcls } from '../../../../app/service/nodes/create-with-parents.ts';
import { misuse, refusal } from '../console-error.ts';
import { pathPart, statFields } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import type { CreatedNode, ShellState } from '../shell-state.ts';
import { editableValue } from '../stored-values.ts';
import { consent, refuseReadOnly } from '../writing/consent.ts';
import { deleteOne, setValue } from '../writing/one-node.ts';
import { createdNode, remember } from '../writing/record.ts';
import { typedAcl } from './acls.ts';

/**
 * Returns the bytes of the `data` argument, or of the file that it names as `@file`. With `-b`, they are decoded from
 * base64. Returns null if the argument is missing.
 */
export async function typedValue(call: Invocation): Promise<Uint8Array | null> {
  const word = call.args.word('data');
  if (word === undefined) return null;
  const isFile = word.plain && /^@./.test(word.text);
  // With `-b` or `--encode`, the input may be much longer than the bytes that are sent.
  const bytesMax = call.session.source.requestBytesMax * (call.args.on('-b', '--encode') ? 16 : 1);
  const data = isFile
    ? await call.host.machine.readFile(call.fileName('data').slice(1), bytesMax)
    : encodeUtf8(word.text);
  if (isFile && data.length === 0) call.note('emptyFile', { file: call.fileName('data') });
  if (isFile && data[0] === 0xff && data[1] === 0xfe && call.host.machine.platform === 'win32' && !call.args.on('-b'))
    call.warn('utf16File', { file: call.fileName('data') });
  if (!call.args.on('-b')) return data;
  const decoded = call.host.tools.base64.decode(decodeTextFile(data).text.replace(/\s+/g, ''));
  if (decoded === null) throw misuse('notBase64');
  return decoded;
}

export const typedVersion = (call: Invocation): number | undefined => call.args.integer(-1, '-v', 'version');

export interface NewNode {
  readonly path: string;
  readonly data: Uint8Array | null;
  readonly mode: CreateMode;
  readonly acl: readonly Acl[];
  /** The user gave no ACL, so `acl` is zkCli's open default. */
  readonly defaultAcl?: true;
  readonly ttlMs?: bigint;
}

/** Parses the arguments of `create`. */
export async function typedNode(call: Invocation): Promise<NewNode> {
  const { args } = call;
  // At the position of zkCli's ACL argument, zk_shell has a boolean that makes the znode ephemeral.
  const [, truth] = /^(?:ephemeral=)?(true|false)$/i.exec(args.text('acl')) ?? [];
  const ephemeral = args.on('-e') || truth?.toLowerCase() === 'true';
  const sequential = args.on('-s', 'sequence');
  const container = args.on('-c');
  const ttl = args.integer(1, '-t');
  if ((container && (ephemeral || sequential)) || (ttl !== undefined && (ephemeral || container)))
    throw misuse('badKind');
  const [plain, numbered] =
    ttl !== undefined
      ? [CreateMode.PERSISTENT_WITH_TTL, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL]
      : ephemeral
        ? [CreateMode.EPHEMERAL, CreateMode.EPHEMERAL_SEQUENTIAL]
        : [CreateMode.PERSISTENT, CreateMode.PERSISTENT_SEQUENTIAL];
  const acl = args.word('--acl') ?? (truth === undefined ? args.word('acl') : undefined);
  return {
    // The server appends the sequence number, so the name that the user typed may be empty.
    path: sequential ? call.target(`${args.text('path')}_`).slice(0, -1) : call.target(),
    data: await typedValue(call),
    mode: container ? CreateMode.CONTAINER : sequential ? numbered : plain,
    ...(acl === undefined ? { acl: OPEN_ACL, defaultAcl: true } : { acl: await typedAcl(call, acl.text) }),
    ...(ttl === undefined ? {} : { ttlMs: BigInt(ttl) }),
  };
}

/** The identities that the console's session certainly has, including those added with `addauth`. */
const identitiesOf = (call: Invocation): Id[] => [...call.session.source.identities, ...call.state.identities];

/** A sequential path may end with a slash, because the server appends the name. */
const parentOf = (path: string): string => parentPath(`${path}0`) ?? '/';

/** ZooKeeper does not inherit ACLs, so zkCli's open default exposes a znode even if its parent is protected. */
function warnIfMoreOpen(call: Invocation, { path, defaultAcl }: NewNode, ancestor: NearestAncestor): void {
  if (defaultAcl !== true || (ancestor.acl !== null && !widensAccess(ancestor.acl, OPEN_ACL))) return;
  call.warn('openUnderProtected', { path, parent: visible(ancestor.path) });
}

/**
 * Warns if a znode gets the open default ACL below a protected parent. Commands that use `createSingleNode` get this
 * warning already.
 */
export async function warnIfOpenByDefault(call: Invocation, node: NewNode): Promise<void> {
  if (node.defaultAcl === true) warnIfMoreOpen(call, node, await readAncestor(call, node.path));
}

async function readAncestor(call: Invocation, path: string): Promise<NearestAncestor> {
  try {
    return await readNearestAncestor(call.client, parentOf(path), call.signal);
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
    // The chroot is missing. The server accepts only `create /`, which creates it.
    return { path: '/', acl: OPEN_ACL, stat: null, missing: [] };
  }
}

/**
 * Chooses the ACL of missing parents. Asks the user for confirmation if the ACL cannot be inherited or would make
 * deletion impossible.
 */
async function chooseAcls(call: Invocation, { path, acl }: NewNode, ancestor: NearestAncestor): Promise<ChosenAcls> {
  if (ancestor.missing.length === 0) return { acl, parentAcl: acl };
  const identities = identitiesOf(call);
  const inherited = inheritAcl(ancestor.acl, identities);
  const parentAcl = inherited.kind === 'known' ? inherited.acl : inherited.fallback;
  const parent = visible(ancestor.path);
  if (parentAcl === null) throw refusal('parentAclUnknown', { path, parent });
  const shown = visible(parentAcl.map(formatAcl).join(','));
  const { droppedUsers, lacksAdmin, lacksDelete } = findParentAclRisks(ancestor.acl, parentAcl, identities);
  if (droppedUsers.length > 0) call.warn('parentsDropUsers', { parent, users: visible(droppedUsers.join(', ')) });
  if (lacksAdmin) call.warn('parentsLackAdmin');
  if (lacksDelete) call.warn('parentsLackDelete', { path });
  if (inherited.kind !== 'known') {
    await consent(call, { weight: 'many', what: call.text('willCreateParents', { path, parent, acl: shown }) });
  } else if (lacksAdmin && lacksDelete) {
    await consent(call, { weight: 'risky', what: call.text('willCreate', { path }) });
  }
  if (!equalAcls(parentAcl, OPEN_ACL)) call.note('parentsAcl', { acl: shown });
  if (letsEveryoneDelete(parentAcl) && !letsEveryoneDelete(acl)) call.warn('parentsStayOpen', { path });
  return { acl, parentAcl };
}

/** Recording a create takes several disk syncs, which would dominate a script that creates thousands of znodes. */
export const MAX_RECORDED_SCRIPT_CREATES = 100;
const scriptCreateCounts = new WeakMap<ShellState, number>();

/** Counts a create, and warns before the first one that History does not record. */
function shouldRecordInHistory(call: Invocation): boolean {
  if (call.output.canAsk) return true;
  const earlier = scriptCreateCounts.get(call.state) ?? 0;
  scriptCreateCounts.set(call.state, earlier + 1);
  if (earlier === MAX_RECORDED_SCRIPT_CREATES) call.warn('createsNotRecorded', { count: earlier });
  return earlier < MAX_RECORDED_SCRIPT_CREATES;
}

/** Runs `create` with a recorder, so that `undo` can delete the recorded znodes even if `create` fails halfway. */
async function runUndoably<T>(
  call: Invocation,
  path: string,
  create: (recorder: Pick<CreateRecorder, 'add' | 'addUnnamed'>) => Promise<T>,
): Promise<T> {
  const { name: ensemble, profileId } = call.session;
  const created: CreatedNode[] = [];
  const history: { recorder?: CreateRecorder; lastPath?: string } = {};
  const recorder = {
    add(znode: CreatedZnode): void {
      history.recorder?.add(znode);
      history.lastPath = znode.path;
      call.state.seen.delete(znode.path);
      if (znode.stat === null) return;
      created.push({ ...createdNode(znode.path, znode.stat.czxid), print: dataPrint(call.host.tools, znode.data) });
    },
    addUnnamed(prefix: string): void {
      history.recorder?.addUnnamed(prefix);
      history.lastPath = prefix;
    },
  };
  try {
    if (!shouldRecordInHistory(call)) return await create(recorder);
    return await recordCreates(call.host, { ensemble, profileId, path }, (opened) => {
      history.recorder = opened;
      return create(recorder);
    }).catch((error: unknown) => {
      // A create destroys nothing, so it also works if History is not writable.
      if (history.recorder !== undefined || !(error instanceof ZooError)) throw error;
      return create(recorder);
    });
  } finally {
    const write = history.recorder === undefined ? { created } : { operationId: history.recorder.operationId };
    if (history.lastPath !== undefined) remember(call, history.lastPath, write);
  }
}

/**
 * Creates one znode and prints its path.
 *
 * @param parents Whether to create missing parents, with the ACL that `inheritAcl` returns.
 */
export async function createOne(call: Invocation, node: NewNode, parents: boolean): Promise<void> {
  const { path, data, mode, ttlMs } = node;
  refuseReadOnly(call.session);
  const found = await readAncestor(call, path);
  const lacksParent = !parents && found.missing.length > 0;
  const ancestor = lacksParent ? { ...found, stat: null, missing: [] } : found;
  if (!lacksParent) warnIfMoreOpen(call, node, ancestor);
  const acls = await chooseAcls(call, node, ancestor);
  await consent(call, { weight: 'harmless', what: call.text('willCreate', { path }) });
  const session = { client: call.client, clock: call.host.clock, identities: identitiesOf(call), signal: call.signal };
  const context = { ...session, chooseAcls: (nearer: NearestAncestor) => chooseAcls(call, node, nearer) };
  const znode = { path, data, mode, ...(ttlMs === undefined ? {} : { ttlMs }) };
  try {
    const created = await runUndoably(call, path, (recorder) =>
      createWithParents({ ...context, recorder }, znode, ancestor, acls),
    );
    if (created.recovered) call.note('createRecovered', { path: created.path });
    call.result(['Created ', pathPart(created.path)], { path: created.path, stat: statFields(created.stat) });
  } catch (error) {
    if (isSequential(mode) && error instanceof ZooError && !error.retrySafe) {
      call.warn('sequentialUnknown', { path: parentOf(path) });
    }
    if (isAnswer(error, 'NoAuth')) call.note('parentDecides');
    if (isAnswer(error, 'NoNode')) throw refusal('noParent', { path });
    if (error instanceof UnsupportedError) throw error;
    throw isAnswer(error, 'Unimplemented') && ttlMs !== undefined ? refusal('noTtl') : error;
  }
}

/** Sets the value of a znode, or creates the znode and its parents if it does not exist. */
export async function createOrSet(call: Invocation, path: string, data: Uint8Array | null): Promise<void> {
  if (await isThere(call.client, path, call.reading)) return setValue(call, path, data, typedVersion(call));
  return createOne(call, { path, data, mode: CreateMode.PERSISTENT, acl: OPEN_ACL, defaultAcl: true }, true);
}

/** Encodes new text with the same layers (compression, base64, character encoding) as the stored value. */
async function encodeLikeStored(call: Invocation, path: string, input: Uint8Array): Promise<Uint8Array> {
  const { decodeInput, encode } = editableValue((await call.client.getData(path, call.reading)).data, path);
  const decoded = decodeInput(input);
  if (decoded === null) throw refusal('unknownEncoding', { path });
  if (decoded.assumedEncoding !== null) call.note('assumedEncoding', { encoding: decoded.assumedEncoding });
  return encode(decoded.text);
}

async function set(call: Invocation): Promise<void> {
  const path = call.target();
  const version = typedVersion(call);
  let data = await typedValue(call);
  if (call.args.on('--encode')) data = await encodeLikeStored(call, path, data ?? NO_BYTES);
  return call.args.on('-p') ? createOrSet(call, path, data) : setValue(call, path, data, version);
}

function fill(call: Invocation): Promise<void> {
  const text = call.args.text('char');
  const count = call.args.integer(0, 'count') ?? 0;
  const most = call.session.source.requestBytesMax;
  if (text.length * count > most) throw misuse('valueTooLarge', { most });
  return setValue(call, call.target(), encodeUtf8(text.repeat(count)), undefined);
}

async function edit(call: Invocation): Promise<void> {
  const path = call.target();
  const { data, stat } = await call.client.getData(path, call.reading);
  if (call.host.edit === undefined) {
    call.print('note', [pathPart(path)]);
    throw misuse('noEditor');
  }
  const { text, layers, encode } = editableValue(data, path);
  call.state.seen.set(path, stat);
  if (layers !== '') call.note('editingLayers', { layers });
  await call.host.edit(text, async (saved) => {
    const edited = removeAddedLineEnding(text, saved);
    if (edited === text) return call.note('nothingToDo');
    if (haveLineEndingsChanged(text, edited)) call.note('lineEndingsChanged', { path });
    await setValue(call, path, encode(edited), undefined);
  });
}

export const writingCommands: CommandGroup = {
  create: {
    usage: '[-s] [-e] [-c] [-t ttl] [-p] [-b] [--acl acl] path [data] [acl]',
    older: 'sequence recursive async',
    needs: 'write',
    run: async (call) => createOne(call, await typedNode(call), call.args.on('-p', 'recursive')),
  },
  set: { usage: '[-s] [-v version] [-b] [-p] [--encode] path data', older: 'version', needs: 'write', run: set },
  zero: {
    usage: '[-v version] path',
    older: 'version',
    needs: 'write',
    run: (call) => setValue(call, call.target(), null, typedVersion(call)),
  },
  fill: { usage: 'path char count', needs: 'write', run: fill },
  edit: { usage: 'path', needs: 'write', run: edit },
  delete: {
    usage: '[-v version] path',
    older: 'version',
    needs: 'write',
    run: (call) => deleteOne(call, call.target(), typedVersion(call)),
  },
  rm: {
    usage: 'path...',
    needs: 'write',
    async run(call) {
      for (const path of call.args.texts('path').map((typed) => call.target(typed)))
        await deleteOne(call, path, undefined);
    },
  },
};
