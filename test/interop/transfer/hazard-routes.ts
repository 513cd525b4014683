/** Runs the same jobs as the window, the console and a command do. Each job works on `a`, and writes to `b`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { preselectRows } from '#app/compare/view/review/review-selection.ts';
import { planReviewedJob } from '#app/compare/view/review/review-selection.ts';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { openTestConsole } from '../console/support.ts';
import { pollUntilValueAvailable, type InteropTestApp } from '../services/app.ts';
import type { HazardJob } from './hazard-cases.ts';
import { run, runAtTerminal, world } from './script-support.ts';

/**
 * `deleteOne` and `set` change one znode. `deleteMatches` deletes the descendants named `x`. `overwrite` is a copy that
 * replaces existing znodes.
 */
export type JobName = 'set' | 'deleteOne' | 'delete' | 'deleteMatches' | 'move' | 'copy' | 'overwrite';

export interface RouteResult {
  /** `asks` means that the user has declined a question. `incomplete` includes a refusal. */
  readonly ends: 'done' | 'incomplete' | 'asks';
  /** What the user was told. For the window, these are the codes that it shows as text. */
  readonly said: string;
}

export interface Route {
  /** @param agrees Whether the user agrees to a question about the job itself. Nobody accepts a further risk. */
  run(job: JobName, agrees: boolean): Promise<RouteResult>;
  undo(overwrites: boolean, agrees: boolean): Promise<RouteResult>;
}

export interface RouteSetup {
  readonly app: InteropTestApp;
  readonly connectionId: string;
  readonly profile: Partial<ProfileDraft>;
  readonly from: string;
  readonly to: string;
}

const ending = (isComplete: boolean, ...said: unknown[]): RouteResult => ({
  ends: isComplete ? 'done' : 'incomplete',
  said: said.filter(Boolean).join(' '),
});

const listCodes = ({ counters, warnings = [], leftOut, failure }: TransferJob): unknown[] => [
  counters?.behind.count && 'counterBehind',
  ...warnings.map(({ kind }) => kind),
  ...Object.keys(leftOut),
  failure?.code,
];

/** As for the exit code of a command, skipping an ephemeral znode is no failure. */
const isComplete = ({ state, counts, leftOut }: TransferJob): boolean =>
  state === 'done' && counts.leave + counts.fail === (leftOut['ephemeral'] ?? 0);

/** The test app throws the failure of a call as an error with this text. */
function toRefusal(error: unknown): RouteResult {
  if (error instanceof Error && /^[\w.]+ failed: /.test(error.message)) return ending(false, error.message);
  throw error;
}

export const waitForJob = ({ app }: Pick<RouteSetup, 'app'>, { jobId }: TransferJob): Promise<TransferJob> =>
  pollUntilValueAvailable('the job ends', async () =>
    (await app.call('jobs.list', {})).find((job) => job.jobId === jobId && job.endedAtMs !== null),
  );

/** Applies the rows that a review selects by itself. Only the preview counts as a warning. */
export async function review(
  setup: RouteSetup,
  job: 'move' | 'copy',
  { folder, inheritsAcl }: HazardJob = {},
): Promise<RouteResult> {
  const { app, connectionId, from, to } = setup;
  const common = { from: { kind: 'live', connectionId, path: from }, connectionId, path: to } as const;
  const options = { ...common, policy: 'overwrite', acl: !inheritsAcl, ephemerals: false, reviewed: true } as const;
  const source = folder === undefined ? common.from : ({ kind: 'file', file: folder, below: '' } as const);
  const work =
    job === 'move'
      ? ({ kind: 'move', ...options } as const)
      : ({ kind: 'write', ...options, from: source, removeExtra: true, only: null } as const);
  const preview = await waitForJob(setup, await app.call('jobs.read', { work, dryRun: true }));
  if (preview.state !== 'done') return ending(false, ...listCodes(preview));
  const { items: rows } = await app.call('jobs.items', { jobId: preview.jobId, actions: null, from: 0, count: 100 });
  const settings = { work, nodesPerSecondMax: null, juteMaxBuffer: 1_048_575 };
  const plan = planReviewedJob({ job: preview, rows, unlistedCreates: 0, isCut: false }, preselectRows(rows), settings);
  // A move also deletes the source of the znodes that the target already has.
  const hasWork = plan.selection.rows.length > 0 || (job === 'move' && preview.counts.same > 0);
  if (!hasWork) return ending(isComplete(preview), ...listCodes(preview));
  const params = { connectionId, ...plan, previewId: preview.jobId, nodesPerSecondMax: null };
  const ended = await waitForJob(setup, await app.call('jobs.write', params));
  return ending(isComplete(ended) && isComplete(preview), ...listCodes(preview));
}

