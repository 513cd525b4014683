/**
 * Moves the keys of a configuration file to the znodes that already hold them. `server.port` and `server/port` are the
 * same property, so a second znode would compete with the first, and would not have its ACL. For the same reason, a new
 * key goes below a protected znode whose property name it extends.
 */

import { equalAcls, type Acl } from '../../model/acl.ts';
import type { KeyLayout } from '../../model/config-formats.ts';
import { getRelativeParent, isInRelativeSubtree, toRelativePath } from '../../model/relative-path.ts';
import { getInvalidPathText } from '../../model/znode-path.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import { toValidatedExportFile, validateExportFile } from '../format/open.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ValidatedExportFile, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { addsReader } from '../write/acl-rules.ts';
import { splitPropertyName, toPropertyName } from './keys.ts';
import { findEnclosingList } from './lists.ts';
import { addParents } from './read-config-file.ts';
import { assertUnusableKeysExcluded, excludeChildlessParents } from './unusable-keys.ts';

interface ExistingZnode {
  readonly path: string;
  readonly hasData: boolean;
  /** Whether Spring reads it as a property. It ignores a parent without data. */
  readonly isProperty: boolean;
  /** Whether it restricts access more than its parent. A parent that the import creates never does. */
  readonly isProtected?: boolean;
  readonly isEphemeral?: boolean;
  readonly isLeaf?: boolean;
}

/** The paths are relative to the job's root. */
export interface MatchedKeys {
  readonly file: ValidatedExportFile;
  /** The keys and their parents. */
  readonly paths: ReadonlySet<string>;
  /** The znodes that belong to one of the file's lists, but are not in the file. */
  readonly leftovers: ReadonlySet<string>;
  /** The fields that the file lacks, but that are more private than their item, which stays. They are no leftovers. */
  readonly privateFields: readonly string[];
  /** Whether new keys are flat only because the other side is. */
  readonly followsFlatTarget: boolean;
}

/** @param below The subtree of the file that corresponds to the root of `other`. */
export async function matchKeysToZnodes(
  run: TransferJobRun,
  file: ValidatedExportFile,
  below: string,
  other: SubtreeRef | undefined,
  layout: KeyLayout | undefined,
): Promise<MatchedKeys> {
  const selectBelow = (all: readonly NodeRecord[]): NodeRecord[] =>
    all.flatMap((each) =>
      isInRelativeSubtree(each.path, below) ? { ...each, path: toRelative(below, each.path) } : [],
    );
  const records = selectBelow(await listRecords(file));
  const keys = records.filter(({ implied }) => implied !== true);
  const parents = new Set(records.flatMap(({ path, implied }) => (implied ? path : [])));
  const names = new Set(keys.flatMap(({ path }) => toPropertyName(path) || []));
  const lists = new Set(listNamesBelow(below, file.lists ?? []));
  const existing: ExistingZnode[] = [];
  for await (const znode of other ? listZnodes(run, other, names, lists) : []) existing.push(znode);

  run.exclusions.addSpellings(createSpellingLister(records));
  const locate = createKeyLocator(keys, parents, existing);
  const locateFlat = (path: string): string => locate(toPropertyName(path));
  const followsFlatTarget =
    layout === undefined &&
    other?.kind === 'live' &&
    keys.some(({ path }) => locate(path) !== locateFlat(path)) &&
    // An interrupted import of nested keys may have left an empty parent.
    !existing.some(({ path, hasData, isProtected }) => path !== '' && parents.has(path) && !hasData && !isProtected) &&
    (await isFlat(run, other, existing, new Set(records.map(({ path }) => path))));
  const usesFlatKeys = layout === 'flat' || followsFlatTarget;
  const moved = keys.map((key) => ({ ...key, path: (usesFlatKeys ? locateFlat : locate)(key.path) }));
  assertUnusableKeysExcluded(run.exclusions, moved, lists);
  const stored = moved.flatMap(({ path }) => (run.exclusions.has(path) ? [] : path));
  excludeChildlessParents(
    run.exclusions,
    moved.flatMap(({ path, keyProblem }) => (keyProblem === undefined ? [] : path)),
    [...stored, ...existing.map(({ path }) => path)],
  );

  const inFile = moved.map((key) => ({ ...key, path: [below, key.path].filter(Boolean).join('/') }));
  const sorted = await addParents(inFile, run.deps.tools);
  const paths = new Set(selectBelow(sorted).map(({ path }) => path));
  // A list whose keys are all excluded replaces nothing.
  const replaced = new Set(stored.map(toPropertyName).map((name) => findEnclosingList(name, lists) ?? name));
  const leftovers = existing.flatMap(({ path, isLeaf, isEphemeral }) => {
    const name = toPropertyName(path);
    // Spring prefers a single value with the name of a list to its items.
    const list = findEnclosingList(name, lists) ?? (isLeaf && lists.has(name) && !names.has(name) ? name : null);
    return list !== null && replaced.has(list) && !paths.has(path) && !isEphemeral && !run.exclusions.has(path)
      ? path
      : [];
  });
  const privateFields = findPrivateFields(existing, new Set(leftovers), names);
  const isKept = (path: string): boolean =>
    privateFields.some((field) => isInRelativeSubtree(path, field) || isInRelativeSubtree(field, path));
  return {
    // The job reports a subtree that the file lacks.
    file: keys.length === 0 ? file : toValidatedExportFile({ metadata: file.metadata, records: sorted }),
    paths,
    leftovers: new Set(leftovers.filter((path) => !isKept(path))),
    privateFields,
    followsFlatTarget,
  };
}

