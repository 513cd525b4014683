/** Tests that a job accepts only what its user has accepted, by every route, and also when it is resumed. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { planReviewedJob } from '#app/compare/view/review/review-selection.ts';
import { listReviewWarnings } from '#app/compare/view/review/review-warnings.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import { NodeReader } from '#core/transfer/walk/node-reader.ts';
import { isWrite } from '#core/transfer/write/step.ts';
import { createHome } from '../support/archived-undo.ts';
import { addTrialGuard } from '../support/trial-rule.ts';
import { OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import { ROUTES } from './undo/mixed/actions.ts';
import { GatedEnsemble } from './undo/mixed/ensemble.ts';
import { Site } from './undo/mixed/site.ts';
import { BackendWindow } from './undo/mixed/window.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

const LOCAL_ACL_TEXT = 'ip:127.0.0.1:cdrwa';
const OVERWRITE = { policy: 'overwrite', ephemerals: false, acl: true, removeExtra: false, only: null } as const;

/** No other guard of a copy raises `emptyInput`, and no route knows about this one. */
function stopAtEmptyValues(): void {
  addTrialGuard(({ raise }) => (step) => {
    if (isWrite(step) && step.want?.data?.length === 0) raise('emptyInput', step.path);
    return step;
  });
}

/** In the window's console, the user answers the question with yes. */
const UNASKED_ROUTES = ROUTES.filter((route) => route !== 'console');

test.each(UNASKED_ROUTES)(
  'a new rule that stops refuses a copy by the route %s, and lets others through',
  async (route) => {
    const site = new Site(createHome());
    onTestFinished(() => site.close());
    await site.start();
    const { other } = site.getEnsemble('/t/a');
    await other.create('/t/a', encodeUtf8(''));
    const copy = () => site.run({ route, verb: 'copy', from: '/t/a', path: '/t/b', policy: 'overwrite' }, false);
    stopAtEmptyValues();

    expect(await copy()).toMatchObject({ succeeded: false, output: expect.stringContaining('--accept-empty') });
    expect(site.readTree().has('/t/b')).toBe(false);

    await other.setData('/t/a', encodeUtf8('new'), -1);
    expect([(await copy()).succeeded, site.readTree().get('/t/b')?.value]).toEqual([true, 'new']);
  },
);

describe('a review', () => {
  /** Each child has its value and its ACL in the source, and then those in the target. */
  async function review(children: Readonly<Record<string, readonly [string, string, string, string]>>) {
    const simulation = await UndoSimulation.start();
    const { connectionId, other } = simulation;
    const create = (path: string, value: string, acl: string) =>
      simulation.run(other.create(path, encodeUtf8(value), { acl: parseAclList(acl) }));
    for (const root of ['/from', '/to']) await create(root, '', OPEN_ACL_TEXT);
    for (const [name, [value, acl, oldValue, oldAcl]] of Object.entries(children)) {
      await create(`/from/${name}`, value, acl);
      await create(`/to/${name}`, oldValue, oldAcl);
    }

    const from = { kind: 'live', connectionId, path: '/from' } as const;
    const work = { kind: 'write', from, connectionId, path: '/to', ...OVERWRITE, reviewed: true } as const;
    const { job, rows, apply } = await previewForReview(simulation, work);
    const list = { job, rows, unlistedCreates: 0, isCut: false };

    async function applyAccepting(path: string, accepts: HazardKind[]) {
      const plan = planReviewedJob(list, new Set([path]), { work, nodesPerSecondMax: null, juteMaxBuffer: 1 });
      const params = { connectionId, ...plan, accepts, previewId: job.jobId, nodesPerSecondMax: null };
      return simulation.awaitJob(await simulation.call('jobs.write', params));
    }
    return { simulation, list, apply, applyAccepting };
  }

  const READ_AND_ADMIN = 'world:anyone:ra';

  test('accepts the hazards of the selected rows only, and its job is refused for any other', async () => {
    const { apply, applyAccepting } = await review({
      plain: ['new', OPEN_ACL_TEXT, 'old', OPEN_ACL_TEXT],
      widened: ['same', OPEN_ACL_TEXT, 'same', READ_AND_ADMIN],
    });

    expect((await apply(new Set(['plain']))).job).toMatchObject({ state: 'done', accepts: [] });
    expect(await applyAccepting('widened', [])).toMatchObject({
      failure: { code: 'AclNotAccepted' },
      counts: { change: 0 },
    });
    expect((await apply(new Set(['widened']))).job).toMatchObject({ accepts: ['widensAccess'], counts: { change: 1 } });
  });

  test('is not stopped by a ClickHouse table that it leaves alone, and that changes afterwards', async () => {
    const metadata = 'metadata format version: 1\n';
    const { simulation, apply } = await review({
      metadata: [metadata, OPEN_ACL_TEXT, metadata, OPEN_ACL_TEXT],
      plain: ['new', OPEN_ACL_TEXT, 'old', OPEN_ACL_TEXT],
    });
    await simulation.run(simulation.other.setData('/to/metadata', encodeUtf8(`${metadata}altered`), -1));

    expect((await apply(new Set(['plain']), 1)).job).toMatchObject({ state: 'done', counts: { change: 1 } });
  });

  test('displays a hazard that no row shows, and then accepts it', async () => {
    stopAtEmptyValues();
    const { list, apply } = await review({ emptied: ['', OPEN_ACL_TEXT, 'old', OPEN_ACL_TEXT] });

    expect(listReviewWarnings(list, '/to', list.rows)).toEqual([
      { kind: 'emptyInput', count: 1, paths: ['/to/emptied'] },
    ]);
    expect((await apply(new Set(['emptied']))).job).toMatchObject({ accepts: ['emptyInput'], counts: { change: 1 } });
  });
});