async function deleteMatches(setup: RouteSetup): Promise<RouteResult> {
  const { app, connectionId, from: path } = setup;
  const options = { filter: 'name x', keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null };
  const work = { kind: 'deleteMatches', connectionId, path, ephemerals: false, acl: true, ...options } as const;
  const job = await app.call('jobs.write', {
    connectionId,
    work,
    accepts: ['largeValues'],
    previewId: null,
    nodesPerSecondMax: null,
  });
  return ending(isComplete(await waitForJob(setup, job)));
}

async function runInDialog(setup: RouteSetup, job: JobName): Promise<RouteResult> {
  const { app, connectionId, from: path } = setup;
  if (job === 'move' || job === 'copy') return review(setup, job);
  if (job === 'overwrite') return review(setup, 'copy');
  if (job === 'deleteMatches') return deleteMatches(setup);
  if (job === 'set') {
    const { stat } = await app.call('node.read', { connectionId, path });
    await app.call('node.write', { connectionId, path, data: new TextEncoder().encode('new'), version: stat.version });
    return ending(true);
  }
  const preview = await app.call('node.deletePreview', { connectionId, path, limit: 100, jobId: 'preview' });
  const { left } = await app.call('node.delete', { connectionId, path, token: preview.token, jobId: 'delete' });
  const { ephemerals, undeletable, unseen, unsavable } = preview;
  const codes = [
    ephemerals && 'ephemeral',
    undeletable + unseen && 'unreadable',
    unsavable && 'unreadable notUndoable',
  ];
  return ending(left.length + undeletable === 0, ...codes);
}

async function runInRenameDialog({ app, connectionId, from: path, to }: RouteSetup): Promise<RouteResult> {
  const { ephemerals, unreadable, resetCounters } = await app.call('node.renamePreview', { connectionId, path });
  if (unreadable > 0) return ending(false, 'unreadable');
  await app.call('node.rename', { connectionId, path, to, ephemerals, resetCounters: resetCounters?.count ?? 0 });
  return ending(true, ephemerals && 'ephemeral', resetCounters && 'counterBehind');
}

/** Cut and paste, copy and paste, and dragging all make this call, and so does the name field of the tree. */
async function runInTree(setup: RouteSetup, kind: 'move' | 'copy' | 'rename', agrees: boolean): Promise<RouteResult> {
  const { app, connectionId, from, to } = setup;
  const params = { connectionId, sourceConnectionId: connectionId, kind, mappings: [{ from, to }], isDragged: false };
  let result = await app.call('node.transfer', params);
  if (result.kind !== 'done' && !agrees) return { ends: 'asks', said: '' };
  if (result.kind === 'question') result = await app.call('node.transfer', { ...params, confirmedNodes: result.nodes });
  if (result.kind === 'done') return ending(true, result.resetCounters && 'counterBehind');
  return kind === 'rename' ? runInRenameDialog(setup) : review(setup, kind);
}

