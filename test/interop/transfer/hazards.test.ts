/**
 * Runs jobs by each route into hazards, on Apache's server: into each kind of the table that can refuse a script, and
 * into the situations of MECHANISMS.md. All routes must have the same outcome, unless the row gives the reason.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { HAZARDS, listHazardOptions } from '#core/model/hazards.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startInteropApp, type InteropTestApp } from '../services/app.ts';
import { createWithCounter } from './cleanup-suite.ts';
import { HAZARD_CASES, toCommand, toConsoleLine, type ArrangedHazardKind } from './hazard-cases.ts';
import { review, ROUTES, waitForJob, type JobName, type RouteName, type RouteResult } from './hazard-routes.ts';
import { create, FOREIGN, PRIVATE, read, run, set, useScriptServer, world } from './script-support.ts';

interface Outcome {
  readonly ends: RouteResult['ends'];
  /** Each znode as `path=value`, with `#counter` if it has lost children, and `!` if it is not open to everyone. */
  readonly tree: string;
  /** Whether the user was told about the hazard. It is checked only if it is given. */
  readonly warns?: boolean;
}

interface Row extends Outcome {
  readonly job: JobName;
  readonly title: string;
  readonly arrange: () => Promise<unknown>;
  /** The absolute path that replaces `a`. */
  readonly from?: string;
  readonly profile?: Partial<ProfileDraft>;
  /** Whether the user declines any question. With `undo`, that applies only to the undo. */
  readonly declines?: true;
  /** Undoes the job, after another client has done `meanwhile`. The outcome is then that of the undo. */
  readonly undo?: { readonly meanwhile?: () => Promise<unknown>; readonly overwrites?: true };
  /** A null outcome means that this test cannot observe the route. */
  readonly differs?: Partial<Record<RouteName, readonly [outcome: Partial<Outcome> | null, reason: string]>>;
}

