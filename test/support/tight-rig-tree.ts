/** The znodes that the tight rig adds. In each subtree the small ones sort first, so that a sample of them misleads. */

import { createSeededRandom, randomIntBelow, type Random } from '#core/base/random.ts';

const DEFAULT_TREE = {
  seed: 1,
  /** Solr collections with a state.json of about 1 kB. */
  smallCollections: 200,
  /** Solr collections with a state.json of 550 kB, which G1 rounds up to 1 MB. */
  largeCollections: 40,
  /** Values of 900 kB below `/blobs`, after ten times as many small ones. */
  largeValues: 40,
  /** Empty lock parents below `/leaked/locks`. */
  leakedLocks: 50_000,
  lockNameLength: 42,
  /** The children of `/jobs/queue`. */
  queueLength: 18_000,
  /** Children of `/names` with 1,000 names of 1,100 characters each, after 600 with two short names. */
  longNameParents: 8,
  /** For each number, `/hidden/NUMBER` has 700 children. Only one is a parent, of that many names of 1,100 characters. */
  hiddenLongNames: [] as readonly number[],
  /** Znodes below `/mixed`, whose value sizes, child counts and name lengths have Pareto distributions. */
  mixedZnodes: 3_000,
  /** Further znodes without data, parents first. */
  paths: [] as readonly string[],
};

export type TightTree = Readonly<typeof DEFAULT_TREE>;
export type SeededZnode = readonly [path: string, data?: Uint8Array];

/** A base for a tree with only one case. */
export const EMPTY_TIGHT_TREE: TightTree = {
  ...DEFAULT_TREE,
  smallCollections: 0,
  largeCollections: 0,
  largeValues: 0,
  leakedLocks: 0,
  queueLength: 0,
  longNameParents: 0,
  mixedZnodes: 0,
};

export const TIGHT_PATHS = {
  collections: '/solr/collections',
  liveNodes: '/solr/live_nodes',
  largeValues: '/blobs',
  locks: '/leaked/locks',
  queue: '/jobs/queue',
  longNames: '/names',
  mixed: '/mixed',
} as const;

/** The live nodes of the recording `solr-healthy`. */
const SOLR_PORTS = [17_364, 17_365, 17_366];
const LARGE_STATE_SHARDS = 600;
const LARGE_STATE_BYTES = 550_000;
const LARGE_VALUE_BYTES = 900_000;
const SHORT_NAME_PARENTS = 600;
const HIDING_SIBLINGS = 700;

const pad = (index: number, digits = 4): string => String(index).padStart(digits, '0');
export const getQueueItemPath = (sequence: number): string => `${TIGHT_PATHS.queue}/queue-${pad(sequence, 10)}`;

function createHex(random: Random, length: number): string {
  return Array.from({ length }, () => randomIntBelow(random, 16).toString(16)).join('');
}

function createSolrState(name: string, shardCount: number): string {
  const createReplica = (shard: number, port: number, index: number): [string, object] => [
    `core_node${shard * SOLR_PORTS.length + index}`,
    {
      core: `${name}_shard${shard}_replica_n${index}`,
      node_name: `127.0.0.1:${port}_solr`,
      base_url: `http://127.0.0.1:${port}/solr`,
      type: 'NRT',
      state: 'active',
      ...(index === 0 ? { leader: 'true' } : {}),
    },
  ];
  const shards = Array.from({ length: shardCount }, (_, shard): [string, object] => [
    `shard${shard}`,
    { state: 'active', replicas: Object.fromEntries(SOLR_PORTS.map((port, at) => createReplica(shard, port, at))) },
  ]);
  return JSON.stringify({ [name]: { configName: '_default', shards: Object.fromEntries(shards) } }, null, 2);
}

