/**
 * Checks the rules that the app's writes and their undo must follow. This checker shares no code with the app's undo
 * journal. It determines what an operation did from the changes that were observed on the server.
 */

import { isInSubtree, getParentPath } from '#core/model/znode-path.ts';
import { ALICE_DIGEST_ID, OPEN_ACL_TEXT } from './choices.ts';
import type { ExpectedZnodes } from './operations.ts';
import type { ZnodeChange, ZnodeStatesByPath, ZnodeState } from './world.ts';

const FIELDS = ['data', 'acl'] as const;

/** The net effect of one operation on one path. */
interface Effect {
  deleted?: ZnodeState | undefined;
  created?: ZnodeState | undefined;
  data?: { readonly before: ZnodeState; readonly after: ZnodeState };
  acl?: { readonly before: ZnodeState; readonly after: ZnodeState };
}

export interface ObservedOperation {
  /** The changes that the app and the interfering client made while the operation ran. */
  readonly changes: readonly ZnodeChange[];
  readonly hadFaults: boolean;
}

export interface ObservedUndo {
  /** The changes that the app and the interfering client made while the undo ran. */
  readonly changes: readonly ZnodeChange[];
  /** The paths that the undo reported as not restored, with the reason. */
  readonly reported: ReadonlyMap<string, string>;
  /** The paths that the undo reported as recreated with a substitute ACL, after it had asked. */
  readonly substituted: ReadonlySet<string>;
  /** The number of writes that the undo reported. */
  readonly writes: number;
  readonly tree: ZnodeStatesByPath;
}

function check(condition: boolean, message: string): void {
  if (!condition) throw new Error(message);
}

export class UndoInvariantChecker {
  /**
   * For each znode that an undo has recreated, the czxid of the original znode. The key consists of the new czxid and
   * the path.
   */
  readonly #origins = new Map<string, bigint>();

  /**
   * Checks that each write was applied at most once, and that an operation that reported success produced the expected
   * state.
   */
  checkOperation({ changes }: ObservedOperation, expectedZnodes: ExpectedZnodes | null, tree: ZnodeStatesByPath): void {
    const contested = changes.filter(({ author }) => author === 'other').map(({ path }) => path);
    const writes = new Set<string>();
    for (const { author, path, before, after } of changes) {
      if (author === 'other' || contested.includes(path)) continue;
      // If a sequential create runs twice, it creates two znodes with different sequence numbers. Remove the number, so
      // that the duplicate is detected.
      const name = before === undefined ? path.replace(/\d{10}$/, '#') : path;
      const write = `${name} ${after === undefined ? 'deleted' : `${after.data} ${after.acl}`}`;
      check(!writes.has(write), `a write was applied twice: ${write}`);
      writes.add(write);
    }
    if (expectedZnodes === null || contested.length > 0) return;
    for (const [path, expected] of expectedZnodes) {
      const actual = tree.get(path);
      const matches =
        expected === null
          ? actual === undefined
          : actual !== undefined && FIELDS.every((field) => !(field in expected) || expected[field] === actual[field]);
      check(matches, `success was reported, but ${path} is ${formatZnodeState(actual)}`);
    }
  }

