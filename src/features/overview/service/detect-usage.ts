/**
 * Detects what an ensemble is used for. In order of importance, it looks for known products, locks, elections,
 * services, queues and configuration. It reads only commonly used paths, sends at most MAX_READS requests, and skips
 * unreadable znodes.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { DetectedUsage } from '../contract.ts';
import { isDubboInstance } from '../core/dubbo-instance.ts';
import { reportDenied, reportLimit, type IncompleteReasons } from '#core/model/completeness.ts';
import { isEphemeralStat, type Stat } from '#core/model/stat.ts';
import { joinPath, getZnodeName } from '#core/model/znode-path.ts';
import { recognizeRecipe } from '#core/recipes/recognize.ts';
import { extractParticipantIdentity } from '#core/recipes/participant-identity.ts';
import { parseServiceInstance } from '#core/recipes/service-instance.ts';
import { BudgetedNodeReader, type NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import {
  findPathsInNamespaces,
  MAX_CHILDREN_OF_APP_NAMESPACE,
  reportSkippedNamespaces,
} from '#app/shared/core/discovery/namespaces.ts';
import { PRODUCT_MARKER_PATHS, WELL_KNOWN_NODE_NAMES } from '#app/shared/core/discovery/well-known.ts';

/**
 * The maximum number of requests for detecting what an ensemble is used for. It is enough to detect every supported
 * use. A typical ensemble needs about a third of this number.
 */
const MAX_READS = 104;
/** The usual number of requests for one path. */
const READS_PER_USAGE = 12;
const MAX_INSPECTED_LOCKS = 5;
const MAX_LOCKS_SHOWN = 3;
const MAX_SERVICES_SHOWN = 3;

/** Returns whether a lock or its holder znode belongs to a known product, such as Kafka. */
type OwnershipCheck = (path: string, holder: string) => Promise<boolean>;

interface UsageReader extends Pick<BudgetedNodeReader, 'list' | 'read'> {
  readonly isOwnedByProduct: OwnershipCheck;
}

/**
 * Detects what an ensemble is used for, such as locks, elections or known products.
 *
 * @throws Any error of the source except KeeperError.
 */
export async function detectEnsembleUseCases(
  nodes: NodeReadOperations,
  signal: CancelSignal,
  isOwnedByProduct: OwnershipCheck = () => Promise.resolve(false),
): Promise<{ usages: DetectedUsage[]; children: number; unreadable: string[]; incomplete: IncompleteReasons }> {
  const budget = new BudgetedNodeReader(nodes, MAX_READS);
  const reader: UsageReader = {
    list: (path) => budget.list(path, true, MAX_CHILDREN_OF_APP_NAMESPACE),
    read: (path) => budget.read(path),
    isOwnedByProduct,
  };
  const root = await reader.list('/');
  const names = new Set(root?.names);
  const found: (DetectedUsage | null)[] = [];
  for (const { product, path } of PRODUCT_MARKER_PATHS)
    if (names.has(path.slice(1))) found.push({ kind: 'product', path, product });
  const nested = await findPathsInNamespaces(
    [...names],
    Object.values(WELL_KNOWN_NODE_NAMES).flat(),
    async (path) => (await reader.list(path))?.names,
  );
  const detectors = Object.entries(DETECTORS) as [keyof typeof WELL_KNOWN_NODE_NAMES, UsageDetector][];
  const detections = [[...names].map((name) => `/${name}`), nested].flatMap((paths) =>
    detectors.flatMap(([kind, detect]) =>
      WELL_KNOWN_NODE_NAMES[kind]
        .flatMap((name) => paths.filter((each) => getZnodeName(each) === name))
        .map((path) => ({ detect, path })),
    ),
  );
  found.push(...(await budget.map(detections, signal, ({ detect, path }) => detect(reader, path), READS_PER_USAGE)));
  return {
    usages: found.filter((one) => one !== null),
    children: root?.stat.numChildren ?? 0,
    unreadable: budget.unreadable,
    incomplete: [
      ...reportLimit(root?.names === null, 'children', MAX_CHILDREN_OF_APP_NAMESPACE, '/'),
      ...reportSkippedNamespaces([...names]),
      ...reportLimit(budget.isBudgetSpent, 'requests', MAX_READS),
      ...budget.skipped.slice(0, 1),
      ...reportDenied(budget.unreadable),
    ],
  };
}

type UsageDetector = (reader: UsageReader, path: string) => Promise<DetectedUsage | null>;

const DETECTORS: Readonly<Record<keyof typeof WELL_KNOWN_NODE_NAMES, UsageDetector>> = {
  locks: detectLocks,
  election: detectElection,
  services: detectServices,
  async queue(reader, path) {
    const listed = await reader.list(path);
    return listed === null || listed.stat.numChildren === 0
      ? null
      : { kind: 'queue', path, waiting: listed.stat.numChildren };
  },
  async config(reader, path) {
    const listed = await reader.list(path);
    return listed === null || listed.stat.numChildren === 0
      ? null
      : { kind: 'config', path, entries: listed.stat.numChildren };
  },
};

/**
 * Returns the names of the contenders of a lock or election, with the holder first. The list is empty if the znode is
 * not a lock or an election.
 */
