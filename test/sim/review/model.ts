/**
 * A model of the review screen, for any server. A scenario copies or restores a random tree as a random user, and a
 * superuser checks what the review and the Compare view have said.
 */

import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import type { ReviewableJobSpec, TransferJob, TransferSourceOrTarget } from '#app/jobs/contract/jobs.ts';
import { setDifferencesSelected } from '#app/compare/view/difference-selection.ts';
import {
  isSelectable,
  planReviewedJob,
  predictZnode,
  preselectRows,
  type ReviewRow,
} from '#app/compare/view/review/review-selection.ts';
import type { CommandName, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatAcl, type Acl } from '#core/model/acl.ts';
import { KeeperError } from '#core/model/errors.ts';
import { countUncompared } from '#core/model/job-warnings.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '#core/model/relative-path.ts';
import { parseAclList, RandomScenarioGenerator } from '../undo/choices.ts';

export const toDigestId = (credentials: string): string =>
  `digest:${credentials.split(':')[0]}:${createHash('sha1').update(credentials).digest('base64')}`;

/** The app's users. The null user has no credentials. */
export const MODEL_USERS = ['operator:one', 'operator:one', 'operator:one', 'app:one', null] as const;
const [OPERATOR, APP, APP_WITH_NEW_PASSWORD] = ['operator:one', 'app:one', 'app:two'].map(toDigestId);
const OPEN = 'world:anyone:cdrwa';
const SHARED = `${APP}:cdrwa,${OPERATOR}:cdrw`;
export const ACLS = [
  ...[OPEN, OPEN, OPEN, SHARED, SHARED, `${APP}:cdrwa,world:anyone:cdrw`],
  `${APP_WITH_NEW_PASSWORD}:cdrwa,${OPERATOR}:cdrw`,
  `${APP}:cdrwa,world:anyone:r`,
  `${APP}:cdrwa`,
  `${OPERATOR}:cdrwa`,
  'world:anyone:cdrw',
];
/** With these ACLs, most writes succeed. */
export const OWNED_ACLS = [OPEN, `${OPERATOR}:cdrwa,${APP}:cdrwa`, `${OPERATOR}:cdrwa,world:anyone:r`];
export const PATHS = ['', 'a', 'a/a', 'a/a/a', 'a/b', 'b', 'b/a', 'c', 'd'];
/** The reasons for which a server's ACLs can prevent a selected write. */
const REFUSALS = ['NoAuth', 'wouldExpose', 'aclNotSet', 'hasChildren', 'unreadable', 'writesFailed'];

export interface ReviewWorld {
  readonly superuser: ZooKeeper;
  /** Completes a request of the superuser. */
  run<T>(request: Promise<T>): Promise<T>;
  call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>>;
  awaitJob(job: TransferJob): Promise<TransferJob>;
  getConnectionId(user: (typeof MODEL_USERS)[number]): string;
}

interface Znode {
  readonly data: string | null;
  readonly acl: string;
}
export type Tree = ReadonlyMap<string, Znode>;

const toZnode = ({ data, acl }: { data: Uint8Array | null; acl: readonly Acl[] | null }): Znode => ({
  data: data && decodeUtf8(data),
  acl: acl?.map(formatAcl).join(',') ?? '',
});
const hideHashes = (acl: string): string => acl.replaceAll(/(digest:\w+):[^:]+/g, '$1:x');
const isSame = (a: Znode | undefined, b: Znode | undefined, acl = true): boolean =>
  a?.data === b?.data && (!acl || a?.acl === b?.acl);
const isPublic = (znode: Znode | undefined): boolean => /world:anyone:\w*r/.test(znode?.acl ?? '');

/** A missing root gives an empty tree. */
export async function readTree(superuser: ZooKeeper, root: string): Promise<Tree> {
  const tree = new Map<string, Znode>();
  const visit = async (relative: string): Promise<void> => {
    const path = toAbsolutePath(root, relative);
    const [{ data }, { acl }, { children }] = await Promise.all([
      superuser.getData(path),
      superuser.getACL(path),
      superuser.getChildren(path),
    ]);
    tree.set(relative, toZnode({ data, acl }));
    for (const name of children.toSorted()) await visit(relative === '' ? name : `${relative}/${name}`);
  };
  await superuser
    .sync(root)
    .then(() => visit(''))
    .catch(ignoreKeeperError);
  return tree;
}

