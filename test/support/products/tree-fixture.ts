/**
 * Test fixtures that describe the znode trees of products such as Kafka. A test can pass such a tree to the product's
 * analyzer in memory, or create the tree on a server.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LensZnodeSource, SessionClientConnection } from '#features/lenses/core/kit/reader.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { isInSubtree, getZnodeName, getParentPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { KazooClient } from '../kazoo.ts';

export interface ZnodeFixture {
  readonly data: Uint8Array;
  readonly session?: bigint;
  readonly ageMs?: number;
  /** The time since the znode's data was last written. Defaults to `ageMs`. */
  readonly unchangedMs?: number;
  readonly cversion?: number;
  readonly version?: number;
}

/** The znodes of a tree by path. Parent znodes need not be listed. */
export type TreeFixture = Readonly<Record<string, ZnodeFixture>>;

export const FIXTURE_NOW_MS = 1_800_000_000_000;

/** Returns a persistent znode. A value that is neither text nor bytes is stored as JSON. */
export const createPersistentZnodeFixture = (
  value: unknown = '',
  overrides: Partial<ZnodeFixture> = {},
): ZnodeFixture => ({
  data:
    value instanceof Uint8Array
      ? value
      : new TextEncoder().encode(typeof value === 'string' ? value : JSON.stringify(value)),
  ...overrides,
});
export const createEphemeralZnodeFixture = (value: unknown = '', session = 1n): ZnodeFixture =>
  createPersistentZnodeFixture(value, { session });
export const prefixPaths = (root: string, tree: TreeFixture): TreeFixture =>
  Object.fromEntries(Object.entries(tree).map(([path, each]) => [root + path, each]));
export const omitSubtrees = (tree: TreeFixture, ...paths: string[]): TreeFixture =>
  Object.fromEntries(Object.entries(tree).filter(([path]) => !paths.some((removed) => isInSubtree(path, removed))));
/** Returns `count` empty znodes whose paths are `prefix` followed by a sequence number. */
export const createSequentialZnodeFixtures = (prefix: string, count: number): TreeFixture =>
  Object.fromEntries(
    Array.from({ length: count }, (_, at) => [prefix + String(at).padStart(10, '0'), createPersistentZnodeFixture()]),
  );

/** The first line of a file in test/vectors/products. */
export interface ProductRecordingHeader<ToolOutput> {
  readonly atMs: number;
  /** The output of the product's own tools at the time of the recording. */
  readonly says: ToolOutput;
  /** The product's name and version. */
  readonly product?: string;
  /**
   * The expected result of replaying the recording. `lens` is the id of the product analyzer to run. `findings` holds
   * the sorted codes of the warnings and errors that it must report.
   */
  readonly expected?: { readonly lens: string; readonly root: string; readonly findings: readonly string[] };
}

/**
 * One znode of a recording, stored as one line of the file. Each character of `value` represents one byte. `session`
 * identifies the owner of an ephemeral znode with a number from 1 upward, and is 0 for a persistent znode.
 */
export type RecordedZnode = [
  path: string,
  value: string,
  session: number | boolean,
  ctime: number,
  mtime: number,
  cversion: number,
  version?: number,
];

export const PRODUCT_RECORDINGS_FOLDER = 'test/vectors/products';

/** Converts recorded znodes to a fixture, and shifts their times so that `atMs` becomes FIXTURE_NOW_MS. */
export function toTreeFixture(znodes: readonly RecordedZnode[], atMs: number): TreeFixture {
  return Object.fromEntries(
    znodes.map(([path, value, session, ctime, mtime, cversion, version = 0]) => [
      path,
      createPersistentZnodeFixture(Buffer.from(value, 'latin1'), {
        session: BigInt(session),
        ageMs: atMs - ctime,
        unchangedMs: atMs - mtime,
        cversion,
        version,
      }),
    ]),
  );
}