const createWindowRoute = (setup: RouteSetup, runJob: Route['run']): Route => ({
  run: (job, agrees) => runJob(job, agrees).catch(toRefusal),
  async undo(overwrites) {
    const { app, connectionId } = setup;
    const query = { profileId: null, path: world.root, below: true, from: 0, count: 1 };
    const { operationId = '' } = (await app.call('history.list', query)).operations[0] ?? {};
    const conflicts = overwrites ? 'overwrite' : 'leave';
    const started = await app.call('history.undo', { connectionId, operationId, indexes: null, conflicts });
    const job = await waitForJob(setup, started);
    return ending(isComplete(job), ...listCodes(job));
  },
});

function createConsoleRoute({ app, connectionId, from, to }: RouteSetup): Route {
  const shell = openTestConsole(app, connectionId);
  const commands: Record<JobName, string> = {
    set: `set ${from} new`,
    deleteOne: `delete ${from}`,
    delete: `deleteall ${from}`,
    deleteMatches: `deleteall --name x ${from}`,
    move: `mv ${from} ${to}`,
    copy: `cp -r ${from} ${to}`,
    overwrite: `cp -r -f ${from} ${to}`,
  };
  async function type(text: string, agrees: boolean): Promise<RouteResult> {
    let wasAsked = false;
    const { notes, error } = await shell.type(text, async () => {
      wasAsked = true;
      return agrees ? 'y' : 'n';
    });
    return wasAsked && !agrees ? { ends: 'asks', said: notes } : ending(error === null, notes, error);
  }
  return {
    run: (job, agrees) => type(commands[job], agrees),
    undo: (overwrites, agrees) => type(overwrites ? 'undo --overwrite' : 'undo', agrees),
  };
}

function createCommandRoute({ profile, from, to }: RouteSetup): Route {
  const saved = { ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, id: 'a', name: 'orders', ...profile };
  const profiles = [{ ...saved, connectString: world.address }];
  writeFileSync(join(world.home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
  const commands: Record<JobName, string[]> = {
    set: ['set', from, 'new'],
    deleteOne: ['delete', from],
    delete: ['delete', from, '--recursive'],
    deleteMatches: ['delete', from, '--where', 'name x'],
    move: ['move', from, to],
    copy: ['copy', from, to],
    overwrite: ['copy', from, to, '--policy', 'overwrite'],
  };
  async function type(args: readonly string[], agrees: boolean): Promise<RouteResult> {
    const yes = args[0] === 'move' ? [] : ['--yes'];
    const { code, out, err } = await (agrees ? run([...args, ...yes]) : runAtTerminal(args, 'n'));
    return /y\/N|to confirm: /.test(out) ? { ends: 'asks', said: out } : ending(code === 0, out, err);
  }
  return {
    run: (job, agrees) => type([...commands[job], '--connection', 'orders'], agrees),
    async undo(overwrites, agrees) {
      const id = /"id":"(\w+)"/.exec((await run(['undo', '--json'])).out)?.[1];
      if (id === undefined) throw new Error('the command has recorded no change');
      return type(['undo', id, ...(overwrites ? ['--overwrite'] : [])], agrees);
    },
  };
}

interface RouteDefinition {
  /** The jobs that the route offers. The default is all. */
  readonly jobs?: readonly JobName[];
  create(setup: RouteSetup): Route;
}

const routes = {
  dialog: { create: (setup) => createWindowRoute(setup, (job) => runInDialog(setup, job)) },
  paste: {
    jobs: ['move', 'copy'],
    create: (setup) =>
      createWindowRoute(setup, (job, agrees) => runInTree(setup, job === 'move' ? job : 'copy', agrees)),
  },
  rename: {
    jobs: ['move'],
    create: (setup) => createWindowRoute(setup, (_job, agrees) => runInTree(setup, 'rename', agrees)),
  },
  console: { create: createConsoleRoute },
  command: { create: createCommandRoute },
} satisfies Record<string, RouteDefinition>;

export type RouteName = keyof typeof routes;
export const ROUTES: Readonly<Record<RouteName, RouteDefinition>> = routes;