  /**
   * Checks that the undo either reverted each change of the operation or reported it as not restored. Also checks that
   * the undo destroyed nothing else.
   *
   * @param history All changes since the operation began. One of them may be a valid reason why a znode was not
   *   restored.
   */
  checkUndo(operation: ObservedOperation, undo: ObservedUndo, history: readonly ZnodeChange[]): void {
    const effects = summarize(operation.changes);
    const own = undo.changes.filter(({ author }) => author === 'app').flatMap(splitReplacement);
    for (const [path, effect] of effects)
      if (undo.substituted.has(path) && effect.deleted) effect.deleted = withSubstituteAcl(effect.deleted);
    const isEmptyParent = ({ path, before, after }: ZnodeChange): boolean =>
      before === undefined &&
      after?.data === null &&
      effects.get(path)?.deleted === undefined &&
      history.some(
        (each) => each.path !== path && isInSubtree(each.path, path) && (operation.hadFaults || effects.has(each.path)),
      );
    if ([...undo.reported.values()].includes('allOrNothing'))
      check(own.every(isEmptyParent), 'a refused undo has written');
    for (const change of own.filter((each) => !isEmptyParent(each)))
      this.#checkUndoWrite(change, effects.get(change.path) ?? {}, operation, history);
    const unrestored = [...effects].filter(([path, effect]) => !this.#wasRestored(path, effect, undo));
    for (const [path] of unrestored) {
      const isReported = undo.reported.has(path) || undo.reported.has(path.replace(/\d{10}$/, '#'.repeat(10)));
      check(isReported, `${path} was neither restored nor reported; it is ${formatZnodeState(undo.tree.get(path))}`);
    }
    for (const [path, reason] of undo.reported) {
      const isJustified = isSkipJustified(path, reason, { operation, undo, history });
      check(isJustified, `nothing prevented undoing ${path}, but it was reported as "${reason}"`);
    }
    check(undo.writes === own.length, `undo made ${own.length} writes, but reported ${undo.writes}`);
  }

  /**
   * Checks one write that an undo made. The write may overwrite only a value that the undone operation wrote. It must
   * restore the value from before that operation.
   */
  #checkUndoWrite(
    change: ZnodeChange,
    effect: Effect,
    operation: ObservedOperation,
    history: readonly ZnodeChange[],
  ): void {
    const { path, before, after } = change;
    const problem = `undo changed ${path} from ${formatZnodeState(before)} to ${formatZnodeState(after)}`;
    if (before === undefined && after !== undefined) {
      // Undo may recreate a znode that another client deleted, in one case. The app's delete request was lost, and the
      // other client then deleted the znode. The app cannot tell that its own request had no effect.
      const lostDeletes = operation.hadFaults ? history.filter((each) => each.path === path && !each.after) : [];
      const originals = effect.deleted === undefined ? lostDeletes.map((each) => each.before) : [effect.deleted];
      const original = originals[0];
      check(original !== undefined && !original.ephemeral, `${problem}, which the operation did not delete`);
      check(
        effect.deleted === undefined || hasSameContent(after, original),
        `${problem}, not ${formatZnodeState(original)}`,
      );
      this.#origins.set(`${after.czxid} ${path}`, this.#identify(path, original) as bigint);
    } else if (before !== undefined && after === undefined) {
      const isOwn = this.#identify(path, before) === this.#identify(path, effect.created);
      check(isOwn && hasSameContent(before, effect.created), `${problem}, destroying another client's work`);
    } else if (before !== undefined && after !== undefined) {
      const field = before.version === after.version ? 'acl' : 'data';
      const written = effect[field]?.after;
      const isOwn = this.#identify(path, before) === this.#identify(path, written);
      check(isOwn && before[field] === written?.[field], `${problem}, destroying another client's work`);
      check(
        after[field] === effect[field]?.before[field],
        `${problem}, not ${formatZnodeState(effect[field]?.before)}`,
      );
    }
  }

  /**
   * Whether the undo reverted every change that the operation made to this path. It is enough if the znode was restored
   * at some point during the undo, because another client may have changed it again afterwards.
   */
  #wasRestored(path: string, effect: Effect, { changes, tree }: ObservedUndo): boolean {
    const states = [...changes.filter((change) => change.path === path).map(({ before }) => before), tree.get(path)];
    const { created, deleted } = effect;
    const isCreated = (state?: ZnodeState): boolean => this.#identify(path, state) === this.#identify(path, created);
    if (created !== undefined && states.every(isCreated)) return false;
    // Null data and empty data count as equal for a restored znode.
    const isDeleted = (state?: ZnodeState): boolean =>
      state !== undefined && state.acl === deleted?.acl && (state.data ?? '') === (deleted.data ?? '');
    if (deleted !== undefined && !states.some(isDeleted)) return false;
    return FIELDS.every((field) => {
      const original = effect[field]?.before;
      return original === undefined || states.some((state) => state?.[field] === original[field]);
    });
  }

  #identify(path: string, znode: ZnodeState | undefined): bigint | undefined {
    return znode && (this.#origins.get(`${znode.czxid} ${path}`) ?? znode.czxid);
  }
}

/** The app's own login replaces the logins whose hashes it could not read. */
function withSubstituteAcl(znode: ZnodeState): ZnodeState {
  const visible = znode.acl.split(',').filter((entry) => !entry.startsWith('digest:'));
  return { ...znode, acl: [...visible, `${ALICE_DIGEST_ID}:cdrwa`].join(',') };
}

/** A transaction that deletes and creates a path is observed as one change. */
function splitReplacement(change: ZnodeChange): ZnodeChange[] {
  const { before, after } = change;
  if (before === undefined || after === undefined || before.czxid === after.czxid) return [change];
  return [
    { ...change, after: undefined },
    { ...change, before: undefined },
  ];
}