/** Loads the znodes that a real product wrote, as recorded by `npm run test:products`. */
export function loadProductRecording<ToolOutput = readonly Record<string, string | number>[]>(
  name: string,
): ProductRecordingHeader<ToolOutput> & { readonly scene: TreeFixture } {
  const [head = '', ...lines] = readFileSync(
    join(import.meta.dirname, '../../..', PRODUCT_RECORDINGS_FOLDER, `${name}.jsonl`),
    'utf8',
  )
    .trimEnd()
    .split('\n');
  const header = JSON.parse(head) as ProductRecordingHeader<ToolOutput>;
  const znodes = lines.map((line) => JSON.parse(line) as RecordedZnode);
  return { ...header, scene: toTreeFixture(znodes, header.atMs) };
}

export interface FixtureLensSourceOptions extends Partial<
  Pick<LensZnodeSource, 'hasEphemerals' | 'isPartial' | 'atMs' | 'signal'>
> {
  readonly denied?: (path: string) => boolean;
  readonly owners?: ReadonlyMap<bigint, SessionClientConnection>;
}

export function createFixtureLensSource(
  tree: TreeFixture,
  { denied, owners = new Map(), ...rest }: FixtureLensSourceOptions = {},
): LensZnodeSource {
  const children = new Map<string, string[]>();
  for (const path of new Set(['/', ...Object.keys(tree).flatMap(listPathsFromRoot)])) {
    if (rest.hasEphemerals === false && tree[path]?.session) continue;
    children.set(path, []);
    children.get(getParentPath(path) ?? '')?.push(getZnodeName(path));
  }
  const statOf = (path: string): Stat => {
    const numChildren = children.get(path)?.length ?? 0;
    const znode = tree[path] ?? createPersistentZnodeFixture();
    const { data, session = 0n, ageMs = 60_000, unchangedMs = ageMs, cversion = numChildren, version = 0 } = znode;
    return {
      czxid: 1n,
      mzxid: 1n,
      pzxid: 1n,
      ctime: BigInt(FIXTURE_NOW_MS - ageMs),
      mtime: BigInt(FIXTURE_NOW_MS - unchangedMs),
      version,
      cversion,
      aversion: 0,
      ephemeralOwner: session,
      dataLength: data.length,
      numChildren,
    };
  };
  const createReader =
    <T>(read: (path: string) => T) =>
    (path: string): Promise<T> => {
      if (!children.has(path)) return Promise.reject(new KeeperError(ErrorCode.NoNode, path));
      return denied?.(path) === true
        ? Promise.reject(new KeeperError(ErrorCode.NoAuth, path))
        : Promise.resolve(read(path));
    };
  return {
    stat: createReader(statOf),
    listChildren: createReader((path) => children.get(path) ?? []),
    read: createReader((path) => ({ stat: statOf(path), data: tree[path]?.data ?? null })),
    owners: () => Promise.resolve(owners),
    hasEphemerals: true,
    atMs: FIXTURE_NOW_MS,
    signal: new AbortController().signal,
    ...rest,
  };
}

const CREATE_TREE_SCRIPT = `
for at in range(0, len(args['nodes']), 200):
    batch = zk.transaction()
    for path, value, lives in args['nodes'][at:at + 200]:
        batch.create(path, value.encode('latin-1'), ephemeral=lives)
    failed = [each for each in batch.commit() if isinstance(each, Exception)]
    assert not failed, failed
`;

/**
 * Creates the tree on a server. The kazoo client's session owns all ephemeral znodes, and the ages of the znodes are
 * not preserved.
 */
export async function createTreeOnServer(kazoo: KazooClient, tree: TreeFixture): Promise<void> {
  const paths = [...new Set(Object.keys(tree).flatMap(listPathsFromRoot))].filter(
    (path) => !['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config'].includes(path),
  );
  await kazoo.run(CREATE_TREE_SCRIPT, {
    nodes: paths.map((path) => [
      path,
      Buffer.from(tree[path]?.data ?? []).toString('latin1'),
      Boolean(tree[path]?.session),
    ]),
  });
}
