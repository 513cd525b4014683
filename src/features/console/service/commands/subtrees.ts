/**
 * The console commands that delete, copy, move and compare subtrees, including those in other ensembles and in export
 * files.
 */

import { addCustomFormatGuard } from '#app/values/service/format-guard.ts';
import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import { createGlobPattern, decodeUnicodeEscapesInGlob } from '#core/filter/text-pattern.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import {
  joinPath,
  getZnodeName,
  listPathsFromRoot,
  findTopmostPaths,
  findCommonAncestor,
} from '#core/model/znode-path.ts';
import { wrapOutputToIgnorePartialExport } from '#core/transfer/restart-export.ts';
import type { TransferZnodeAction, LiveSubtreeRef, SubtreeRef } from '#core/transfer/api.ts';
import { inferExportCompression } from '#core/transfer/export-compression.ts';
import { listAcceptedHazards } from '#core/model/hazards.ts';
import { chooseTypedName } from '#core/model/typed-name.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { scanForDeletion } from '#app/znodes/service/delete-scan.ts';
import { isUndeletableSystemPath } from '#app/znodes/service/system-paths.ts';
import { findNearMiss } from '#core/filter/near-misses/find-near-miss.ts';
import { MAX_SAMPLE_PATHS } from '#core/filter/preview.ts';
import { quoteFilterText } from '#core/filter/tokenizer.ts';
import { failsComparison } from '#core/model/strict-comparison.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { createUsageError, createCommandError } from '../console-error.ts';
import { COUNTER_FLAGS, parseKeepCounters } from '../writing/counter-flags.ts';
import { formatHazardFlags } from '../writing/hazard-flags.ts';
import { saveValueToFile } from '../files.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import { confirmWrite } from '../writing/confirm-write.ts';
import {
  deleteAndReportNodes,
  createReadingJobRunner,
  toLiveSubtreeRef,
  MAX_ZNODES_PER_DELETION,
  printPathPreview,
  printWarnings,
  runConsoleJob,
} from '../writing/subtree-jobs.ts';
import { runConfirmedJob, type CopyFlags } from '../writing/confirmed-job.ts';
import { printUndoHint } from '../writing/undo-stack.ts';
import { loadComparer, printPatch } from './diff-values.ts';
import { parseAclFlag } from './acls.ts';
import { createSingleNode, describeNewZnode, setValueOrCreateZnode } from './writing.ts';
import { decideSaving } from '../writing/saving-choice.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';

/**
 * Returns the roots of the subtrees to delete, and samples of the children that `--name` keeps. A `*` in a path is
 * never a wildcard, because Kafka and Dubbo have znodes that are literally named `*`.
 */
async function selectSubtreeRoots(call: CommandInvocation): Promise<{ matches: string[]; kept: string[] }> {
  const paths = call.args.texts('path').map((typed) => call.targetPath(typed));
  const { bulk, scheduler } = call.client;
  const existing = await scheduler.map(paths, call.signal, (path) => znodeExists(bulk, path, call.readOptions));
  const missing = paths[existing.indexOf(false)];
  if (missing !== undefined) {
    if (missing.includes('*')) call.note('noWildcards');
    throw new KeeperError(ErrorCode.NoNode, missing);
  }

  if (!call.args.has('--name')) return { matches: paths, kept: [] };
  if (call.args.texts('--name').length > 1) throw createUsageError('repeatedGlob');
  const word = call.args.text('--name');
  const pattern = createGlobPattern(decodeUnicodeEscapesInGlob(word), false, false);
  if (pattern === null) throw createUsageError('badGlob', { word });

  const clock = { nowMs: call.host.clock.wallMs(), zoneMinutes: call.host.machine.zoneMinutes() };
  const miss = findNearMiss(`name like ${quoteFilterText(word)}`, '/', clock);
  if (miss !== null) throw createUsageError('ambiguousGlob', { word, problem: miss.problem });

  const lists = await scheduler.map(paths, call.signal, async (path) =>
    (await bulk.getChildren(path, call.readOptions)).children.map((name) => joinPath(path, name)),
  );
  const children = lists.flat().sort();
  const matches = new Set(children.filter((path) => pattern.find(getZnodeName(path)) !== null));
  const kept = children.filter((path) => !listPathsFromRoot(path).some((each) => matches.has(each)));
  return { matches: [...matches], kept: kept.slice(0, MAX_SAMPLE_PATHS) };
}