/** Returns the innermost list item that has this property as a field, or null if the property is an item itself. */
const toItemName = (name: string): string | null => /^(.*\[\d+\])(?!.*\[\d+\]).+$/.exec(name)?.[1] ?? null;

/** A secret is usually left out of the file on purpose, and set with its own ACL. */
function findPrivateFields(
  existing: readonly ExistingZnode[],
  leftovers: ReadonlySet<string>,
  names: ReadonlySet<string>,
): string[] {
  const stayingItems = new Set<string>();
  for (const name of names)
    for (const { index, 0: text } of name.matchAll(/\[\d+\]/g)) stayingItems.add(name.slice(0, index + text.length));
  // A flat item has no znode, so it is as private as its other fields.
  const privateItems = new Map<string | null, boolean>();
  for (const { path, isProtected = false } of existing) {
    const item = toItemName(toPropertyName(path));
    if (!leftovers.has(path)) privateItems.set(item, isProtected && privateItems.get(item) !== false);
  }
  return existing.flatMap(({ path, isProtected }) => {
    const item = isProtected && leftovers.has(path) ? toItemName(toPropertyName(path)) : null;
    if (item === null || !stayingItems.has(item)) return [];
    const isBelowItem = toPropertyName(getRelativeParent(path) ?? '').startsWith(item);
    return isBelowItem || privateItems.get(item) !== true ? path : [];
  });
}

/**
 * Returns a function that lists the nested and flat spellings of a path and its ancestors, and those in the file. An
 * exclusion must protect a property whichever of them its znode has.
 */
function createSpellingLister(records: readonly NodeRecord[]): (path: string) => string[] {
  const pathsInFile = new Map(records.map(({ path }) => [toPropertyName(path), path]));
  return (path) => {
    const names = path.split('/').flatMap(splitPropertyName);
    const flat = names.map((_name, index) => names.slice(0, index + 1).join('.'));
    return [...new Set([names.join('/'), ...flat, ...flat.flatMap((name) => pathsInFile.get(name) ?? [])])];
  };
}

/** Returns a function that gives the final path of a key, from the path that a new znode would have. */
function createKeyLocator(
  keys: readonly NodeRecord[],
  parents: ReadonlySet<string>,
  existing: readonly ExistingZnode[],
): (path: string) => string {
  const matches = new Map<string, ExistingZnode>();
  // Spring would ignore an empty key that has children.
  const emptyKeys = new Set(keys.flatMap(({ path, data }) => (data?.length ? [] : toPropertyName(path))));
  const protectedParents = new Map<string, string[]>();
  for (const znode of existing) {
    const name = toPropertyName(znode.path);
    if (znode.isProtected && !emptyKeys.has(name))
      protectedParents.set(name, [...(protectedParents.get(name) ?? []), znode.path]);
    // An interrupted run may have created this parent. The resumed run must give each key the same path as before.
    if (!znode.hasData && parents.has(znode.path)) continue;
    const first = matches.get(name);
    if (first === undefined || (znode.isProperty && !first.isProperty)) matches.set(name, znode);
  }
  return (path) => matches.get(toPropertyName(path))?.path ?? moveBelowProtectedParent(path, protectedParents);
}

/**
 * Whether the root has only leaves, some with dotted names. A wide parent is not listed, and does not count as flat.
 *
 * @param nestedPaths The paths that a nested import of the file creates. Their dots are no evidence.
 */
async function isFlat(
  run: TransferJobRun,
  side: LiveSubtreeRef,
  existing: readonly ExistingZnode[],
  nestedPaths: ReadonlySet<string>,
): Promise<boolean> {
  // A run that ended before its first checkpoint may have put keys below these znodes.
  const ignored = new Set(existing.flatMap(({ path, isProtected }) => (run.resumed && isProtected ? path : [])));
  const options = { data: false, acl: false, ephemerals: false, kinds: null, since: null, candidates: () => [] };
  // The other children need to be read only if one has a dotted name.
  for (const isDotted of [true, false]) {
    const scope = {
      within: (path: string) => path.includes('.') === isDotted,
      descends: (path: string) => path === '',
    };
    let hasLeaf = false;
    for await (const batch of new LiveSubtreeWalker(run.endpoint(side), side.path, { ...options, ...scope }).read(null))
      for (const entry of batch) {
        await run.step();
        if (entry.path === '' || (isSkippedEntry(entry) && entry.left !== 'unreadable')) continue;
        if ((isSkippedEntry(entry) ? entry.head : entry)?.stat?.numChildren && !ignored.has(entry.path)) return false;
        hasLeaf ||= !nestedPaths.has(entry.path);
      }
    if (isDotted && !hasLeaf) return false;
  }
  return true;
}

