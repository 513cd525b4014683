/**
 * Shared helpers for the transfer engine tests: random trees, in-memory logs and files that can simulate a crash, and
 * job runners.
 */

import type { ZooKeeper } from '#core/client/api.ts';
import { concatBytes } from '#core/base/bytes.ts';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { HAZARD_KINDS } from '#core/model/hazards.ts';
import { joinPath, describeInvalidPath } from '#core/model/znode-path.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type {
  ZnodeBeforeImage,
  JobHandle,
  TransferJobDeps,
  JobResult,
  JobNodeResult,
  JobOptions,
  JobSpec,
} from '#core/transfer/api.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import type { AppendOnlyLog, ExportInput, ExportOutput } from '#core/transfer/ports.ts';
import { createDecision } from '#core/transfer/write/decide.ts';
import { toStep, type ZnodeStep } from '#core/transfer/write/step.ts';
import { FakeTransferEnsemble } from './fake-transfer-ensemble.ts';

/** The options with which `zooscope import` and `zooscope copy` run their job. */
export const AS_COMMAND = { plansFirst: true, plannedLogin: 'same' } as const;

/** Creates a step without any record. */
export function createStep(path: string, action: JobNodeResult['action']): ZnodeStep {
  const znode = { path, source: null, target: null, findings: {}, hasChildren: false, parentAcls: null };
  return toStep({ ...znode, isOwnChange: false }, createDecision(action), null);
}

const ACLS: readonly (readonly Acl[])[] = [
  OPEN_ACL,
  OPEN_ACL,
  OPEN_ACL,
  [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }],
  [
    { perms: 31, id: { scheme: 'world', id: 'anyone' } },
    { perms: 1, id: { scheme: 'ip', id: '10.0.0.0/8' } },
  ],
  [
    { perms: 31, id: { scheme: 'digest', id: 'alice:hash' } },
    { perms: 1, id: { scheme: 'world', id: 'anyone' } },
  ],
];
const NAMES = ['a', 'b', 'a b', 'a!', 'a0', 'Ω', '配置', 'z%2F'];

/**
 * Creates `count` random znodes at and below `root`, with a mix of persistent and ephemeral znodes, null and empty
 * data, and ACLs.
 */
export function addRandomTree(ensemble: FakeTransferEnsemble, random: Random, root: string, count: number): void {
  if (!ensemble.nodes.has(root)) ensemble.put(root, 'root');
  const parents = [root];
  for (let created = 1; created < count;) {
    const parent = parents[randomIntBelow(random, parents.length)] as string;
    const path = joinPath(
      parent,
      `${NAMES[randomIntBelow(random, NAMES.length)] as string}${randomIntBelow(random, 6) === 0 ? '' : randomIntBelow(random, 40)}`,
    );
    if (ensemble.nodes.has(path) || describeInvalidPath(path) !== null) continue;
    const kind = randomIntBelow(random, 30);
    const mode = kind === 0 ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
    ensemble.put(path, randomData(random), ACLS[randomIntBelow(random, ACLS.length)] as readonly Acl[], mode);
    if (mode !== CreateMode.EPHEMERAL) parents.push(path);
    created++;
  }
}

function randomData(random: Random): Uint8Array | null {
  const kind = randomIntBelow(random, 6);
  if (kind === 0) return null;
  if (kind === 1) return new Uint8Array(0);
  return Uint8Array.from({ length: randomIntBelow(random, kind === 2 ? 3_000 : 40) }, () =>
    randomIntBelow(random, 256),
  );
}

/** Returns the expected content of a copy of the subtree: all its znodes except the ephemeral ones. */
export function dumpNonEphemeralZnodes(ensemble: FakeTransferEnsemble, root: string): Map<string, string> {
  const out = ensemble.dump(root);
  const ephemeralPaths = [...out]
    .filter(([, text]) => text.endsWith(` ${CreateMode.EPHEMERAL} `))
    .map(([path]) => path);
  for (const path of out.keys())
    if (ephemeralPaths.some((ephemeralPath) => path === ephemeralPath || path.startsWith(`${ephemeralPath}/`)))
      out.delete(path);
  return out;
}

/**
 * An in-memory log that can simulate a crash. The append with the number `killAt`, and every later append, never
 * completes.
 */
export class MemoryAppendLog implements AppendOnlyLog {
  lines: string[];
  appends = 0;
  readonly #killAt: number | null;
  readonly #onKill: () => void;

  constructor(lines: readonly string[] = [], killAt: number | null = null, onKill: () => void = () => undefined) {
    this.lines = [...lines];
    this.#killAt = killAt;
    this.#onKill = onKill;
  }

  async *read(): AsyncGenerator<string> {
    await Promise.resolve();
    yield* this.lines;
  }