function* listCollections({ smallCollections, largeCollections }: TightTree): Iterable<SeededZnode> {
  for (let index = 0; index < smallCollections + largeCollections; index++) {
    const isSmall = index < smallCollections;
    const name = isSmall ? `app-${pad(index)}` : `tenant-${pad(index - smallCollections)}`;
    const state = isSmall
      ? createSolrState(name, 1)
      : createSolrState(name, LARGE_STATE_SHARDS).padEnd(LARGE_STATE_BYTES);
    yield [`${TIGHT_PATHS.collections}/${name}/state.json`, Buffer.from(state)];
  }
}

const createLongName = (random: Random): string => createHex(random, 20).padEnd(1_100, '%26key%3Dvalue');

function* listLongNames({ longNameParents }: TightTree, random: Random): Iterable<SeededZnode> {
  for (let parent = 0; parent < (longNameParents > 0 ? SHORT_NAME_PARENTS : 0); parent++)
    for (const name of ['a', 'b']) yield [`${TIGHT_PATHS.longNames}/group-${pad(parent)}/${name}`];
  for (let parent = 0; parent < longNameParents; parent++)
    for (let child = 0; child < 1_000; child++)
      yield [`${TIGHT_PATHS.longNames}/urls-${pad(parent)}/${createLongName(random)}`];
}

function* listHiddenParents({ hiddenLongNames }: TightTree, random: Random): Iterable<SeededZnode> {
  for (const count of hiddenLongNames) {
    const getPath = (index: number): string => `/hidden/${count}/service-${pad(index)}`;
    for (let index = 0; index < HIDING_SIBLINGS; index++) yield [getPath(index)];
    for (let child = 0; child < count; child++) yield [`${getPath(HIDING_SIBLINGS - 50)}/${createLongName(random)}`];
  }
}

function* listMixed({ mixedZnodes }: TightTree, random: Random, text: Buffer): Iterable<SeededZnode> {
  const drawPareto = (min: number, max: number, shape: number): number =>
    Math.min(max, Math.floor(min / (1 - random.uint32() / 2 ** 32) ** (1 / shape)));
  const paths: string[] = [TIGHT_PATHS.mixed];
  while (paths.length <= mixedZnodes) {
    const parent = paths[randomIntBelow(random, paths.length)];
    for (let count = drawPareto(2, 1_000, 0.8); count > 0 && paths.length <= mixedZnodes; count--) {
      const path = `${parent}/${`n${paths.length}`.padEnd(drawPareto(6, 500, 1.2), '-name')}`;
      paths.push(path);
      yield [path, text.subarray(0, drawPareto(20, LARGE_VALUE_BYTES, 0.6))];
    }
  }
}

/** Lists the znodes, without the parents that have no data. The same options always give the same tree. */
export function* listTightZnodes(options: Partial<TightTree>): Iterable<SeededZnode> {
  const tree = { ...DEFAULT_TREE, ...options };
  const random = createSeededRandom(tree.seed);
  const text = Buffer.from(createHex(random, LARGE_VALUE_BYTES).replaceAll(/(.{79})./g, '$1\n'));
  for (const path of Object.values(TIGHT_PATHS)) yield [path];
  yield* listCollections(tree);
  for (let index = 0; index < 10 * tree.largeValues; index++)
    yield [`${TIGHT_PATHS.largeValues}/index-${pad(index)}`, text.subarray(index, index + 60)];
  for (let index = 0; index < tree.largeValues; index++) yield [`${TIGHT_PATHS.largeValues}/model-${pad(index)}`, text];
  const lockSuffix = createHex(random, tree.lockNameLength - 'order-00000000-'.length);
  for (let index = 0; index < tree.leakedLocks; index++)
    yield [`${TIGHT_PATHS.locks}/order-${pad(index, 8)}-${lockSuffix}`];
  for (let index = 0; index < tree.queueLength; index++) yield [getQueueItemPath(index), Buffer.from(`job ${index}`)];
  yield* listLongNames(tree, random);
  yield* listMixed(tree, random, text);
  yield* listHiddenParents(tree, random);
  for (const path of new Set(tree.paths)) yield [path];
}
