/**
 * Determines whether a znode is a lock, an election, a queue or another recipe. It reads only what is needed to name
 * the current holders and the next waiters.
 */

import type { DetectedRecipe, RecipeParticipantDetails } from '../contract.ts';
import type { DubboService } from '../../lenses/core/dubbo/registry.ts';
import { getOwnerSession, isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { parseServiceInstance } from '#core/recipes/service-instance.ts';
import { SINGLE_ZNODE_ELECTION_PATTERNS } from '#core/recipes/recipe-node-names.ts';
import { parseAddressList } from '#core/recipes/recognize-naming.ts';
import type {
  RecipeParentNode,
  RecognizedRecipeParticipant,
  RecognizedRecipe,
  RecipeChildNode,
} from '#core/recipes/types.ts';
import { recognizeRecipe } from '#core/recipes/recognize.ts';
import type { NodeChildListing, BudgetedNodeReader } from '#app/shared/service/znodes/budgeted-reader.ts';

export interface RecipeInspectOptions {
  /**
   * `holdersMax` is the maximum number of holders whose znodes are read. `waitingMax` is the same limit for waiters.
   */
  readonly holdersMax: number;
  readonly waitingMax: number;
  readonly watch: boolean;
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
}

export type RecipeInspectResult =
  /**
   * The znode is the parent of a recipe. `names` lists its children that do not take part in that recipe. Each of them
   * may be a separate lock.
   */
  | { readonly kind: 'found'; readonly found: RecipeMatch; readonly names: readonly string[] }
  /** The znode is not a recipe. `names` lists its children, or is null if there are too many to list. */
  | { readonly kind: 'folder'; readonly stat: Stat; readonly names: readonly string[] | null };

export interface RecipeMatch {
  readonly coordination: DetectedRecipe;
  readonly recipe: RecognizedRecipe;
  /** The paths of other znodes that are part of this recipe, and so are not reported as separate locks. */
  readonly coveredPaths: readonly string[];
  /** For a Dubbo interface, the details that the Dubbo lens has read. */
  readonly dubbo?: DubboService;
}

/** The usual number of requests of `inspectRecipeNode`: a stat, a child list and a few participants. */
export const REQUESTS_PER_INSPECTION = 6;
/**
 * The average time for which a lock is held is estimated only after at least this many lock znodes have been created
 * under its parent.
 */
const MIN_SAMPLES_FOR_HOLD_TIME = 10;
/** The maximum number of znodes shown for an ID sequence. The newest ones are shown. */
const MAX_SEQUENCE_NODES_SHOWN = 5;

/**
 * Checks whether a znode and its children form a recipe, such as a lock or a queue.
 *
 * @returns Null if the znode does not exist or is unreadable, or if the reader has reached its limit on requests.
 */
export async function inspectRecipeNode(
  reader: BudgetedNodeReader,
  path: string,
  options: RecipeInspectOptions,
): Promise<RecipeInspectResult | null> {
  const listed = await reader.list(path, options.watch);
  if (listed === null) return null;
  const { stat, names } = listed;
  const folder = await readParentNode(reader, path, listed, options.watch);
  const first = folder && recognizeRecipe(folder);
  if (folder === null || first === null) return { kind: 'folder', stat, names };
  let read = await readParticipants(reader, path, selectParticipants(first, options));
  let recipe = recognizeRecipe(withValues(folder, read));
  // The child names suggested one recipe, but the values show another. Read the znodes that the real recipe needs, then
  // classify again.
  if (recipe !== null && recipe.kind !== first.kind) {
    read = new Map([
      ...read,
      ...(await readParticipants(
        reader,
        path,
        selectParticipants(recipe, options).filter(({ node }) => !read.has(node)),
      )),
    ]);
    recipe = recognizeRecipe(withValues(folder, read));
  }
  if (recipe === null) return { kind: 'folder', stat, names };
  return {
    kind: 'found',
    names: listOtherChildren(recipe, folder),
    found: {
      recipe,
      coveredPaths: Object.keys(folder.beside ?? {}).map((suffix) => appendToPath(path, suffix)),
      coordination: toDetectedRecipe(
        { path, stat, createdCount: reader.countCreatedChildren(stat) },
        recipe,
        read,
        options,
      ),
    },
  };
}

const appendToPath = (path: string, suffix: string): string =>
  path === '/' && suffix.startsWith('/') ? suffix : path + suffix;

function listOtherChildren({ kind, holders, waiting }: RecognizedRecipe, { children }: RecipeParentNode): string[] {
  if (kind !== 'lock' && kind !== 'readWriteLock' && kind !== 'election') return [];
  const participants = new Set([...holders, ...waiting].map(({ node }) => node));
  return children.map(({ name }) => name).filter((name) => !participants.has(`/${name}`));
}

const selectHolders = (
  { kind, holders }: RecognizedRecipe,
  { holdersMax }: RecipeInspectOptions,
): readonly RecognizedRecipeParticipant[] =>
  holders.slice(0, kind === 'sequence' ? MAX_SEQUENCE_NODES_SHOWN : holdersMax);
const selectParticipants = (recipe: RecognizedRecipe, options: RecipeInspectOptions): RecognizedRecipeParticipant[] => [
  ...selectHolders(recipe, options),
  ...recipe.waiting.slice(0, options.waitingMax),
];

/** Reads enough about a znode and its children to classify it. Returns null if it is clearly not a recipe. */
async function readParentNode(
  reader: BudgetedNodeReader,
  path: string,
  { stat, names }: NodeChildListing,
  watch: boolean,
): Promise<RecipeParentNode | null> {
  if (stat.cversion === 0 && SINGLE_ZNODE_ELECTION_PATTERNS.some((each) => each.path.test(path))) {
    const own = await reader.read(path);
    return own && { path, stat: own.stat, value: own.data, children: [] };
  }
  if (names === null || names.length === 0) return { path, stat, children: [] };

  const folder: RecipeParentNode = { path, stat, children: names.map((name) => ({ name })) };
  const guess = recognizeRecipe(folder);
  if (guess === null) return classifyByFirstChild(reader, folder);
  if (guess.wants.length === 0) return folder;

  const related: Record<string, readonly RecipeChildNode[]> = {};
  const missing: string[] = [];
  const lists = await Promise.all(
    guess.wants.map(async (suffix) => ({
      suffix,
      below: (await reader.list(appendToPath(path, suffix), watch))?.names,
    })),
  );
  for (const { suffix, below } of lists) {
    // If a child that the recipe needs exists but its children cannot be listed, give up. Treating that child as empty
    // would give a wrong result.
    if (below == null && names.includes(suffix.slice(1))) return null;
    if (below == null) missing.push(suffix);
    related[suffix] = (below ?? []).map((name) => ({ name }));
  }

  // Read the parent's data only for a kazoo semaphore, which stores its maximum number of holders there. Curator stores
  // nothing useful in a parent znode.
  const value = guess.wants.includes('-__lock__') ? (await reader.read(path))?.data : undefined;
  return { ...folder, beside: related, missing, value };
}

/**
 * Determines which recipe a parent znode belongs to by reading the stat and data of its first child. The other children
 * are assumed to be of the same kind. This is needed for group members and service instances, whose names follow no
 * pattern.
 */
async function classifyByFirstChild(
  reader: BudgetedNodeReader,
  folder: RecipeParentNode,
): Promise<RecipeParentNode | null> {
  const [first] = folder.children;
  const read = first && (await reader.read(`${folder.path === '/' ? '' : folder.path}/${first.name}`));
  if (first == null || read == null || read.stat.numChildren > 0) return null;
  const known = { name: first.name, stat: read.stat, value: read.data };
  if (recognizeRecipe({ ...folder, children: [known] }) === null) return null;
  return {
    ...folder,
    children: folder.children.map((child) => (child === first ? known : { ...child, stat: read.stat })),
  };
}

type NodeValues = ReadonlyMap<string, { readonly stat: Stat; readonly data: Uint8Array | null }>;

async function readParticipants(
  reader: BudgetedNodeReader,
  path: string,
  participants: readonly RecognizedRecipeParticipant[],
): Promise<NodeValues> {
  const pathPrefix = path === '/' ? '' : path;
  const wanted = participants.filter(({ node }) => node !== '');
  const read = await reader.map(
    wanted,
    undefined,
    async ({ node }) => [node, await reader.read(pathPrefix + node)] as const,
  );
  return new Map(read.flatMap(([node, value]) => (value === null ? [] : [[node, value] as const])));
}

function withValues(folder: RecipeParentNode, values: NodeValues): RecipeParentNode {
  const fill =
    (suffix: string) =>
    (child: RecipeChildNode): RecipeChildNode => {
      const value = values.get(`${suffix}/${child.name}`);
      return value === undefined ? child : { name: child.name, stat: value.stat, value: value.data };
    };
  const related = Object.fromEntries(
    Object.entries(folder.beside ?? {}).map(([suffix, children]) => [suffix, children.map(fill(suffix))]),
  );
  return {
    ...folder,
    children: folder.children.map(fill('')),
    ...(folder.beside === undefined ? {} : { beside: related }),
  };
}

interface Parent {
  readonly path: string;
  readonly stat: Stat;
  /** The number of children ever created, if it is known. */
  readonly createdCount: number | null;
}

function toDetectedRecipe(
  { path, stat, createdCount }: Parent,
  recipe: RecognizedRecipe,
  read: NodeValues,
  options: RecipeInspectOptions,
): DetectedRecipe {
  const { waitingMax, nowMs } = options;
  const { kind, confidence, madeBy, holders, waiting, limit, untilMs } = recipe;
  const participant = createParticipantMapper(path === '/' ? '' : path, read, kind);
  const hasWaitQueue = kind === 'lock' || kind === 'readWriteLock';
  return {
    path,
    kind,
    confidence,
    product: null,
    madeBy,
    limit,
    untilMs,
    holders: selectHolders(recipe, options).map(participant),
    holdersTotal: kind === 'sequence' ? stat.numChildren : holders.length,
    waiting: waiting.slice(0, waitingMax).map(participant),
    waitingTotal: waiting.length,
    usualMs:
      hasWaitQueue && createdCount !== null && createdCount >= MIN_SAMPLES_FOR_HOLD_TIME
        ? Math.max(0, Math.round((nowMs - Number(stat.ctime)) / createdCount))
        : null,
    ...(kind === 'sequence' && createdCount !== null ? { nextNumber: createdCount } : {}),
  };
}

const createParticipantMapper =
  (pathPrefix: string, read: NodeValues, kind: RecognizedRecipe['kind']) =>
  (entry: RecognizedRecipeParticipant): RecipeParticipantDetails => {
    const { node, mode, who } = entry;
    // Use a stat only if it was read from this znode. For a group, `entry.stat` may be a copy of the first member's
    // stat, which `classifyByFirstChild` assigns to all members.
    const stat = node === '' ? entry.stat : (read.get(node)?.stat ?? null);
    return {
      node: pathPrefix + node,
      mode,
      who: node === '' || read.has(node) ? who : null,
      session: stat === null ? null : getOwnerSession(stat),
      persistent: stat === null ? null : !isEphemeralStat(stat),
      sinceMs: stat === null ? null : Number(stat.ctime),
      address: null,
      server: null,
      connected: null,
      expiresAtMs: null,
      instance: kind === 'nameTable' ? toNameTableEntry(node, read) : toServiceInstance(node, read),
    };
  };

const toNameTableEntry = (node: string, read: NodeValues): RecipeParticipantDetails['instance'] => ({
  id: getZnodeName(node),
  address: parseAddressList(read.get(node)?.data)?.join(', ') ?? '',
  enabled: true,
  metadata: [],
});

function toServiceInstance(node: string, read: NodeValues): RecipeParticipantDetails['instance'] {
  const found = parseServiceInstance({ name: getZnodeName(node), value: read.get(node)?.data });
  if (found === null) return null;
  const { id, address, enabled, metadata, framework } = found;
  return {
    id,
    address,
    enabled,
    metadata: metadata.map(([name, value]) => ({ name, value })),
    ...(framework && { framework }),
  };
}