test('a reviewed job reads no parents of its source, whose hazard the review has decided', async () => {
  const simulation = await UndoSimulation.start();
  const { connectionId, other } = simulation;
  const only = Array.from({ length: 5 }, (_, n) => ({ path: `p${n}/new`, below: false }));
  for (const root of ['/from', '/to']) await simulation.run(other.create(root, null));
  for (const { path } of only) {
    const parent = path.replace('/new', '');
    for (const each of [parent, path]) await simulation.run(other.create(`/from/${each}`, null));
    await simulation.run(
      other.create(`/to/${parent}`, null, { acl: parseAclList(`${LOCAL_ACL_TEXT},world:anyone:r`) }),
    );
  }
  const from = { kind: 'live', connectionId, path: '/from' } as const;
  const work = { kind: 'write', from, connectionId, path: '/to', ...OVERWRITE, only } as const;
  const { apply } = await previewForReview(simulation, work);

  const reads = vi.spyOn(NodeReader.prototype, 'readMetadata');
  onTestFinished(() => reads.mockRestore());
  expect((await apply(new Set(only.map(({ path }) => path)))).job.counts.create).toBe(only.length);
  // The walk itself reads each of them once.
  expect(reads.mock.calls.filter(([path]) => path === '/from/p0')).toHaveLength(1);
});

describe('a stopped job of the window', () => {
  /**
   * Stops a copy before it reaches the znode that it opens, and resumes it after a restart.
   *
   * @param isCreated Whether a review has selected that znode as a new one below a protected parent.
   */
  async function resumeAfterRestart(accepts: HazardKind[], editRecord = (line: string) => line, isCreated = false) {
    const ensemble = await GatedEnsemble.start();
    const names = Array.from({ length: 12 }, (_, at) => `n${at}`);
    for (const path of ['/to', '/from', ...names.map((name) => `/from/${name}`)])
      await ensemble.other.create(path, encodeUtf8(path));
    if (isCreated) await ensemble.other.setACL('/to', parseAclList(LOCAL_ACL_TEXT), -1);

    const home = createHome();
    vi.stubEnv('ZOOSCOPE_HOME', home);
    let window = await BackendWindow.open(home, [ensemble.address]);
    onTestFinished(async () => {
      await window.close();
      ensemble.close();
    });

    const connectionId = window.getConnectionId(ensemble.address);
    const from = { kind: 'live', connectionId, path: '/from' } as const;
    const work = { kind: 'write', from, connectionId, path: '/to', ...OVERWRITE } as const;
    const stop = new AbortController();
    ensemble.gate = (frame) => {
      stop.abort();
      return Promise.resolve(frame);
    };
    const rows = [...names, 'z'].map((path) => ({ path, token: 'create' }));
    const review = { work: { ...work, reviewed: true }, selection: { rows, createsAfter: null, atomic: false } };
    const params = { connectionId, work, accepts, previewId: null, nodesPerSecondMax: 20, ...(isCreated && review) };
    await window.runJob(() => window.call('jobs.write', params), stop.signal);
    const { jobId } = (await window.call('jobs.list', {}))[0]!;
    await window.close();

    await ensemble.other.create('/from/z', encodeUtf8('z'));
    if (!isCreated) await ensemble.other.create('/to/z', encodeUtf8('z'), { acl: parseAclList(LOCAL_ACL_TEXT) });
    const file = join(home, 'jobs', `${jobId}.job`);
    writeFileSync(file, editRecord(readFileSync(file, 'utf8')));

    window = await BackendWindow.open(home, [ensemble.address]);
    await window.runJob(() => window.call('jobs.control', { jobId, action: 'resume' }).then(() => ({ jobId })));
    return (await ensemble.other.getACL('/to/z')).acl[0]?.id.scheme;
  }

  test('resumes with the hazards that it has accepted', async () => {
    expect(await resumeAfterRestart(['widensAccess'])).toBe('world');
  });

  test('is still refused for any other', async () => {
    expect(await resumeAfterRestart([])).toBe('ip');
  });

  test("gives a new znode its parent's ACL, unless rc.10 has stored it and shown the source's", async () => {
    expect(await resumeAfterRestart([], undefined, true)).toBe('ip');
    expect(await resumeAfterRestart([], (line) => line.replace(/,"newAcls":\{\}|"newAcls":\{\},/, ''), true)).toBe(
      'world',
    );
  });

  test('that rc.10 has stored without its hazards resumes with those that it accepted then', async () => {
    expect(await resumeAfterRestart([], (line) => line.replace('"accepts":[],', ''))).toBe('world');
  });
});
