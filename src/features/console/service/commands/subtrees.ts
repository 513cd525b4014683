/**
 * The console commands that delete, copy, move and compare subtrees, including those in other ensembles and in export
 * files.
 */

import { NO_BYTES } from '../../../../core/base/bytes.ts';
import { encodeUtf8 } from '../../../../core/base/text.ts';
import { isThere } from '../../../../core/client/presence.ts';
import { glob, readVisibleGlob } from '../../../../core/filter/text-pattern.ts';
import { OPEN_ACL } from '../../../../core/model/acl.ts';
import { CreateMode } from '../../../../core/model/create-mode.ts';
import { ErrorCode } from '../../../../core/model/error-code.ts';
import { KeeperError } from '../../../../core/model/errors.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { joinPath, nodeName, pathLineage, topOf } from '../../../../core/model/zpath.ts';
import { mapPooled } from '../../../../core/tasks/pool.ts';
import { anew } from '../../../../core/transfer/anew.ts';
import type { ItemAction, LiveSide, Side } from '../../../../core/transfer/api.ts';
import { relativePath } from '../../../../core/transfer/order.ts';
import { walkSubtree } from '../../../../app/service/nodes/delete-preview.ts';
import { isUndeletable } from '../../../../app/service/nodes/system-paths.ts';
import { misuse, refusal } from '../console-error.ts';
import { saveValue } from '../files.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import { READS_AT_ONCE_MAX } from '../walking.ts';
import { consent } from '../writing/consent.ts';
import { deleteMany, jobFor, liveSide, PLANNED_MAX, printSome, runJob, runReviewed } from '../writing/many-nodes.ts';
import { factsOf, remember, sayUndo } from '../writing/record.ts';
import { createOne, createOrSet } from './writing.ts';

/**
 * Returns the roots of the subtrees to delete. A `*` in a path is never a wildcard: Kafka and Dubbo have znodes named
 * `*`, and once such a znode is gone, a wildcard would match its siblings.
 */
async function chosenTops(call: Invocation): Promise<string[]> {
  const paths = call.args.texts('path').map((typed) => call.target(typed));
  for (const path of paths) {
    if (await isThere(call.client, path, call.reading)) continue;
    if (path.includes('*')) call.note('noWildcards');
    throw new KeeperError(ErrorCode.NoNode, path);
  }
  if (!call.args.has('--name')) return paths;
  const word = call.args.text('--name');
  const pattern = glob(readVisibleGlob(word), false, false);
  if (pattern === null) throw misuse('badGlob', { word });
  const lists = await mapPooled(paths, READS_AT_ONCE_MAX, call.signal, async (path) =>
    (await call.client.getChildren(path, call.reading)).children
      .filter((name) => pattern.find(name) !== null)
      .map((name) => joinPath(path, name)),
  );
  return lists.flat().sort();
}

async function deleteAll(call: Invocation): Promise<void> {
  const named = new Set(await chosenTops(call));
  if (named.size === 0) return call.note('nothingToDo');
  const tops = [...named].filter(
    (top) =>
      !pathLineage(top)
        .slice(0, -1)
        .some((above) => named.has(above)),
  );
  for (const top of tops) if (isUndeletable(call.client, top)) throw misuse('systemPath', { path: top });
  const path = topOf(tops);
  const walk = await walkSubtree(call, tops, PLANNED_MAX, call.signal, (done) => call.progress(done), {
    checkAcls: true,
  });
  const {
    planned,
    truncated,
    unreadable: [unread],
  } = walk;
  if (truncated) throw refusal('tooManyToDelete', { most: PLANNED_MAX });
  // Refuse to delete an unreadable znode, because undo could not restore it.
  if (unread !== undefined) throw new KeeperError(ErrorCode.NoAuth, unread);
  const bytes = planned.reduce((sum, { dataLength }) => sum + dataLength, 0);
  const ephemerals = planned.filter(({ ephemeral }) => ephemeral).length;
  const masked = planned.filter(({ aclMasked }) => aclMasked === true);
  if (masked[0] !== undefined) call.warn('deleteNotUndoable', { nodes: masked.length, path: masked[0].path });
  if (ephemerals > 0 && call.scope.flags.yes) call.warn('deleteEphemerals', { ephemerals });
  await consent(call, {
    weight: 'many',
    name: nodeName(path) || '/',
    what: call.text(ephemerals > 0 ? 'willDeleteEphemerals' : 'willDeleteMany', {
      nodes: planned.length,
      bytes,
      ephemerals,
    }),
    preview: () =>
      printSome(
        call,
        planned.map((node) => ({ path: node.path, action: 'remove' })),
      ),
  });
  const { operationId, check } = await deleteMany(
    call,
    { ...factsOf(call.session, 'delete', path), ...(tops.length > 1 ? { below: true } : {}) },
    planned,
  );
  remember(call, path, { operationId });
  sayUndo(call);
  check();
}

