/** Looks at one folder: is it a lock, an election, a queue? Reads no more than is needed to say who has it and who is next. */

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
  /** So many of those who have it are read, and of those who wait. */
  readonly holdersMax: number;
  readonly waitingMax: number;
  readonly watch: boolean;
  /** Wall clock, ms. */
  readonly nowMs: number;
}

export type Looked =
  /** `names` are the children of a lock that take no part in it. They may be locks of their own. */
  | { readonly kind: 'found'; readonly found: Found; readonly names: readonly string[] }
  /** A folder of other folders, or of nodes that are none of ours; `names` null: too many. */
  | { readonly kind: 'folder'; readonly stat: Stat; readonly names: readonly string[] | null };

export interface Found {
  readonly coordination: Coordination;
  readonly recipe: Recipe;
  /** Other nodes that belong to it: they are not told as locks of their own. */
  readonly covers: readonly string[];
  /** Of a Dubbo interface: what the Dubbo lens makes of it. */
  readonly dubbo?: Service;
}

const AT_ONCE_MAX = 16;
/** Fewer were made there than say how long one has it. */
const MADE_MIN = 10;
/** Of the names that a sequence has given. */
const NEWEST_SHOWN = 5;

/** @returns null for a node that is not there, or may not be read */
export async function lookAt(reader: NodeReader, path: string, wish: LookWish): Promise<Looked | null> {
  const listed = await reader.list(path, wish.watch);
  if (listed === null) return null;
  const { stat, names } = listed;
  const folder = await folderOf(reader, path, listed, wish.watch);
  const first = folder && recognise(folder);
  if (folder === null || first === null) return { kind: 'folder', stat, names };
  let read = await readPlaces(reader, path, shownOf(first, wish));
  let recipe = recognise(filled(folder, read));
  // By its names it was a line, of which others are shown than of what it is.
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

/** As much of a folder as tells what it is; null for one that is none of ours at a glance. */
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
    // What is there and was not read is not empty.
    if (below == null && names.includes(behind.slice(1))) return null;
    if (below == null) missing.push(behind);
    beside[behind] = (below ?? []).map((name) => ({ name }));
  }
  // A semaphore of kazoo's has its limit as its value; Curator's folders have none that counts.
  const value = guess.wants.includes('-__lock__') ? (await reader.read(path))?.data : undefined;
  return { ...folder, beside, missing, value };
}

/** Names alone do not tell members of a group, and instances of a service: what the first one is, the others are. */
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
    // Of a group, the one that was read stood for the others.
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
