/**
 * Determines whether a znode is a lock, an election, a queue or another recipe. It reads only what is needed to name
 * the current holders and the next waiters.
 */

import type { Coordination, Participant } from '../contract.ts';
import type { Service } from '../../lenses/core/dubbo/registry.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { readInstance } from '../../../core/recipes/instance.ts';
import { LEADER_NODES } from '../../../core/recipes/names.ts';
import { readAddresses } from '../../../core/recipes/naming.ts';
import type { Folder, Place, Recipe, RecipeNode } from '../../../core/recipes/node.ts';
import { recognise } from '../../../core/recipes/recognise.ts';
import type { Listed, NodeReader } from '../../../app/service/scan/nodes.ts';

export interface LookWish {
  /** The maximum number of holders whose znodes are read. `waitingMax` is the same limit for waiters. */
  readonly holdersMax: number;
  readonly waitingMax: number;
  readonly watch: boolean;
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
}

export type Looked =
  /** The znode is a recipe. `names` lists the children that are not participants, which may be separate locks. */
  | { readonly kind: 'found'; readonly found: Found; readonly names: readonly string[] }
  /** The znode is not a recipe. `names` lists its children, or is null if there are too many to list. */
  | { readonly kind: 'folder'; readonly stat: Stat; readonly names: readonly string[] | null };

export interface Found {
  readonly coordination: Coordination;
  readonly recipe: Recipe;
  /** The paths of other znodes that are part of this recipe, and so are not reported as separate locks. */
  readonly covers: readonly string[];
  /** For a Dubbo interface, the details that the Dubbo lens has read. */
  readonly dubbo?: Service;
}

const AT_ONCE_MAX = 16;
/** The minimum number of lock znodes ever created under a parent before the average hold time is estimated. */
const MADE_MIN = 10;
/** For an id sequence, only this many of the newest znodes are shown. */
const NEWEST_SHOWN = 5;

/**
 * Inspects a znode and its children for a recipe.
 *
 * @returns Null if the znode does not exist or is unreadable, or the request budget is spent.
 */
export async function lookAt(reader: NodeReader, path: string, wish: LookWish): Promise<Looked | null> {
  const listed = await reader.list(path, wish.watch);
  if (listed === null) return null;
  const { stat, names } = listed;
  const folder = await folderOf(reader, path, listed, wish.watch);
  const first = folder && recognise(folder);
  if (folder === null || first === null) return { kind: 'folder', stat, names };
  let read = await readPlaces(reader, path, shownOf(first, wish));
  let recipe = recognise(filled(folder, read));
  // The child names suggested one recipe, but the values show another. Read the znodes that the real recipe needs, then
  // classify again.
  if (recipe !== null && recipe.kind !== first.kind) {
    read = new Map([
      ...read,
      ...(await readPlaces(
        reader,
        path,
        shownOf(recipe, wish).filter(({ node }) => !read.has(node)),
      )),
    ]);
    recipe = recognise(filled(folder, read));
  }
  if (recipe === null) return { kind: 'folder', stat, names };
  return {
    kind: 'found',
    names: listOtherChildren(recipe, folder),
    found: {
      recipe,
      covers: Object.keys(folder.beside ?? {}).map((behind) => appendToPath(path, behind)),
      coordination: coordinationOf({ path, stat, made: reader.countCreatedChildren(stat) }, recipe, read, wish),
    },
  };
}

const appendToPath = (path: string, suffix: string): string =>
  path === '/' && suffix.startsWith('/') ? suffix : path + suffix;

function listOtherChildren({ kind, holders, waiting }: Recipe, { children }: Folder): string[] {
  if (kind !== 'lock' && kind !== 'readWriteLock' && kind !== 'election') return [];
  const participants = new Set([...holders, ...waiting].map(({ node }) => node));
  return children.map(({ name }) => name).filter((name) => !participants.has(`/${name}`));
}

const holdersShown = ({ kind, holders }: Recipe, { holdersMax }: LookWish): readonly Place[] =>
  holders.slice(0, kind === 'sequence' ? NEWEST_SHOWN : holdersMax);
const shownOf = (recipe: Recipe, wish: LookWish): Place[] => [
  ...holdersShown(recipe, wish),
  ...recipe.waiting.slice(0, wish.waitingMax),
];

/** Reads enough about a znode and its children to classify it. Returns null if it is clearly not a recipe. */
async function folderOf(
  reader: NodeReader,
  path: string,
  { stat, names }: Listed,
  watch: boolean,
): Promise<Folder | null> {
  if (stat.cversion === 0 && LEADER_NODES.some((each) => each.path.test(path))) {
    const own = await reader.read(path);
    return own && { path, stat: own.stat, value: own.data, children: [] };
  }
  if (names === null || names.length === 0) return { path, stat, children: [] };
  const folder: Folder = { path, stat, children: names.map((name) => ({ name })) };
  const guess = recognise(folder);
  if (guess === null) return withFirst(reader, folder);
  if (guess.wants.length === 0) return folder;
  const beside: Record<string, readonly RecipeNode[]> = {};
  const missing: string[] = [];
  for (const behind of guess.wants) {
    const below = (await reader.list(appendToPath(path, behind), watch))?.names;
    // The child exists but could not be listed, so it must not be treated as empty.
    if (below == null && names.includes(behind.slice(1))) return null;
    if (below == null) missing.push(behind);
    beside[behind] = (below ?? []).map((name) => ({ name }));
  }
  // A kazoo semaphore stores its limit as the value of its parent znode. Curator's parent znodes have no meaningful
  // value.
  const value = guess.wants.includes('-__lock__') ? (await reader.read(path))?.data : undefined;
  return { ...folder, beside, missing, value };
}