/**
 * A source or destination in zk_shell's notation: a znode path, `zk://hosts/path`, `json://export` or `file://value`.
 */
type End =
  | { readonly kind: 'live'; readonly session: ConsoleSession; readonly path: string }
  | { readonly kind: 'json' | 'file'; readonly file: string; readonly path: string };

/** Opens the `src` and `dst` locations, runs `work`, and closes any sessions that were opened for them. */
async function withEnds(call: Invocation, work: (from: End, to: End) => Promise<void>): Promise<void> {
  const opened: ConsoleSession[] = [];
  const open = async (name: 'src' | 'dst'): Promise<End> => {
    const text = call.args.text(name);
    // The `!` form of json:// ends with a znode path, so it is not parsed with the rules for local file names.
    const typed = /^(?:file:\/\/|json:\/\/(?![^/]*!))/.test(text) ? call.fileName(name) : text;
    const [, scheme, first = '', rest = ''] = /^(zk|json|file):\/\/([^/]*)([^]*)$/.exec(typed) ?? [];
    if (scheme === undefined) return { kind: 'live', session: call.session, path: call.target(typed) };
    // `json://!tmp!a.json/app` means the subtree /app in the file /tmp/a.json, whose slashes are written as `!`.
    if (scheme === 'json' && first.includes('!'))
      return { kind: scheme, file: first.replaceAll('!', '/'), path: call.path(rest || '/') };
    if (scheme === 'json' || scheme === 'file') return { kind: scheme, file: first + rest, path: '/' };
    const [, login, hosts = ''] = /^(?:(?:digest:(?=.*:.*@))?(.*)@)?(.*)$/.exec(first) ?? [];
    const session = await call.host.open(hosts, call.signal);
    opened.push(session);
    await call.state.awaitConnected(session, call.signal);
    if (login !== undefined) await session.client.addAuth('digest', encodeUtf8(login), call.reading);
    return { kind: 'live', session, path: call.target(rest || '/') };
  };
  try {
    await work(await open('src'), await open('dst'));
  } finally {
    await Promise.all(opened.map((session) => session.close()));
  }
}

function sideOf(call: Invocation, end: End): Side {
  if (end.kind === 'live') return liveSide(call, end.path, end.session);
  if (end.kind === 'file') throw misuse('oneValueInFile');
  return {
    kind: 'file',
    input: call.host.exports.input(call.host.machine.locate(end.file)),
    below: relativePath('/', end.path),
  };
}

async function copyValue(call: Invocation, from: End, to: End, overwrite: boolean): Promise<void> {
  const { machine, exports } = call.host;
  if (from.kind === 'live' && to.kind === 'file') {
    if (!overwrite && (await exports.exists(machine.locate(to.file)))) throw refusal('fileExists', { file: to.file });
    return saveValue(call, to.file, (await from.session.client.getData(from.path, call.reading)).data ?? NO_BYTES);
  }
  if (from.kind !== 'file' || to.kind !== 'live' || to.session !== call.session) throw misuse('oneValueInFile');
  const data = await machine.readFile(from.file, call.session.source.requestBytesMax);
  if (overwrite) return createOrSet(call, to.path, data);
  return createOne(call, { path: to.path, data, mode: CreateMode.PERSISTENT, acl: OPEN_ACL, defaultAcl: true }, true);
}