export function ignoreKeeperError(error: unknown): void {
  if (!(error instanceof KeeperError)) throw error;
}

class Scenario {
  readonly #world: ReviewWorld;
  readonly #choices: RandomScenarioGenerator;
  readonly #acls: readonly string[];
  readonly #base: string;
  readonly #target: string;
  /** The situations that the scenario has covered. */
  readonly seen = new Set<string>();

  constructor(world: ReviewWorld, seed: number) {
    this.#world = world;
    this.#choices = new RandomScenarioGenerator(seed);
    this.#acls = seed % 3 === 0 ? OWNED_ACLS : ACLS;
    this.#base = `/model-${seed}`;
    this.#target = `${this.#base}/target`;
  }

  async run(): Promise<void> {
    const choices = this.#choices;
    const { superuser } = this.#world;
    const reader = this.#world.getConnectionId(choices.pick(MODEL_USERS));
    const connectionId = choices.chance(60) ? reader : this.#world.getConnectionId(choices.pick(MODEL_USERS));
    const live = `${this.#base}/source`;
    const isSnapshot = choices.chance(60);
    await this.#edit(superuser.create(this.#base, null));
    for (const path of PATHS.filter((each) => each === '' || choices.chance(85))) {
      const acl = parseAclList(
        path === '' ? choices.pick([OPEN, `${SHARED},world:anyone:cdr`]) : choices.pick(this.#acls),
      );
      const data = encodeUtf8(choices.value());
      for (const root of [this.#target, live])
        await this.#edit(superuser.create(toAbsolutePath(root, path), data, { acl }));
    }
    const source = await this.#read(live);
    const snapshot = isSnapshot ? await this.#takeSnapshot(reader) : null;
    const from = snapshot?.side ?? ({ kind: 'live', connectionId: reader, path: live } as const);
    await this.#disturb(this.#target, choices.pick([0, 2, 6, 10]));
    const acl = choices.chance(80);
    await this.#checkComparison(from, connectionId, source, snapshot?.omitted ?? []);
    const policy = choices.chance(85) ? 'overwrite' : 'skip';
    const removeExtra = policy === 'overwrite' && choices.chance(85);
    const to = { connectionId, path: this.#target };
    await this.#checkReview(
      { kind: 'write', from, ...to, policy, removeExtra, acl, only: null, ephemerals: false, reviewed: true },
      source,
    );
  }

  async #edit(request: Promise<unknown>): Promise<void> {
    await this.#world.run(request).catch(ignoreKeeperError);
  }

  async #disturb(root: string, times: number): Promise<void> {
    const { superuser } = this.#world;
    for (let left = times; left > 0; left--) {
      const path = toAbsolutePath(root, this.#choices.pick(PATHS.slice(1)));
      const data = encodeUtf8(this.#choices.value());
      const acl = parseAclList(this.#choices.pick(this.#acls));
      const kind = this.#choices.pick([
        'data',
        'acl',
        'acl',
        'password',
        'create',
        'create',
        'delete',
        'delete',
      ] as const);
      if (kind === 'data') await this.#edit(superuser.setData(path, data, -1));
      else if (kind === 'acl') await this.#edit(superuser.setACL(path, acl, -1));
      else if (kind === 'create') await this.#edit(superuser.create(`${path}/new`, data, { acl }));
      else
        for (const [below, znode] of [...(await this.#read(path))].reverse()) {
          const each = toAbsolutePath(path, below);
          const rotated = parseAclList(znode.acl.replace(`${APP}`, `${APP_WITH_NEW_PASSWORD}`));
          await this.#edit(kind === 'delete' ? superuser.delete(each, -1) : superuser.setACL(each, rotated, -1));
        }
    }
  }

  #read(root: string): Promise<Tree> {
    return this.#world.run(readTree(this.#world.superuser, root));
  }

  async #finish(started: Promise<TransferJob>): Promise<{ job: TransferJob; rows: ReviewRow[] }> {
    const job = await this.#world.awaitJob(await started);
    const { items } = await this.#world.call('jobs.items', { jobId: job.jobId, actions: null, from: 0, count: 1_000 });
    return { job, rows: items };
  }

  async #takeSnapshot(connectionId: string) {
    const file = `/exports${this.#base}.jsonl`;
    const output = { file, compression: 'none', overwriteFile: true, consistency: 'off' } as const;
    const work = { kind: 'export', connectionId, path: this.#target, ephemerals: false, acl: true, ...output } as const;
    const { job, rows } = await this.#finish(this.#world.call('jobs.read', { work, dryRun: false }));
    const masked = rows.filter(({ reason }) => reason === 'aclMasked').length;
    expect(job.warnings?.find(({ kind }) => kind === 'aclNotSaved')?.count ?? 0).toBe(masked);
    const omitted = rows.filter(({ action }) => action === 'leave').map(({ path }) => path);
    return { side: { kind: 'file', file, below: '' } as const, omitted };
  }

  /** Every true difference is listed, either as a difference or as something that could not be compared. */
  async #checkComparison(a: TransferSourceOrTarget, connectionId: string, source: Tree, omitted: string[]) {
    const b = { kind: 'live', connectionId, path: this.#target } as const;
    const work = { kind: 'compare', a, b, acl: true, ephemerals: false } as const;
    const { job, rows } = await this.#finish(this.#world.call('jobs.read', { work, dryRun: false }));
    const target = await this.#read(this.#target);
    expect(job.state).toBe('done');
    for (const path of new Set([...source.keys(), ...target.keys()])) {
      const row = rows.find((each) => each.path === path);
      const unexported = omitted.find((each) => isInRelativeSubtree(path, each));
      const isCovered = rows.some(
        (each) =>
          (each.action === 'leave' && isInRelativeSubtree(path, each.path)) ||
          (unexported !== undefined && each.path === getRelativeParent(unexported)),
      );
      const isEqual = isSame(source.get(path), target.get(path));
      if (row === undefined) expect(isEqual || isCovered, `${path} is called identical`).toBe(true);
      else if (row.action === 'same') this.seen.add(isEqual ? 'unknown and equal' : 'unknown and different');
      else if (row.action !== 'leave') expect(isEqual, `${path} is called different`).toBe(false);
    }
  }

  /** Checks the counts, the headline and the default selection. */
  #checkClaims(work: ReviewableJobSpec, job: TransferJob, rows: ReviewRow[], source: Tree, target: Tree): void {
    const unlisted = [...source.keys()].filter((path) => !rows.some((row) => row.path === path));
    const equal = unlisted.filter((path) => isSame(source.get(path), target.get(path), work.acl));
    const unproven = countUncompared(job.warnings);
    expect(job.counts.same - unproven, 'the number of identical znodes').toBeLessThanOrEqual(equal.length);
    if (rows.length === 0 && unproven === 0 && work.kind === 'write' && work.removeExtra) {
      this.seen.add('no differences');
      expect([equal.length, target.size], 'No differences').toEqual([source.size, source.size]);
    }
    for (const { path, action } of rows.filter(isSelectable)) {
      const truth = !target.has(path) ? 'create' : !source.has(path) ? 'remove' : 'change';
      expect([action, isSame(source.get(path), target.get(path))], `the row of ${path}`).toEqual([truth, false]);
    }
    for (const path of preselectRows(rows)) {
      const { action, review } = rows.find((row) => row.path === path)!;
      const written = review?.acl && toZnode({ data: null, acl: review.acl });
      expect(action).not.toBe('remove');
      const isParents = review?.aclChoice === 'parent';
      if (written && work.acl && !isParents)
        expect(written.acl, `the preselected ACL of ${path}`).toBe(source.get(path)?.acl);
      const around = target.get(action === 'create' ? (getRelativeParent(path) ?? '') : path);
      if (around !== undefined && isParents) expect(written?.acl, `the ACL that ${path} inherits`).toBe(around.acl);
      if (around !== undefined && isPublic(written)) expect(isPublic(around), `${path} becomes public`).toBe(true);
    }
  }

  async #checkReview(work: ReviewableJobSpec, source: Tree): Promise<void> {
    const world = this.#world;
    const choices = this.#choices;
    const { job: preview, rows } = await this.#finish(world.call('jobs.read', { work, dryRun: true }));
    expect(preview.failure).toBeNull();
    const previewed = await this.#read(this.#target);
    this.#checkClaims(work, preview, rows, source, previewed);
    for (const { warnings = [], reason } of rows) for (const each of [...warnings, reason]) this.seen.add(`${each}`);
    const picked = rows.filter(() => choices.chance(80));
    const selected = choices.chance(30) ? preselectRows(rows) : setDifferencesSelected(rows, new Set(), picked, true);
    const shown = new Map<string, Znode | undefined>();
    for (const row of rows.filter((each) => isSelectable(each) && selected.has(each.path))) {
      const { a, b } = await world.call('jobs.difference', { jobId: preview.jobId, path: row.path });
      const predicted = predictZnode(row, a, b);
      const znode = predicted === null ? undefined : toZnode(predicted);
      // The screen shows an ACL that the znode keeps as the user can read it.
      const kept = previewed.get(row.path)?.acl ?? '';
      shown.set(row.path, znode?.acl === hideHashes(kept) && !row.review?.acl ? { ...znode, acl: kept } : znode);
    }
    const isDisturbed = choices.chance(35);
    if (isDisturbed) await this.#disturb(work.from.kind === 'live' ? work.from.path : this.#target, 8);
    const before = await this.#read(this.#target);
    const settings = { work, nodesPerSecondMax: null, juteMaxBuffer: choices.pick([1, 1_048_575]) };
    const plan = planReviewedJob({ job: preview, rows, unlistedCreates: 0, isCut: false }, selected, settings);
    const params = { connectionId: work.connectionId, ...plan, previewId: preview.jobId, nodesPerSecondMax: null };
    const { job, rows: results } = await this.#finish(world.call('jobs.write', params));
    const after = await this.#read(this.#target);
    const problems = results.filter(({ action }) => action === 'fail' || action === 'leave');
    if (!isDisturbed) for (const { reason } of problems) expect(REFUSALS).toContain(reason);
    if (!isDisturbed && job.failure !== null) expect(job.failure.message).toContain('NoAuth');
    for (const path of new Set([...before.keys(), ...after.keys(), ...shown.keys()])) {
      const old = before.get(path);
      const now = after.get(path);
      const wanted = shown.get(path);
      const isExcused = isDisturbed || problems.some((each) => isInRelativeSubtree(path, each.path));
      if (!shown.has(path) || job.failure !== null) expect(now, `${path} was not to be written`).toEqual(old);
      else if (!isExcused) expect(now, `${path} differs from the review`).toEqual(wanted);
      else {
        expect([old?.data, wanted?.data], `the data of ${path}`).toContain(now?.data);
        expect([old?.acl, wanted?.acl], `the ACL of ${path}`).toContain(now?.acl);
      }
      if (!isSame(old, now)) this.seen.add(old === undefined ? 'created' : now === undefined ? 'deleted' : 'updated');
    }
  }
}

/** Runs one scenario, and returns the situations that it has covered. */
export async function runReviewScenario(world: ReviewWorld, seed: number): Promise<ReadonlySet<string>> {
  const scenario = new Scenario(world, seed);
  await scenario.run().catch((error: unknown) => {
    throw new Error(`seed ${seed} failed: ${String(error)}`, { cause: error });
  });
  return scenario.seen;
}

/** Returns the `auth` field of a saved connection. */
export const toProfileAuth = (credentials: string | null) =>
  credentials === null
    ? []
    : [{ id: null, scheme: 'digest', user: credentials.split(':')[0]!, secret: credentials.split(':')[1]! }];