/**
 * Classifies a parent by reading its first child and assuming that the others are alike. Group members and service
 * instances cannot be recognized by name alone.
 */
async function withFirst(reader: NodeReader, folder: Folder): Promise<Folder | null> {
  const [first] = folder.children;
  const read = first && (await reader.read(`${folder.path === '/' ? '' : folder.path}/${first.name}`));
  if (first == null || read == null || read.stat.numChildren > 0) return null;
  const known = { name: first.name, stat: read.stat, value: read.data };
  if (recognise({ ...folder, children: [known] }) === null) return null;
  return {
    ...folder,
    children: folder.children.map((child) => (child === first ? known : { ...child, stat: read.stat })),
  };
}

type Values = ReadonlyMap<string, { readonly stat: Stat; readonly data: Uint8Array | null }>;

async function readPlaces(reader: NodeReader, path: string, places: readonly Place[]): Promise<Values> {
  const above = path === '/' ? '' : path;
  const wanted = places.filter(({ node }) => node !== '');
  const read = await mapPooled(
    wanted,
    AT_ONCE_MAX,
    undefined,
    async ({ node }) => [node, await reader.read(above + node)] as const,
  );
  return new Map(read.flatMap(([node, value]) => (value === null ? [] : [[node, value] as const])));
}

function filled(folder: Folder, values: Values): Folder {
  const fill =
    (behind: string) =>
    (child: RecipeNode): RecipeNode => {
      const value = values.get(`${behind}/${child.name}`);
      return value === undefined ? child : { name: child.name, stat: value.stat, value: value.data };
    };
  const beside = Object.fromEntries(
    Object.entries(folder.beside ?? {}).map(([behind, children]) => [behind, children.map(fill(behind))]),
  );
  return { ...folder, children: folder.children.map(fill('')), ...(folder.beside === undefined ? {} : { beside }) };
}

interface Parent {
  readonly path: string;
  readonly stat: Stat;
  /** The number of children ever created, if it is known. */
  readonly made: number | null;
}

function coordinationOf({ path, stat, made }: Parent, recipe: Recipe, read: Values, wish: LookWish): Coordination {
  const { waitingMax, nowMs } = wish;
  const { kind, confidence, madeBy, holders, waiting, limit, untilMs } = recipe;
  const participant = participantAt(path === '/' ? '' : path, read, kind);
  const inLine = kind === 'lock' || kind === 'readWriteLock';
  return {
    path,
    kind,
    confidence,
    product: null,
    madeBy,
    limit,
    untilMs,
    holders: holdersShown(recipe, wish).map(participant),
    holdersTotal: kind === 'sequence' ? stat.numChildren : holders.length,
    waiting: waiting.slice(0, waitingMax).map(participant),
    waitingTotal: waiting.length,
    usualMs:
      inLine && made !== null && made >= MADE_MIN ? Math.max(0, Math.round((nowMs - Number(stat.ctime)) / made)) : null,
    ...(kind === 'sequence' && made !== null ? { nextNumber: made } : {}),
  };
}

const participantAt =
  (above: string, read: Values, kind: Recipe['kind']) =>
  (place: Place): Participant => {
    const { node, mode, who } = place;
    // In a group, all members were classified with the stat of the first one, so use a stat only if this znode was
    // actually read.
    const stat = node === '' ? place.stat : (read.get(node)?.stat ?? null);
    return {
      node: above + node,
      mode,
      who: node === '' || read.has(node) ? who : null,
      session: stat === null || stat.ephemeralOwner === 0n ? null : stat.ephemeralOwner,
      lasting: stat === null ? null : stat.ephemeralOwner === 0n,
      sinceMs: stat === null ? null : Number(stat.ctime),
      address: null,
      server: null,
      connected: null,
      expiresAtMs: null,
      instance: kind === 'nameTable' ? nameAt(node, read) : instanceAt(node, read),
    };
  };

const nameAt = (node: string, read: Values): Participant['instance'] => ({
  id: nodeName(node),
  address: readAddresses(read.get(node)?.data)?.join(', ') ?? '',
  enabled: true,
  says: [],
});

function instanceAt(node: string, read: Values): Participant['instance'] {
  const found = readInstance({ name: nodeName(node), value: read.get(node)?.data });
  if (found === null) return null;
  const { id, address, enabled, says, framework } = found;
  return {
    id,
    address,
    enabled,
    says: says.map(([name, value]) => ({ name, value })),
    ...(framework && { framework }),
  };
}