  append(lines: readonly string[]): Promise<void> {
    this.appends++;
    if (this.#killAt !== null && this.appends > this.#killAt) return new Promise(() => undefined);
    this.lines.push(...lines);
    return this.#killAt === this.appends ? this.#kill() : nextTurn();
  }

  replace(lines: readonly string[]): Promise<void> {
    this.lines = [...lines];
    return nextTurn();
  }

  size(): Promise<number> {
    return Promise.resolve(this.lines.join('\n').length);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  #kill(): Promise<void> {
    this.#onKill();
    return new Promise(() => undefined);
  }
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** An in-memory export file. A simulated crash loses part of the data that was written after the last checkpoint. */
export class MemoryExportFile implements ExportOutput, ExportInput {
  readonly name = 'memory';
  bytes: Uint8Array;
  finished = false;
  durable = 0;
  dead = false;

  constructor(bytes: Uint8Array = new Uint8Array(0)) {
    this.bytes = bytes;
  }

  async *chunks(): AsyncGenerator<Uint8Array> {
    await Promise.resolve();
    // Small chunks split many lines. A large file would need too many of them.
    const size = Math.max(1_000, this.bytes.length >> 8);
    for (let at = 0; at < this.bytes.length; at += size) yield this.bytes.slice(at, at + size);
  }

  readPartial(): AsyncGenerator<Uint8Array> {
    return this.chunks();
  }

  async begin(bytes: number): Promise<void> {
    await nextTurn();
    this.bytes = this.bytes.slice(0, bytes);
  }

  async write(lines: Uint8Array): Promise<void> {
    await Promise.resolve();
    if (!this.dead) this.bytes = concatBytes([this.bytes, lines]);
  }

  async checkpoint(): Promise<void> {
    await nextTurn();
    this.durable = this.bytes.length;
  }

  async finish(): Promise<void> {
    await nextTurn();
    if (!this.dead) this.finished = true;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** Simulates a crash. The checkpointed bytes survive, along with a random amount of the later ones. */
  kill(random: Random): void {
    this.dead = true;
    this.bytes = this.bytes.slice(0, this.durable + randomIntBelow(random, this.bytes.length - this.durable + 1));
  }
}

/** A test that is not about a hazard accepts it. With `hiddenAcl`, a job would delete what it cannot save. */
export const DEFAULT_JOB_OPTIONS: JobOptions = {
  dryRun: false,
  ephemerals: false,
  acl: true,
  nodesPerSecondMax: null,
  accepts: HAZARD_KINDS.filter((kind) => kind !== 'hiddenAcl' && kind !== 'deletesMostFiles'),
};

export interface FinishedJobRun {
  readonly job: JobHandle;
  readonly end: JobResult;
  readonly items: readonly JobNodeResult[];
  readonly images: readonly ZnodeBeforeImage[];
}

export interface StartedJobRun {
  readonly job: JobHandle;
  readonly items: JobNodeResult[];
  readonly images: ZnodeBeforeImage[];
}

/**
 * Creates a job without running it. The job's per-znode results and undo records are collected in the returned object.
 */
export function startTransferJob(
  work: JobSpec,
  options: Partial<JobOptions> = {},
  deps: Partial<TransferJobDeps> = {},
): StartedJobRun {
  const items: JobNodeResult[] = [];
  const images: ZnodeBeforeImage[] = [];
  const job = createTransferJob(
    work,
    { ...DEFAULT_JOB_OPTIONS, ...options },
    {
      clock: nodeJsClock,
      tools: nodeJsTransferPlatformUtils,
      log: null,
      before: { save: (newImages) => nextTurn().then(() => void images.push(...newImages)) },
      onItems: (batch) => items.push(...batch),
      onProgress: () => undefined,
      ...deps,
    },
  );
  return { job, items, images };
}

export async function runTransferJob(
  work: JobSpec,
  options: Partial<JobOptions> = {},
  deps: Partial<TransferJobDeps> = {},
): Promise<FinishedJobRun> {
  const { job, items, images } = startTransferJob(work, options, deps);
  const end = await job.run();
  return { job, end, items, images };
}

export function createLiveEnsembleSubtreeRef(
  source: JobSessionProvider,
  path: string,
): { readonly kind: 'live'; readonly source: JobSessionProvider; readonly path: string } {
  return { kind: 'live', source, path };
}

export const createExportFileSubtreeRef = (
  input: ExportInput,
  subtree = '',
): { readonly kind: 'file'; readonly input: ExportInput; readonly below: string } => ({
  kind: 'file',
  input,
  below: subtree,
});

export { FakeTransferEnsemble, createSeededRandom };

/** Creates a fake ensemble with a random tree of `count` znodes at /src. */
export function createFakeEnsembleWithRandomTree(seed: number, count: number): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(seed));
  addRandomTree(ensemble, createSeededRandom(seed + 1), '/src', count);
  return ensemble;
}

/** Returns what a job reported for `path`. Each string is an action, followed by the reason if there is one. */
export function listJobOutcomesForPath(items: readonly JobNodeResult[], path: string): string[] {
  return items
    .filter((item) => item.path === path)
    .map(({ action, reason }) => (reason === null ? action : `${action} ${reason}`));
}

/** The fake session answers requests only in the state `connected`, so only its callers may see another state. */
export const asReadOnly = (client: ZooKeeper): ZooKeeper =>
  new Proxy(client, {
    get(target, key, proxy): unknown {
      if (key === 'bulk') return proxy;
      const value: unknown = key === 'state' ? 'connectedReadOnly' : Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