function listContenders(path: string, names: readonly string[]): readonly string[] {
  const recipe = recognizeRecipe({ path, children: names.map((name) => ({ name })) });
  if (recipe === null || recipe.wants.length > 0 || !['lock', 'readWriteLock', 'election'].includes(recipe.kind))
    return [];
  return [...recipe.holders, ...recipe.waiting].map(({ node }) => node.slice(1));
}

type Holder = Extract<DetectedUsage, { kind: 'election' }>['leader'];

/**
 * Reads the znode of the first contender, and returns that contender as the holder. The result also says how certain it
 * is that `path` is a lock or an election. Returns null if `path` is neither.
 */
async function readHolder(reader: UsageReader, path: string, contenders: readonly string[]): Promise<Holder | null> {
  const [name = ''] = contenders;
  const node = await reader.read(joinPath(path, name));
  // If the znode was just deleted or is unreadable, assume that it is ephemeral, as recipes normally create it.
  // Assuming a persistent znode could cause a false warning.
  const ephemeral = node === null || isEphemeralStat(node.stat);
  if (!ephemeral && (await reader.isOwnedByProduct(path, joinPath(path, name)))) return null;
  // A persistent holder makes it doubtful that this is a lock, so also read the last contender. If that znode is
  // ephemeral, real clients are using the lock.
  const last = ephemeral || contenders.length === 1 ? null : await reader.read(joinPath(path, contenders.at(-1) ?? ''));
  const statAt = (at: number): Stat | undefined =>
    at === 0 ? node?.stat : at === contenders.length - 1 ? last?.stat : undefined;
  const recipe = recognizeRecipe({ path, children: contenders.map((each, at) => ({ name: each, stat: statAt(at) })) });
  return recipe && { who: extractParticipantIdentity(node?.data) ?? name, ephemeral, confidence: recipe.confidence };
}

async function detectLocks(reader: UsageReader, path: string): Promise<DetectedUsage | null> {
  const listed = await reader.list(path);
  if (listed === null) return null;
  const names = listed.names ?? [];

  // First check whether the path itself is a lock. Otherwise treat each of its children as a possible lock.
  const directContenders = listContenders(path, names);
  const inspected = directContenders.length > 0 ? [''] : names.slice(0, MAX_INSPECTED_LOCKS);

  const queues: { readonly name: string; readonly at: string; readonly line: readonly string[] }[] = [];
  let isComplete = listed.names !== null && (directContenders.length > 0 || inspected.length === names.length);
  const lists = await Promise.all(
    inspected.map(async (name) => (name === '' ? listed : reader.list(joinPath(path, name)))),
  );
  for (const [index, name] of inspected.entries()) {
    const at = name === '' ? path : joinPath(path, name);
    const children = lists[index];
    const contenders = listContenders(at, children?.names ?? []);
    if (contenders.length > 0) queues.push({ name, at, line: contenders });
    // This child has no contenders, but may still contain held locks: it could be unreadable, a semaphore, or the
    // parent of further locks. So the number of held locks is unknown.
    else if (children?.stat.numChildren !== 0) isComplete = false;
  }

  const shown = queues.toSorted((a, b) => b.line.length - a.line.length).slice(0, MAX_LOCKS_SHOWN);
  const holders = await Promise.all(shown.map(({ at, line }) => readHolder(reader, at, line)));
  const locks = shown.flatMap(({ name, line }, index) => {
    const holder = holders[index];
    return holder == null ? [] : [{ name, holder, waiting: line.length - 1 }];
  });
  return {
    kind: 'locks',
    path,
    locks,
    held: isComplete ? queues.length - (shown.length - locks.length) : null,
  };
}

async function detectElection(reader: UsageReader, path: string): Promise<DetectedUsage | null> {
  const contenders = listContenders(path, (await reader.list(path))?.names ?? []);
  const leader = contenders.length === 0 ? null : await readHolder(reader, path, contenders);
  return leader && { kind: 'election', path, leader, standby: contenders.length - 1 };
}

async function detectServices(reader: UsageReader, path: string): Promise<DetectedUsage | null> {
  const listed = await reader.list(path);
  if (listed === null || listed.stat.numChildren === 0) return null;
  const services = [];
  const samples: string[] = [];
  const names = (listed.names ?? []).slice(0, MAX_SERVICES_SHOWN);
  const lists = await Promise.all(names.map((name) => reader.list(joinPath(path, name))));
  for (const [index, name] of names.entries()) {
    const instances = lists[index];
    services.push({ name, instances: instances?.stat.numChildren ?? null });
    if (instances?.names?.[0] !== undefined) samples.push(joinPath(joinPath(path, name), instances.names[0]));
  }
  const isDubbo = await areDubboInstances(reader, samples);
  return {
    kind: 'services',
    path,
    services,
    more: listed.stat.numChildren - services.length,
    ...(isDubbo && { isDubbo }),
  };
}

/** Dubbo 3 registers each application in `/services`, with its `host:port` as the name of the instance's znode. */
async function areDubboInstances(reader: UsageReader, paths: readonly string[]): Promise<boolean> {
  if (paths.length === 0 || !paths.every((path) => /:\d+$/.test(path))) return false;
  const nodes = await Promise.all(paths.map(reader.read));
  return paths.every((path, index) => {
    const instance = parseServiceInstance({ name: getZnodeName(path), value: nodes[index]?.data ?? null });
    return isDubboInstance(
      instance?.framework,
      instance?.metadata.map(([name]) => name),
    );
  });
}
