/**
 * Finds the owners of ephemeral znodes by reading the tree, for servers that do not allow the `dump` command. The quick
 * scan samples the well-known paths, and the full scan visits every znode. Neither sets watches.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { formatCount } from '#core/base/units.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ReadWithheldError } from '#core/client/read-policy.ts';
import { clientMessages } from '#core/messages/client.ts';
import { reportDenied, reportLimit, toIncompleteReason, type IncompleteReasons } from '#core/model/completeness.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import { HUGE_LIST_CHILDREN, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { getOwnerSession, type Stat } from '#core/model/stat.ts';
import { isInSubtree, joinPath } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { openLiveScanSource } from '#app/shared/service/znodes/scan-source.ts';
import { findPathsInNamespaces, MAX_CHILDREN_OF_APP_NAMESPACE } from '#app/shared/core/discovery/namespaces.ts';
import {
  HBASE_ROOT_NAMES,
  KAFKA_ROOT_NAMES,
  PRODUCT_MARKER_PATHS,
  WELL_KNOWN_NODE_NAMES,
} from '#app/shared/core/discovery/well-known.ts';
import { MAX_PARSED_BYTES, parseClientIdentityHint, type ClientIdentityHint } from './client-name.ts';

const MAX_READS = 300;
/** The full scan reads the data of this many znodes of each session, which may name the client. */
const MAX_VALUES_PER_SESSION = 3;
/** The maximum number of children that are read under one znode. */
const MAX_SAMPLED_CHILDREN = 100;
/** These top-level znodes are not expected to have ephemeral descendants. */
const SKIPPED_ROOTS = ['zookeeper', ...WELL_KNOWN_NODE_NAMES.config];

export const mayNameClient = (stat: Stat): boolean =>
  getOwnerSession(stat) !== null && stat.dataLength > 0 && stat.dataLength <= MAX_PARSED_BYTES;

/** Collects the result of a scan, so that a scan that ends early still has one. */
export class EphemeralOwners {
  readonly ephemerals = new Map<bigint, string[]>();
  readonly hints = new Map<bigint, ClientIdentityHint>();
  #firstDenied: string | null = null;
  #deniedCount = 0;
  #firstWide: { readonly path: string; readonly count: string } | undefined;
  #withheld: ReadWithheldError | undefined;
  readonly #maxChildren: number;

  /** @param isCommand Whether the user has typed a command. A view scans by itself. */
  constructor(isCommand = false) {
    this.#maxChildren = isCommand ? HUGE_LIST_CHILDREN : WIDE_PARENT_CHILDREN;
  }

  /** Records a znode if it is ephemeral. */
  add(path: string, stat: Stat | null, data: Uint8Array | null): void {
    const owner = stat && getOwnerSession(stat);
    if (owner === null) return;
    const paths = this.ephemerals.get(owner) ?? [];
    paths.push(path);
    this.ephemerals.set(owner, paths);
    this.hints.set(owner, { ...parseClientIdentityHint(data), ...withoutNulls(this.hints.get(owner)) });
  }

  addDenied(path: string): void {
    this.#firstDenied ??= path;
    this.#deniedCount++;
  }