async function deleteAll(call: CommandInvocation): Promise<void> {
  const { matches, kept } = await selectSubtreeRoots(call);
  const selected = new Set(matches);
  if (selected.size === 0) return call.note('nothingToDo');
  const roots = findTopmostPaths(selected);
  for (const root of roots)
    if (isUndeletableSystemPath(call.client, root)) throw createUsageError('systemPath', { path: root });

  const path = findCommonAncestor(roots);
  const walk = await scanForDeletion(
    call,
    roots,
    MAX_ZNODES_PER_DELETION,
    call.signal,
    (done) => call.reportProgress(done),
    {
      checkAcls: true,
    },
  );
  const { planned, truncated } = walk;
  if (truncated) throw createCommandError('tooManyToDelete', { most: MAX_ZNODES_PER_DELETION });
  const noArchive = await decideSaving(call, walk);

  const bytes = planned.reduce((sum, { dataLength }) => sum + dataLength, 0);
  const ephemerals = planned.filter(({ ephemeral }) => ephemeral).length;
  if (ephemerals > 0 && call.scope.flags.yes && !noArchive) call.warn('deleteEphemerals', { ephemerals });
  if (noArchive) call.warn('deleteUnsaved');

  await confirmWrite(call, {
    riskLevel: 'many',
    ...(!noArchive && { record: { bytes: estimateUndoBytes(planned.length, bytes) } }),
    name: chooseTypedName({ deletes: true }, path, call.session.name),
    what: call.text(ephemerals > 0 ? 'willDeleteEphemerals' : 'willDeleteMany', {
      nodes: planned.length,
      bytes,
      ephemerals,
    }),
    preview: () => {
      printPathPreview(
        call,
        planned.map((node) => ({ path: node.path, action: 'remove' })),
      );
      if (call.args.has('--name'))
        call.note(kept.length > 0 ? 'keptSamples' : 'keptNone', { paths: kept.map(escapeForDisplay).join(', ') });
    },
  });

  const { check } = await deleteAndReportNodes(
    call,
    { kind: 'delete', path, ...(roots.length > 1 ? { below: true } : {}) },
    planned,
    noArchive,
  );
  if (!noArchive && ephemerals < planned.length) printUndoHint(call);
  check();
}

/**
 * A source or destination in zk_shell's notation: a znode path, `zk://hosts/path`, `json://export` or `file://value`.
 */
type CopyLocation =
  | { readonly kind: 'live'; readonly session: ConsoleSession; readonly path: string }
  /** `path` is the subtree of an export. It is undefined unless the user has named one. */
  | { readonly kind: 'json' | 'file'; readonly file: string; readonly path: string | undefined };

/** Opens the `src` and `dst` locations, runs `work`, and closes any sessions that were opened for them. */
async function withLocations(
  call: CommandInvocation,
  work: (from: CopyLocation, to: CopyLocation) => Promise<void>,
): Promise<void> {
  const opened: ConsoleSession[] = [];
  const open = async (name: 'src' | 'dst'): Promise<CopyLocation> => {
    const text = call.args.text(name);
    // A `file://` or `json://` argument is a local file name. The exception is the form `json://!dir!file/path`, which
    // ends with a znode path.
    const typed = /^(?:file:\/\/|json:\/\/(?![^/]*!))/.test(text) ? call.fileName(name) : text;
    const [, scheme, first = '', rest = ''] = /^(zk|json|file):\/\/([^/]*)([^]*)$/.exec(typed) ?? [];

    if (scheme === undefined) return { kind: 'live', session: call.session, path: call.targetPath(typed) };
    // `json://!tmp!a.json/app` means the subtree /app in the file /tmp/a.json, whose slashes are written as `!`.
    if (scheme === 'json' && first.includes('!'))
      return { kind: scheme, file: first.replaceAll('!', '/'), path: rest === '' ? undefined : call.path(rest) };
    if (scheme === 'json' || scheme === 'file') return { kind: scheme, file: first + rest, path: undefined };

    const [, login, hosts = ''] = /^(?:(?:digest:(?=.*:.*@))?(.*)@)?(.*)$/.exec(first) ?? [];
    const session = await call.host.open(hosts, call.signal);
    opened.push(session);
    await call.state.awaitConnected(session, call.signal);
    if (login !== undefined) await session.client.addAuth('digest', encodeUtf8(login), call.readOptions);
    return { kind: 'live', session, path: call.targetPath(rest || '/') };
  };
  try {
    await work(await open('src'), await open('dst'));
  } finally {
    await Promise.all(opened.map((session) => session.close()));
  }
}