function summarize(changes: readonly ZnodeChange[]): Map<string, Effect> {
  const effects = new Map<string, Effect>();
  for (const { author, path, before, after } of changes) {
    if (author === 'other') continue;
    const effect = effects.get(path) ?? {};
    effects.set(path, effect);
    if (before === undefined || after === undefined || before.czxid !== after.czxid) {
      effect.deleted = before ?? effect.deleted;
      effect.created = after;
      continue;
    }
    const field = before.version === after.version ? 'acl' : 'data';
    // The operation may create a znode, another client may change it, and the operation may then overwrite that change.
    // That counts as a separate change, not as part of the creation.
    if (effect.created?.[field] !== before[field]) effect[field] = { before, after };
    else if (effect.created !== undefined) effect.created = { ...effect.created, [field]: after[field] };
  }
  return effects;
}

interface Evidence {
  readonly operation: ObservedOperation;
  readonly undo: ObservedUndo;
  readonly history: readonly ZnodeChange[];
}

/** Whether anything could have prevented undo from restoring this path. */
function isSkipJustified(path: string, reason: string, { operation, undo, history }: Evidence): boolean {
  if (reason === 'unconfirmed') return operation.hadFaults;
  const others = [...undo.reported].filter(([other]) => other !== path);
  if (['sourceNotRestored', 'allOrNothing', 'writesFailed'].includes(reason))
    return others.some(([, why]) => why !== reason && why !== 'ephemeral');
  if (reason === 'onlyCopy' && lacksOriginal({ operation, undo, history })) return true;
  const related = (other: string): boolean => isInSubtree(other, path) || isInSubtree(path, other);
  if (reason === 'hasChildren') {
    const hasChild = [...undo.tree.keys()].some((other) => getParentPath(other) === path);
    return hasChild || history.some((change) => change.author === 'other' && related(change.path));
  }
  if (reason === 'parentMissing') {
    return !undo.tree.has(getParentPath(path) ?? '/') || others.some(([other]) => related(other));
  }
  const statesAt = (at: string | null): (ZnodeState | undefined)[] => [
    undo.tree.get(at ?? '/'),
    ...history.filter((change) => change.path === at).flatMap(({ before, after }) => [before, after]),
  ];
  if (reason === 'ephemeral') return statesAt(path).some((znode) => znode?.ephemeral === true);
  if (reason.includes('NoChildrenForEphemerals'))
    return statesAt(getParentPath(path)).some((znode) => znode?.ephemeral === true);
  if ([...statesAt(path), ...statesAt(getParentPath(path))].some(restrictsApp)) return true;
  // Undo may skip a path that another client has changed. If a later operation of the app was not fully undone, its
  // changes also count as another client's changes.
  return history.some((change) => change.author === 'other' && change.path === path);
}

/**
 * Whether a move has written a value that is no longer at any path from which it can have come. The undo then keeps
 * the move's whole target.
 */
function lacksOriginal({ operation, undo: { tree }, history }: Evidence): boolean {
  const copies = operation.changes.filter(({ author, after }) => author === 'app' && after !== undefined);
  const isCopy = (path: string): boolean => copies.some((copy) => copy.path === path);
  const isNew = (path: string): boolean => {
    const firstChange = history.find((change) => change.path === path);
    return firstChange !== undefined && firstChange.before === undefined;
  };
  const originalValues = [...tree].filter(([path]) => !isCopy(path) && !isNew(path)).map(([, { data }]) => data);

  return copies.some(
    ({ path, after }) => tree.get(path)?.data === after!.data && !originalValues.includes(after!.data),
  );
}

function restrictsApp(znode: ZnodeState | undefined): boolean {
  return znode !== undefined && !znode.acl.includes(OPEN_ACL_TEXT) && !znode.acl.includes(`${ALICE_DIGEST_ID}:cdrwa`);
}

const hasSameContent = (first: ZnodeState, second: ZnodeState | undefined): boolean =>
  FIELDS.every((field) => first[field] === second?.[field]);

export function formatZnodeState(znode: ZnodeState | undefined): string {
  if (znode === undefined) return 'absent';
  const acl = znode.acl.replace(/digest:(\w+):[^:]+/g, '$1');
  return `{#${znode.czxid} ${znode.data} ${acl}${znode.ephemeral ? ' ephemeral' : ''}}`;
}