/** @param protectedParents The paths of the protected znodes, by property name. */
function moveBelowProtectedParent(path: string, protectedParents: ReadonlyMap<string, readonly string[]>): string {
  if (protectedParents.size === 0) return path;
  const name = toPropertyName(path);
  for (let end = name.lastIndexOf('.'); end > 0; end = name.lastIndexOf('.', end - 1)) {
    const parents = protectedParents.get(name.slice(0, end));
    if (parents === undefined) continue;
    const moved = `${parents.find((parent) => path.startsWith(parent)) ?? parents[0]}/${path.slice(end + 1)}`;
    if (getInvalidPathText(`/${moved}`) === null) return moved;
  }
  return path;
}

/** An ACL that differs from the parent's counts as a restriction, unless it only adds readers. */
const restrictsAccess = (parent: readonly Acl[], acl: readonly Acl[]): boolean =>
  !equalAcls(parent, acl) && (addsReader(acl, parent) || !addsReader(parent, acl));

const toRelative = (below: string, path: string): string => (below === '' ? path : toRelativePath(below, path));

async function listRecords(file: ValidatedExportFile) {
  const batches = await Array.fromAsync(file.records());
  return batches.flat();
}

/** Returns the rest of each property name that extends the name of `parent`. */
function listNamesBelow(parent: string, names: Iterable<string>): string[] {
  const start = parent === '' ? '' : `${toPropertyName(parent)}.`;
  return [...names].flatMap((name) => (name.startsWith(start) && name.slice(start.length)) || []);
}

/**
 * Yields the znodes with these property names in traversal order. For an ensemble, it includes their possible parents,
 * and everything in these lists.
 */
function listZnodes(
  run: TransferJobRun,
  side: SubtreeRef,
  names: ReadonlySet<string>,
  lists: ReadonlySet<string>,
): AsyncGenerator<ExistingZnode> {
  return side.kind === 'file' ? listZnodesInFile(run, side, names) : listLiveZnodes(run, side, names, lists);
}

async function* listZnodesInFile(
  run: TransferJobRun,
  side: Extract<SubtreeRef, { kind: 'file' }>,
  names: ReadonlySet<string>,
): AsyncGenerator<ExistingZnode> {
  // The job reports an invalid file when it opens that side.
  const file = await validateExportFile(side.input, run.deps.tools, () => undefined).catch(() => null);

  for await (const batch of file?.records() ?? [])
    for (const { path: inFile, data, stat, implied } of batch) {
      if (implied || !isInRelativeSubtree(inFile, side.below)) continue;
      const path = toRelative(side.below, inFile);
      const hasData = Boolean(data?.length);
      if (names.has(toPropertyName(path))) yield { path, hasData, isProperty: hasData || !stat?.numChildren };
    }
}

async function* listLiveZnodes(
  run: TransferJobRun,
  side: LiveSubtreeRef,
  names: ReadonlySet<string>,
  lists: ReadonlySet<string>,
): AsyncGenerator<ExistingZnode> {
  const prefixes = new Set(['']);
  for (const name of names) for (const { index } of name.matchAll(/\./g)) prefixes.add(name.slice(0, index));
  const wanted = new Set([...names, ...prefixes, ...lists]);
  const isInList = (path: string): boolean => findEnclosingList(toPropertyName(path), lists) !== undefined;

  await run.prepare(side);
  const walker = new LiveSubtreeWalker(run.endpoint(side), side.path, {
    data: false,
    acl: true,
    ephemerals: true,
    kinds: null,
    since: null,
    within: (path) => wanted.has(toPropertyName(path)) || isInList(path),
    descends: (path) => prefixes.has(toPropertyName(path)) || isInList(path),
    candidates: (path) => listNamesBelow(path, wanted).filter((child) => getInvalidPathText(`/${child}`) === null),
  });

  const acls = new Map<string | null, readonly Acl[] | null>();
  for await (const batch of walker.read(null))
    for (const entry of batch) {
      await run.step();
      if (isSkippedEntry(entry) && entry.left === 'vanished') continue;

      const parentAcl = acls.get(getRelativeParent(entry.path)) ?? null;
      if (!isSkippedEntry(entry)) acls.set(entry.path, entry.acl);
      yield toExistingZnode(entry, parentAcl);
    }
}

function toExistingZnode(entry: ZnodeRecordOrSkippedEntry, parentAcl: readonly Acl[] | null): ExistingZnode {
  const stat = isSkippedEntry(entry) ? entry.head?.stat : entry.stat;
  const hasData = stat?.dataLength !== 0;
  const isLeaf = stat?.numChildren === 0;
  const isEphemeral = entry.kind === 'ephemeral';
  const isProtected = isSkippedEntry(entry)
    ? entry.left === 'unreadable'
    : !stat?.ephemeralOwner && parentAcl !== null && entry.acl !== null && restrictsAccess(parentAcl, entry.acl);

  return { path: entry.path, hasData, isProperty: hasData || isLeaf, isProtected, isLeaf, isEphemeral };
}