async function toSubtreeRef(call: CommandInvocation, location: CopyLocation): Promise<SubtreeRef> {
  if (location.kind === 'live') return toLiveSubtreeRef(call, location.path, location.session);
  if (location.kind === 'file') throw createUsageError('oneValueInFile');
  return {
    kind: 'file',
    input: (await call.host.loadExports()).input(call.host.machine.locate(location.file)),
    below: toRelativePath('/', location.path ?? '/'),
  };
}

async function copyValue(
  call: CommandInvocation,
  from: CopyLocation,
  to: CopyLocation,
  overwrite: boolean,
): Promise<void> {
  const { machine } = call.host;
  if (from.kind === 'live' && to.kind === 'file') {
    const exports = await call.host.loadExports();
    if (!overwrite && (await exports.exists(machine.locate(to.file))))
      throw createCommandError('fileExists', { file: to.file });
    return saveValueToFile(
      call,
      to.file,
      (await from.session.client.getData(from.path, call.readOptions)).data ?? EMPTY_BYTES,
    );
  }
  if (from.kind !== 'file' || to.kind !== 'live' || to.session !== call.session)
    throw createUsageError('oneValueInFile');
  const data = await machine.readFile(from.file, call.session.source.juteMaxBuffer);
  if (overwrite) return setValueOrCreateZnode(call, to.path, data);
  return createSingleNode(call, await describeNewZnode(call, to.path, data), true);
}

/** These flags mean the same as in `zooscope import`. */
function parseCopyFlags({ args }: CommandInvocation): CopyFlags {
  const skipsIgnored = args.isEnabled('--skip-ignored');
  return {
    inheritsAcls: args.isEnabled('--inherit-acl'),
    skipIgnored: skipsIgnored || args.isEnabled('--no-skip-ignored') ? skipsIgnored : undefined,
  };
}

/** `--subpath` starts at the root of the export, whatever the working directory is. */
function applySubpathFlag(call: CommandInvocation, from: CopyLocation): CopyLocation {
  if (!call.args.has('--subpath')) return from;
  if (from.kind !== 'json' || from.path !== undefined) throw createUsageError('subpathNeedsExport');

  const typed = call.args.text('--subpath');
  return { ...from, path: call.path(typed.startsWith('/') ? typed : `/${typed}`) };
}

async function copy(call: CommandInvocation, src: CopyLocation, to: CopyLocation): Promise<void> {
  const { args, host } = call;
  const from = applySubpathFlag(call, src);
  const mirrors = call.name === 'mirror';
  const recursive = mirrors || args.isEnabled('-r', '-R', 'recursive');
  const overwrite = mirrors || args.isEnabled('-f', 'overwrite');

  if (from.kind === 'live') from.session.requireComplete?.();
  if (to.kind !== 'live' && call.scope.flags.dryRun) return call.note('dryRun');
  if (!recursive && (from.kind === 'file' || to.kind === 'file')) return copyValue(call, from, to, overwrite);

  const source = await toSubtreeRef(call, from);
  const only = recursive ? null : [{ path: '', below: false }];
  if (to.kind === 'live') {
    const work = {
      kind: 'write',
      from: source,
      to: toLiveSubtreeRef(call, to.path, to.session),
      policy: overwrite ? 'overwrite' : 'skip',
      removeExtra: mirrors,
      keepCounters: parseKeepCounters(call),
      only,
    } as const;
    return runConfirmedJob(call, {
      work: addCustomFormatGuard(work, to.session.profileId, () => call.host.loadCustomFormats()),
      session: to.session,
      weight: recursive && !args.isEnabled('skip_prompt') ? 'many' : 'one',
      nodesMax: args.integer(0, 'max_items'),
      newAcl: await parseAclFlag(call),
      accepts: from.path === undefined ? [] : listAcceptedHazards(['--subpath']),
      ...parseCopyFlags(call),
    });
  }

  if (to.kind === 'file') throw createUsageError('oneValueInFile');
  if (source.kind !== 'live' || (to.path ?? '/') !== '/') throw createUsageError('wholeExport');

  const file = host.machine.locate(to.file);
  const exports = await host.loadExports();
  if (!overwrite && (await exports.exists(file))) throw createCommandError('fileExists', { file });
  const output = wrapOutputToIgnorePartialExport(
    exports.output({
      file,
      overwrite,
      compression: inferExportCompression(file),
    }),
  );

  const consistency = args.isEnabled('--no-consistent') ? 'off' : 'try';
  const { counts, warnings, check, warn, mayMixStates } = await runConsoleJob(
    call,
    source.path,
    createReadingJobRunner(call, { kind: 'export', from: source, to: output, only, consistency }),
  );
  warn();
  printWarnings(call, warnings);
  check();

  if (from.kind === 'live' && source.source.asOfMs === undefined) await host.recordExport(file, from.session.target);
  call.note('exported', { nodes: counts.create, file });
  const trash = output.getLocalChanges?.()?.trash;
  if (trash != null) call.note('trashed', { folder: trash });
  if (mayMixStates) throw createCommandError('exportNotConsistent');
}