async function copy(call: Invocation, from: End, to: End): Promise<void> {
  const { args, host } = call;
  const mirrors = call.name === 'mirror';
  const recursive = mirrors || args.on('-r', '-R', 'recursive');
  const overwrite = mirrors || args.on('-f', 'overwrite');
  if (to.kind !== 'live' && call.scope.flags.dryRun) return call.note('dryRun');
  if (!recursive && (from.kind === 'file' || to.kind === 'file')) return copyValue(call, from, to, overwrite);
  const source = sideOf(call, from);
  const only = recursive ? null : [{ path: '', below: false }];
  if (to.kind === 'live') {
    return runReviewed(call, {
      work: {
        kind: 'write',
        from: source,
        to: liveSide(call, to.path, to.session),
        policy: overwrite ? 'overwrite' : 'skip',
        removeExtra: mirrors,
        only,
      },
      session: to.session,
      weight: recursive && !args.on('skip_prompt') ? 'many' : 'one',
      nodesMax: args.integer(0, 'max_items'),
    });
  }
  if (to.kind === 'file') throw misuse('oneValueInFile');
  if (source.kind !== 'live' || to.path !== '/') throw misuse('wholeExport');
  const file = host.machine.locate(to.file);
  if (!overwrite && (await host.exports.exists(file))) throw refusal('fileExists', { file });
  const output = anew(
    host.exports.output({
      file,
      overwrite,
      compression: file.endsWith('.gz') ? 'gzip' : file.endsWith('.zst') ? 'zstd' : 'none',
    }),
  );
  const { counts, check, warn } = await runJob(
    call,
    source.path,
    jobFor({ kind: 'export', from: source, to: output, only }),
  );
  warn();
  check();
  call.note('exported', { nodes: counts.create, file });
}

async function diff(call: Invocation, from: End, to: End): Promise<void> {
  const signs: Partial<Record<ItemAction, string>> = { remove: '--', create: '++', change: '+-' };
  const { counts, check } = await runJob(
    call,
    from.path,
    jobFor({ kind: 'compare', a: sideOf(call, from), b: sideOf(call, to) }),
    ({ path, action, differences }) => {
      const what =
        differences.some((each) => each !== 'data') && action === 'change' ? ` (${differences.join(', ')})` : '';
      if (signs[action] !== undefined)
        call.result(`${signs[action]} ${visible(path || '.')}${what}`, { path, action, differences });
    },
  );
  check();
  const nodes = counts.create + counts.change + counts.remove;
  if (nodes > 0) throw refusal('different', { nodes });
  if (call.output.canAsk) call.note('noDifference');
}

function move(call: Invocation): Promise<void> {
  const side = (name: string): LiveSide => liveSide(call, call.target(call.args.text(name)));
  return runReviewed(call, {
    work: { kind: 'move', from: side('src'), to: side('dst'), policy: call.args.on('-f') ? 'overwrite' : 'stop' },
  });
}

const onEnds =
  (work: typeof copy) =>
  (call: Invocation): Promise<void> =>
    withEnds(call, (from, to) => work(call, from, to));

export const subtreeCommands: CommandGroup = {
  deleteall: { usage: '[-b batch] [--name glob] path...', aliases: ['rmr'], needs: 'write', run: deleteAll },
  cp: {
    usage: '[-r] [-R] [-f] src dst',
    older: 'recursive overwrite asynchronous verbose max_items',
    run: onEnds(copy),
  },
  mirror: { usage: 'src dst', older: 'asynchronous verbose skip_prompt', run: onEnds(copy) },
  mv: { usage: '[-f] src dst', needs: 'write', run: move },
  diff: { usage: 'src dst', run: onEnds(diff) },
};