const path = (relative: string): string => `${world.root}/${relative}`;
const leaf = () => create({ a: 'old' });
const subtree = () => create({ a: '', 'a/x': 'old' });
const queue = (counter: number) => () => createWithCounter(world.superuser, path('a'), counter);
const enqueue = () => world.superuser.create(path('a/n'), null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
const setAcl = (relative: string, acl: string) => world.superuser.setACL(path(relative), parseAclList(acl), -1);
const inOrder =
  (...steps: (() => Promise<unknown>)[]) =>
  async (): Promise<void> => {
    for (const step of steps) await step();
  };
const withPrivateChild = inOrder(subtree, () => setAcl('a/x', PRIVATE));
const withUnreadableChild = inOrder(subtree, () => create({ 'a/y': '', 'a/y/z': 'key' }, FOREIGN));
const withEphemeralChild = inOrder(subtree, () =>
  world.superuser.create(path('a/y'), null, { mode: CreateMode.EPHEMERAL }),
);
const withOtherTarget = () => create({ a: 'old', b: 'theirs' });

const withPrivateTarget = inOrder(subtree, () => create({ b: 'theirs' }, PRIVATE));

const IN_VIEW = [null, "The dialog itself asks, which the journey's list of questions checks."] as const;
const production = { profile: { environment: 'production', readOnly: false }, declines: true, ends: 'asks' } as const;
const readOnly = { profile: { environment: 'production', readOnly: true }, ends: 'incomplete' } as const;
const UNASKED = 'The command loses nothing and can be undone, and released scripts also run it at terminals.';
const ALL_OR_NOTHING =
  'The console deletes nothing if it cannot delete all, because it has no --resume to finish a half-deleted tree.';
const UNTOUCHED = { tree: 'a a/x=old a/y! a/y/z=key!' };
const REVIEWED = 'The review shows the difference, and the user applies it.';
const PARENTS_ACL = "The review does not select the row, and gives the new znode its parent's ACL.";
const MIXED = 'The review leaves an open child of a private znode for the user to select.';
const TAKEN = 'A rename refuses a name that is taken.';

// prettier-ignore
const SITUATIONS: Record<string, { readonly warning?: RegExp; readonly rows: readonly Row[] }> = {
  'no hazard': { rows: [
    { job: 'set', title: 'asks nothing', arrange: leaf, declines: true, ends: 'done', tree: 'a=new' },
  ] },
  'a production connection': { rows: [
    { job: 'set', title: 'asks', arrange: leaf, ...production, tree: 'a=old', differs: { dialog: IN_VIEW } },
    { job: 'deleteOne', title: 'asks', arrange: leaf, ...production, tree: 'a=old', differs: { dialog: IN_VIEW } },
    { job: 'delete', title: 'asks', arrange: subtree, ...production, tree: 'a a/x=old', differs: { dialog: IN_VIEW } },
    { job: 'move', title: 'asks', arrange: leaf, ...production, tree: 'a=old',
      differs: { dialog: IN_VIEW, command: [{ ends: 'done', tree: 'b=old' }, UNASKED] } },
    { job: 'copy', title: 'asks', arrange: leaf, ...production, tree: 'a=old',
      differs: { dialog: IN_VIEW, command: [{ ends: 'done', tree: 'a=old b=old' }, UNASKED] } },
    { job: 'set', title: 'asks before its undo', arrange: leaf, undo: {}, ...production, tree: 'a=new', differs: { dialog: IN_VIEW } },
    ...(['set', 'delete', 'move', 'copy'] as const).map((job) =>
      ({ job, title: 'is refused if it is read-only', arrange: leaf, ...readOnly, tree: 'a=old' })),
  ] },
  'a reset counter': { warning: /counterBehind|(would|can) repeat/, rows: [
    { job: 'move', title: 'keeps it', arrange: queue(40), ends: 'done', tree: 'b#40', warns: false },
    { job: 'move', title: 'keeps it in its undo', arrange: queue(40), undo: {}, ends: 'done', tree: 'a#40', warns: false },
    { job: 'move', title: 'keeps one that no transaction holds', arrange: queue(1_001), ends: 'done', tree: 'b#1001', warns: false,
      differs: { rename: [{ tree: 'b', warns: true }, 'A rename stays one transaction.'] } },
    { job: 'move', title: 'warns beyond the limit', arrange: queue(10_001), ends: 'done', tree: 'b', warns: true },
    { job: 'move', title: 'warns if the ACL forbids the steps', arrange: inOrder(queue(40), () => setAcl('a', 'world:anyone:rwa')),
      ends: 'done', tree: 'b', warns: true },
    { job: 'move', title: 'warns about an existing target', arrange: inOrder(queue(40), () => world.superuser.create(path('b'), null)),
      ends: 'done', tree: 'b', warns: true,
      differs: { rename: [{ ends: 'incomplete', tree: 'a#40 b', warns: false }, TAKEN] } },
    { job: 'copy', title: 'warns', arrange: queue(40), ends: 'done', tree: 'a#40 b', warns: true },
    { job: 'copy', title: 'keeps that of a queue', arrange: inOrder(queue(40), enqueue),
      ends: 'done', tree: 'a#41 a/n0000000040 b#41 b/n0000000040', warns: false },
    { job: 'delete', title: 'keeps that of a queue in its undo', arrange: inOrder(queue(40), enqueue), undo: {},
      ends: 'done', tree: 'a#41 a/n0000000040', warns: false },
    { job: 'delete', title: 'waits for a decision in its undo beyond the limit', arrange: inOrder(queue(10_001), enqueue), undo: {},
      ends: 'incomplete', tree: '' },
    { job: 'delete', title: 'warns in its undo about an empty parent', arrange: queue(40), undo: {}, ends: 'done', tree: 'a', warns: true },
  ] },
  'a private value that becomes readable': { rows: [
    { job: 'move', title: 'keeps the ACL', arrange: withPrivateChild, ends: 'done', tree: 'b b/x=old!' },
    { job: 'copy', title: 'keeps the ACL', arrange: withPrivateChild, ends: 'done', tree: 'a a/x=old! b b/x=old!' },
    { job: 'delete', title: 'restores the ACL in its undo', arrange: withPrivateChild, undo: {}, ends: 'done', tree: 'a a/x=old!' },
    { job: 'set', title: 'is not undone into an open znode', arrange: () => create({ a: 'password' }, PRIVATE),
      undo: { meanwhile: () => setAcl('a', OPEN_ACL_TEXT), overwrites: true }, declines: true, ends: 'incomplete', tree: 'a=new',
      differs: { console: [{ ends: 'asks' }, 'A terminal asks instead.'], command: [{ ends: 'asks' }, 'A terminal asks instead.'] } },
  ] },
  'wider access': { warning: /widensAccess|widerThanParent|more permissive|--accept-acl/, rows: [
    { job: 'overwrite', title: 'keeps the ACL of a private target', arrange: withPrivateTarget, declines: true,
      ends: 'asks', tree: 'a a/x=old b=theirs!', warns: true,
      differs: { dialog: [{ ends: 'done', tree: 'a a/x=old b=theirs! b/x=old!' }, PARENTS_ACL] } },
    { job: 'overwrite', title: 'narrows an ACL', arrange: inOrder(() => create({ a: 'old' }, PRIVATE), () => create({ b: 'theirs' })),
      ends: 'done', tree: 'a=old! b=old!', warns: false },
    ...(['copy', 'move'] as const).map((job) =>
      ({ job, title: 'keeps the mixed ACLs of a tree at a new path', ends: 'done' as const,
        arrange: inOrder(() => create({ a: '' }, PRIVATE), () => create({ 'a/x': 'old' })),
        tree: `${job === 'copy' ? 'a! a/x=old ' : ''}b! b/x=old`,
        differs: { dialog: [null, MIXED], paste: [null, MIXED] } as const })),
  ] },
  'no undo': { warning: /notUndoable|undo|cannot be restored/i, rows: [
    ...(['set', 'deleteOne'] as const).map((job) =>
      ({ job, title: 'can be undone', arrange: leaf, undo: {}, ends: 'done' as const, tree: 'a=old' })),
    ...(['delete', 'move', 'copy'] as const).map((job) =>
      ({ job, title: 'can be undone', arrange: subtree, undo: {}, ends: 'done' as const, tree: 'a a/x=old' })),
    { job: 'deleteMatches', title: 'can be undone', arrange: subtree, undo: {}, ends: 'done', tree: 'a#2 a/x=old' },
    { job: 'deleteOne', title: 'keeps an unreadable znode', arrange: () => create({ a: 'key' }, FOREIGN),
      ends: 'incomplete', tree: 'a=key!', warns: true,
      differs: { console: [{ ends: 'done', tree: '' }, 'As in zkCli, delete needs no permission on the znode itself. It warns first.'] } },
  ] },
  'an unreadable descendant': { warning: /unreadable|cannot (be )?read|NoAuth/, rows: [
    { job: 'delete', title: 'deletes the rest', arrange: withUnreadableChild, ends: 'incomplete', tree: 'a#2 a/y! a/y/z=key!', warns: true,
      differs: { console: [UNTOUCHED, ALL_OR_NOTHING] } },
    { job: 'move', title: 'moves the rest', arrange: withUnreadableChild, ends: 'incomplete', tree: 'a#2 a/y! a/y/z=key! b b/x=old', warns: true,
      differs: { console: [UNTOUCHED, ALL_OR_NOTHING], rename: [UNTOUCHED, 'A rename never leaves both names.'] } },
    { job: 'copy', title: 'copies the rest', arrange: withUnreadableChild, ends: 'incomplete', tree: 'a a/x=old a/y! a/y/z=key! b b/x=old', warns: true },
  ] },
  'a special znode': { warning: /ephemeral/, rows: [
    { job: 'delete', title: 'names an ephemeral znode', arrange: withEphemeralChild, ends: 'done', tree: '', warns: true,
      differs: { command: [{ ends: 'incomplete', tree: 'a#2 a/y' }, 'It shows no preview, so --ephemerals gives the consent.'] } },
    { job: 'move', title: 'leaves an ephemeral znode', arrange: withEphemeralChild, ends: 'incomplete', tree: 'a#2 a/y b b/x=old', warns: true,
      differs: { rename: [{ ends: 'done', tree: 'b b/x=old' }, 'A rename never leaves both names, so its dialog offers to delete it.'] } },
    { job: 'copy', title: 'skips an ephemeral znode', arrange: withEphemeralChild, ends: 'done', tree: 'a a/x=old a/y b b/x=old', warns: true },
    ...(['delete', 'move'] as const).map((job) =>
      ({ job, title: 'refuses /zookeeper', arrange: leaf, from: '/zookeeper', ends: 'incomplete' as const, tree: 'a=old' })),
  ] },
  "another client's change": { rows: [
    { job: 'move', title: 'keeps a different target', arrange: withOtherTarget, ends: 'incomplete', tree: 'a=old b=theirs',
      differs: { dialog: [{ ends: 'done', tree: 'b=old' }, REVIEWED], paste: [{ ends: 'done', tree: 'b=old' }, REVIEWED] } },
    { job: 'copy', title: 'keeps a different target', arrange: withOtherTarget, ends: 'incomplete', tree: 'a=old b=theirs',
      differs: { dialog: [{ ends: 'done', tree: 'a=old b=old' }, REVIEWED], paste: [{ ends: 'done', tree: 'a=old b=old' }, REVIEWED],
        console: [{ ends: 'done' }, 'As in zk_shell, cp skips existing znodes without -f, and names them.'] } },
    { job: 'set', title: 'keeps a later value in its undo', arrange: leaf, undo: { meanwhile: () => set('a', 'theirs') }, ends: 'incomplete', tree: 'a=theirs' },
    { job: 'copy', title: 'keeps a later value in its undo', arrange: leaf, undo: { meanwhile: () => set('b', 'theirs') }, ends: 'incomplete', tree: 'a=old b=theirs' },
    { job: 'move', title: 'keeps its copy if the undo finds the source taken', arrange: leaf,
      undo: { meanwhile: () => create({ a: 'theirs' }) }, ends: 'incomplete', tree: 'a=theirs b=old' },
    { job: 'delete', title: 'keeps a new znode in its undo', arrange: leaf, undo: { meanwhile: () => create({ a: 'theirs' }) }, ends: 'incomplete', tree: 'a=theirs' },
    { job: 'delete', title: 'overwrites a new znode on request', arrange: leaf,
      undo: { meanwhile: () => create({ a: 'theirs' }), overwrites: true }, ends: 'done', tree: 'a=old' },
    { job: 'deleteMatches', title: 'keeps a new znode in its undo', arrange: subtree,
      undo: { meanwhile: () => create({ 'a/x': 'theirs' }) }, ends: 'incomplete', tree: 'a#2 a/x=theirs' },
    { job: 'deleteMatches', title: 'overwrites only its matches on request', arrange: subtree,
      undo: { meanwhile: inOrder(() => create({ 'a/x': 'theirs' }), () => set('a', 'theirs')), overwrites: true }, ends: 'done', tree: 'a=theirs#2 a/x=old' },
  ] },
};

async function describeTree(): Promise<string> {
  const znodes = [...(await read())].slice(1).map(async ([relative, { data }]) => {
    const { acl, stat } = await world.superuser.getACL(path(relative));
    const counter = getSequenceCounter(stat);
    const isOpen = acl.some(({ id }) => id.scheme === 'world');
    return `${relative}${data ? `=${data}` : ''}${counter > stat.numChildren ? `#${counter}` : ''}${isOpen ? '' : '!'}`;
  });
  return (await Promise.all(znodes)).join(' ');
}

function openConnection(app: InteropTestApp, profile: Partial<ProfileDraft> = {}): Promise<string> {
  const auth = [{ id: null, scheme: 'digest', user: 'deploy', secret: 'hunter2' }];
  return app.open(world.address, { name: world.root, auth, sessionTimeoutMs: 30_000, ...profile });
}

async function runCell(row: Row, name: RouteName): Promise<RouteResult> {
  const { job, profile = {}, undo, declines = false } = row;
  await row.arrange();
  // A saved production connection would make every later connection to its server count as production.
  await using app = startInteropApp();
  const connectionId = await openConnection(app, profile);
  const route = ROUTES[name].create({ app, connectionId, profile, from: row.from ?? path('a'), to: path('b') });
  if (undo === undefined) return await route.run(job, !declines);
  expect(await route.run(job, true)).toMatchObject({ ends: 'done' });
  await undo.meanwhile?.();
  return await route.undo(undo.overwrites === true, !declines);
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'a job by every route', () => {
  useScriptServer();

  describe.each(Object.keys(HAZARD_CASES) as ArrangedHazardKind[])('with the hazard %s', (kind) => {
    const { arrange, path: written, code = 0, window } = HAZARD_CASES[kind];
    const { option = '', passesDryRun } = HAZARDS[kind];

    test.each([
      ['a command', toCommand],
      ['the console', toConsoleLine],
    ])('%s writes nothing in a script until its own option is given', async (_route, toArguments) => {
      const job = await arrange();
      const before = await read();
      const verb = job.folder === undefined ? 'copy' : 'import';
      // With --keep-going, a job would skip the znode instead.
      const others = listHazardOptions(job.deletes ? 'delete' : verb).filter(
        (each) => each !== option && (each !== '--keep-going' || HAZARDS[kind].effect === 'stops'),
      );
      const named = expect.stringContaining(option) as string;

      const preview = await run(toArguments(job, ['--dry-run']));
      expect([preview.code, preview.out + preview.err]).toEqual([passesDryRun ? 0 : 1, named]);

      const refused = await run(toArguments(job, others));
      expect([refused.code, refused.err, await read()]).toEqual([2, named, before]);

      const accepted = await run(toArguments(job, [option]));
      expect(accepted.code, accepted.err).toBe(code);
      expect((await read()).get(written)).not.toEqual(before.get(written));
    });

    if (window !== undefined) return;
    test('a review does not select the write', async () => {
      const job = await arrange();
      const before = await read();
      await using app = startInteropApp();
      const connectionId = await openConnection(app);
      await review({ app, connectionId, profile: {}, from: path('a'), to: path('b') }, 'copy', job);
      expect((await read()).get(written)).toEqual(before.get(written));
    });
  });

  test("a command applies a review's plan with the parent's ACL, and refuses opensParent without it", async () => {
    await create({ a: '', 'a/new': 'value' });
    await create({ b: '' }, PRIVATE);
    await using app = startInteropApp();
    const connectionId = await openConnection(app);
    const from = { kind: 'live', connectionId, path: path('a') } as const;
    const options = { policy: 'overwrite', removeExtra: false, acl: true, ephemerals: false, reviewed: true } as const;
    const work = { kind: 'write', from, connectionId, path: path('b'), only: null, ...options } as const;
    const { jobId } = await waitForJob({ app }, await app.call('jobs.read', { work, dryRun: true }));
    const { items } = await app.call('jobs.items', { jobId, actions: ['create'], from: 0, count: 1 });
    const rows = items.map((row) => ({ path: row.path, token: row.review?.token ?? '' }));
    const file = join(world.home, 'release.plan');
    writeFileSync(file, (await app.call('jobs.formatPlan', { work, rows })).text);

    expect((await run(toCommand({}, []))).code).toBe(2);
    const applied = await run(toCommand({}, ['--plan', file]));
    expect(applied.code, applied.err).toBe(0);
    expect(await describeTree()).toBe('a a/new=value b! b/new=value!');
  });

  describe.each(Object.entries(SITUATIONS))('with %s', (_hazard, { warning, rows }) => {
    const cells = rows.flatMap((row) =>
      (Object.keys(ROUTES) as RouteName[])
        .filter((name) => (ROUTES[name].jobs?.includes(row.job) ?? true) && row.differs?.[name]?.[0] !== null)
        .map((name) => [row.job, row.title, name, row] as const),
    );
    test.each(cells)('%s %s (%s)', async (_job, _title, name, row) => {
      const { ends, tree, warns } = { ...row, ...row.differs?.[name]?.[0] };
      const result = await runCell(row, name);
      const hasWarned = warns === undefined ? undefined : warning?.test(result.said);
      expect([result.ends, await describeTree(), hasWarned], result.said).toEqual([ends, tree, warns]);
    });
  });
});