async function diff(call: CommandInvocation, from: CopyLocation, to: CopyLocation): Promise<void> {
  const signs: Partial<Record<TransferZnodeAction, string>> = { remove: '--', create: '++', change: '+-' };
  const { counts, warnings, check, ignored } = await runConsoleJob(
    call,
    from.path ?? '/',
    createReadingJobRunner(call, {
      kind: 'compare',
      compareValues: await loadComparer(call, [from.path ?? '/', to.path ?? '/']),
      a: await toSubtreeRef(call, from),
      b: await toSubtreeRef(call, to),
    }),
    ({ path, action, differences, settings, formattingDiffers, lines, secretDiffers, isBinary }) => {
      if (signs[action] === undefined) return;

      const details = { settings, formattingDiffers, lines, secretDiffers, isBinary };
      const what =
        differences.some((each) => each !== 'data') && action === 'change' ? ` (${differences.join(', ')})` : '';
      const fields = { path, action, differences, ...details };
      call.printResult(`${signs[action]} ${escapeForDisplay(maskZnodeNames(path || '.'))}${what}`, fields);
      printPatch(call, details);
    },
  );
  printWarnings(call, warnings);
  check();
  const nodes = counts.create + counts.change + counts.remove;
  if (nodes > 0) throw createCommandError('different', { nodes });

  const strict = call.args.isEnabled('--no-strict') ? false : undefined;
  if (warnings.some(({ kind }) => failsComparison(kind, strict))) throw createCommandError('hashesHidden');
  if (call.output.canAsk && warnings.length === 0) call.note(ignored ? 'noUnexpectedDifference' : 'noDifference');
}

function move(call: CommandInvocation): Promise<void> {
  const side = (name: string): LiveSubtreeRef => toLiveSubtreeRef(call, call.targetPath(call.args.text(name)));
  if (call.output.canAsk) call.note('moveLosesMode');
  return runConfirmedJob(call, {
    work: {
      kind: 'move',
      from: side('src'),
      to: side('dst'),
      policy: call.args.isEnabled('-f') ? 'overwrite' : 'stop',
      keepCounters: parseKeepCounters(call),
    },
    ...parseCopyFlags(call),
  });
}

const createTwoLocationCommand =
  (work: typeof copy) =>
  (call: CommandInvocation): Promise<void> =>
    withLocations(call, (from, to) => work(call, from, to));

const COPY_FLAGS = `${formatHazardFlags('import')} [--inherit-acl] [--acl acl] ${COUNTER_FLAGS} [--skip-ignored] [--no-skip-ignored] [--no-consistent] [--subpath path]`;

export const subtreeCommands: ConsoleCommandGroup = {
  deleteall: {
    usage: `[-b batch] [--name glob] ${formatHazardFlags('delete')} [--save-large] [--no-archive] path...`,
    aliases: ['rmr'],
    needs: 'write',
    run: deleteAll,
  },
  cp: {
    usage: `[-r] [-R] [-f] ${COPY_FLAGS} src dst`,
    older: 'recursive overwrite asynchronous verbose max_items',
    run: createTwoLocationCommand(copy),
  },
  mirror: {
    usage: `${COPY_FLAGS} src dst`,
    older: 'asynchronous verbose skip_prompt',
    run: createTwoLocationCommand(copy),
  },
  mv: {
    usage: `[-f] ${formatHazardFlags('move')} [--inherit-acl] ${COUNTER_FLAGS} src dst`,
    needs: 'write',
    run: move,
  },
  diff: { usage: '[--no-strict] [--patch] [--ignore-field key] src dst', run: createTwoLocationCommand(diff) },
};