  /** Returns whether a scan that the user has not confirmed may list a znode. If not, the result names it. */
  admitList(path: string, { numChildren }: Pick<Stat, 'numChildren'>): boolean {
    if (numChildren > this.#maxChildren) this.#firstWide ??= { path, count: formatCount(numChildren) };
    return numChildren <= this.#maxChildren;
  }

  /** Returns null if the server or the read policy refuses the read, and records why. A denial counts only with a path. */
  async tryRead<T>(path: string | null, reply: Promise<T>): Promise<T | null> {
    try {
      return await reply;
    } catch (error) {
      if (error instanceof ReadWithheldError) this.#withheld ??= error;
      else if (!(error instanceof KeeperError)) throw error;
      else if (error.code === 'NoAuth' && path !== null) this.addDenied(path);
      return null;
    }
  }

  /** The reasons why znodes were left out. */
  get skipped(): IncompleteReasons {
    return [
      ...(this.#firstWide
        ? [{ kind: 'withheld', cause: clientMessages.wideParentSkipped(this.#firstWide) } as const]
        : []),
      ...(this.#withheld === undefined ? [] : [toIncompleteReason(this.#withheld)]),
      ...reportDenied(this.#firstDenied === null ? [] : [this.#firstDenied], this.#deniedCount),
    ];
  }
}

/**
 * Scans every znode, and returns the reasons why `owners` is incomplete. A failure or a cancellation is such a reason.
 *
 * @param maxNodes Infinity if the user has confirmed the scan. Only then is every parent listed.
 * @param onProgress Receives the number of znodes that have been read.
 */
export async function scanAllEphemeralOwners(
  endpoint: TransferEnsembleConnection,
  owners: EphemeralOwners,
  maxNodes: number,
  onProgress: (nodes: number) => void,
): Promise<IncompleteReasons> {
  const valuesRead = new Map<bigint, number>();
  const needsData = (_path: string, { stat }: { readonly stat: Stat }): boolean => {
    const owner = getOwnerSession(stat);
    if (owner === null || !mayNameClient(stat)) return false;
    const count = valuesRead.get(owner) ?? 0;
    valuesRead.set(owner, count + 1);
    return count < MAX_VALUES_PER_SESSION;
  };
  const descends = (relative: string, stat: Pick<Stat, 'numChildren'>): boolean =>
    maxNodes === Infinity || owners.admitList(toAbsolutePath('/', relative), stat);
  let nodes = 0;
  try {
    const source = await openLiveScanSource(endpoint);
    for await (const batch of source.entries('/', { acl: false, data: needsData, within: null, descends })) {
      throwIfCancelled(endpoint.signal);
      for (const entry of batch) {
        if (nodes++ === maxNodes) return [...reportLimit(true, 'znodes', maxNodes), ...owners.skipped];
        const path = toAbsolutePath('/', entry.path);
        if (!isSkippedEntry(entry)) owners.add(path, entry.stat, entry.data);
        else if (entry.left !== 'unreadable') continue;
        // Some servers reveal the stat of an unreadable znode. A leaf then hides nothing.
        else if (entry.head?.stat.numChildren === 0) owners.add(path, entry.head.stat, null);
        else owners.addDenied(path);
      }
      onProgress(nodes);
    }
    return owners.skipped;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    return [toIncompleteReason(error), ...owners.skipped];
  }
}

/**
 * Scans the well-known paths breadth first. Returns the roots of the scanned subtrees, and the reasons why `owners` is
 * incomplete.
 *
 * @param applicationPaths The roots of detected applications, which are scanned too.
 * @throws Any error of the client except KeeperError and ReadWithheldError.
 */
export async function scanWellKnownEphemeralOwners(
  { bulk, scheduler }: ZooKeeper,
  owners: EphemeralOwners,
  applicationPaths: readonly string[],
  signal: CancelSignal | undefined,
): Promise<{ readonly scannedPaths: readonly string[]; readonly incomplete: IncompleteReasons }> {
  const readStat = async (path: string, isInScope = true): Promise<Stat | null> =>
    (await owners.tryRead(isInScope ? path : null, bulk.exists(path, { signal })))?.stat ?? null;
  const list = async (path: string, stat: Stat | null, isInScope = true): Promise<readonly string[] | null> => {
    if (stat === null || stat.numChildren === 0 || !owners.admitList(path, stat)) return null;
    return (await owners.tryRead(isInScope ? path : null, bulk.getChildren(path, { signal, stat })))?.children ?? null;
  };
  const listNamespace = async (path: string): Promise<readonly string[] | null> => {
    const stat = await readStat(path, false);
    return (stat?.numChildren ?? 0) > MAX_CHILDREN_OF_APP_NAMESPACE ? null : list(path, stat, false);
  };

  const top = await list('/', await readStat('/'));
  const names = (top ?? []).filter((name) => !SKIPPED_ROOTS.includes(name));
  const roots = [
    ...names.filter((name) => WELL_KNOWN_ROOTS.has(name)).map((name) => `/${name}`),
    ...(await findPathsInNamespaces(
      names.filter((name) => !WELL_KNOWN_ROOTS.has(name)),
      APPLICATION_NAMES,
      listNamespace,
    )),
  ];
  // An application at the root, such as Solr, would include every znode. Its usual paths are among the well-known ones.
  for (const path of applicationPaths.toSorted())
    if (path !== '/' && !roots.some((root) => isInSubtree(path, root) || isInSubtree(root, path))) roots.push(path);

  let remaining = MAX_READS;
  let sampledPath: string | undefined;
  for (let level: readonly string[] = roots; level.length > 0 && remaining >= 0;) {
    const batch = level.slice(0, remaining);
    remaining -= level.length;
    const below = await scheduler.map(batch, signal, async (path) => {
      const stat = await readStat(path);
      if (stat === null) return [];
      const node = mayNameClient(stat) ? await owners.tryRead(path, bulk.getData(path, { signal, stat })) : null;
      owners.add(path, node?.stat ?? stat, node?.data ?? null);
      const children = (await list(path, stat)) ?? [];
      if (children.length > MAX_SAMPLED_CHILDREN) sampledPath ??= path;
      return children.slice(0, MAX_SAMPLED_CHILDREN).map((name) => joinPath(path, name));
    });
    level = below.flat();
  }

  const incomplete: IncompleteReasons = [
    ...(top === null && roots.length === 0 && owners.skipped.length > 0
      ? []
      : [{ kind: 'scope', paths: roots } as const]),
    ...reportLimit(remaining < 0, 'znodes', MAX_READS),
    ...reportLimit(remaining >= 0 && sampledPath !== undefined, 'children', MAX_SAMPLED_CHILDREN, sampledPath),
    ...owners.skipped,
  ];
  return { scannedPaths: roots, incomplete };
}

const APPLICATION_NAMES = [
  ...WELL_KNOWN_NODE_NAMES.locks,
  ...WELL_KNOWN_NODE_NAMES.election,
  ...WELL_KNOWN_NODE_NAMES.services,
];
const WELL_KNOWN_ROOTS: ReadonlySet<string> = new Set([
  ...APPLICATION_NAMES,
  ...KAFKA_ROOT_NAMES,
  ...HBASE_ROOT_NAMES,
  'brokers',
  'controller',
  'live_nodes',
  ...PRODUCT_MARKER_PATHS.map(({ path }) => path.split('/')[1] ?? ''),
]);

const withoutNulls = (hint: ClientIdentityHint | undefined): Partial<ClientIdentityHint> =>
  Object.fromEntries(Object.entries(hint ?? {}).filter(([, value]) => value !== null));
