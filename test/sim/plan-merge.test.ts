/** Tests with random ticks on random trees that a merged plan equals the whole plan of the same selection. */

import { expect, test } from 'vitest';
import { canCheckDifference, setDifferencesSelected } from '#app/compare/view/difference-selection.ts';
import { findAffectedJobs, isAsShown, mergePlans, type SelectionPreview } from '#app/compare/view/review/plan-merge.ts';
import type { ReviewRow } from '#app/compare/view/review/review-selection.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '#core/model/relative-path.ts';
import { splitLowerCounters } from '#core/model/sequence-counters.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { ignoreKeeperError } from './review/model.ts';
import { OPEN_ACL_TEXT, parseAclList, RandomScenarioGenerator } from './undo/choices.ts';
import { previewForReview } from './undo/review.ts';
import { UndoSimulation } from './undo/world.ts';

type Work = SelectionPreview['work'];
type Selection = NonNullable<Work['only']>;

const SEEDS = Array.from({ length: pickValueForRegularOrSoakRun({ regular: 10, soak: 250 }) }, (_, index) => index + 1);
const TICKS = 25;
const CHILDREN = ['a', 'a/a', 'a/b', 'b', 'c', 'd'];
const PATHS = [
  '',
  ...['x', 'y', 'z'].flatMap((top) => [top, ...CHILDREN.map((child) => `${top}/${child}`)]),
  ...['queue', 'queue/n-0000000000', 'queue/n-0000000001', 'queue/n-0000000002', 'queue/state'],
  ...['table', 'table/metadata', 'table/replicas', 'table/replicas/r', 'table/replicas/r/metadata_version'],
];

function chooseValue(choices: RandomScenarioGenerator, path: string): string {
  if (path.endsWith('metadata')) return `metadata format version: ${choices.value()}`;
  if (path.endsWith('metadata_version')) return choices.pick(['0', '1', '2']);
  return `host=${choices.value()}\nport=${choices.pick(['1', '22'])}\n`;
}

async function createTree({ other }: UndoSimulation, choices: RandomScenarioGenerator, root: string): Promise<void> {
  for (const relative of PATHS.filter((path) => path === '' || choices.chance(80))) {
    const path = toAbsolutePath(root, relative);
    const data = encodeUtf8(chooseValue(choices, path));
    const acl = parseAclList(relative === '' || choices.chance(70) ? OPEN_ACL_TEXT : choices.acl());
    await other.create(path, data, { acl }).catch(ignoreKeeperError);

    // These raise the data version and the sequence counter.
    if (choices.chance(30)) await other.setData(path, data, -1).catch(ignoreKeeperError);
    if (choices.chance(8) && (await other.create(`${path}/gone`, null).catch(ignoreKeeperError)))
      await other.delete(`${path}/gone`, -1).catch(ignoreKeeperError);
  }
}

async function setUp(seed: number) {
  const choices = new RandomScenarioGenerator(seed);
  const simulation = await UndoSimulation.start();
  const { connectionId } = simulation;
  for (const root of ['/s', '/t']) await simulation.run(createTree(simulation, choices, root));

  const live = { kind: 'live', connectionId, path: '/s' } as const;
  const file = { kind: 'file', file: '/exports/s.jsonl', below: '' } as const;
  const contents = { acl: choices.chance(75), ephemerals: false };
  const work = { ...live, ...file, ...contents, kind: 'export', compression: 'none', overwriteFile: true } as const;
  await simulation.awaitJob(await simulation.call('jobs.read', { work, dryRun: false }));

  const copy: Work = {
    ...{ kind: 'write', from: choices.chance(70) ? live : file, connectionId, path: '/t', ...contents },
    ...{ policy: 'overwrite', removeExtra: true, only: null, ...(choices.chance(15) && { keepCounters: true }) },
  };
  async function plan(spec: Work): Promise<SelectionPreview> {
    const { job, rows } = await previewForReview(simulation, spec);
    return { work: spec, job, rows };
  }

  // A comparison lists nothing below a znode that it cannot read.
  const { rows } = await plan(copy);
  const unreadable = rows.filter(({ reason }) => reason === 'unreadable');
  const differences = rows.filter(
    (row) => canCheckDifference(row) && !unreadable.some(({ path }) => isInRelativeSubtree(row.path, path)),
  );
  return { choices, copy, plan, differences };
}

/** Ticks or unticks a row with those that need it, or selects another part of a value. */
function tick(choices: RandomScenarioGenerator, differences: readonly ReviewRow[], only: Selection): Selection {
  const row = choices.pick(differences);
  const old = new Map(only.map((znode) => [znode.path, znode]));
  const settings = row.review?.values?.settings?.flatMap(({ id }) => id ?? []) ?? [];
  const isPart = row.action === 'change' && settings.length > 0 && choices.chance(40);
  if (isPart) old.set(row.path, { path: row.path, below: false, settings: [choices.pick(settings)], keepsAcl: true });

  const paths = setDifferencesSelected(differences, new Set(old.keys()), [row], isPart || !old.has(row.path));
  return differences.filter(({ path }) => paths.has(path)).map(({ path }) => old.get(path) ?? { path, below: false });
}

/** Returns what the rows and the footer show. A warning's examples are shown in the order of the rows. */
function describePlan({ rows, job }: SelectionPreview) {
  const { state, counts, nodes, undoBytes, serverHeapBytes, denials, counters } = job;
  const { advanced = 0, steps = 0, versions = 0, usage } = counters ?? {};
  return {
    ...{ rows, state, counts, nodes, undoBytes, serverHeapBytes, denials, advanced, steps, versions, usage },
    warnings: (job.warnings ?? []).map(({ kind, count, paths }) => [kind, count, count <= 3 && paths.toSorted()]),
    lostCounters: counters ? splitLowerCounters(counters).lost : { count: 0, examples: [] },
  };
}

test('after random ticks, a merged plan equals the whole plan', async () => {
  const merges = { create: 0, change: 0, remove: 0, belowSelected: 0, withWarnings: 0 };

  for (const seed of SEEDS) {
    const { choices, copy, plan, differences } = await setUp(seed);
    const toWork = (only: Selection): Work => {
      const removeExtra = differences.some((row) => row.action === 'remove' && only.some((z) => z.path === row.path));
      return { ...copy, only, removeExtra };
    };
    const planPart = async (part: Work) => (part.only?.length ? plan(part) : null);
    let kept = await plan(toWork(differences.map(({ path }) => ({ path, below: false }))));

    for (let step = 0; step < TICKS; step++) {
      const work = toWork(tick(choices, differences, kept.work.only ?? []));
      const whole = await plan(work);
      const jobs = findAffectedJobs(kept, work);
      const parts = jobs && { before: await planPart(jobs.before), after: await planPart(jobs.after) };
      const merged = parts && mergePlans(kept, work, parts);
      kept = merged ?? whole;
      if (merged === null) continue;

      expect(describePlan(merged), `seed ${seed}, step ${step}`).toEqual(describePlan(whole));
      expect(isAsShown(whole, merged), `seed ${seed}, step ${step}`).toBe(true);

      const rows = [...(parts?.before?.rows ?? []), ...(parts?.after?.rows ?? [])];
      for (const action of ['create', 'change', 'remove'] as const)
        if (rows.some((row) => row.action === action)) merges[action]++;
      if (rows.some(({ path }) => rows.some((row) => row.path === getRelativeParent(path)))) merges.belowSelected++;
      if (rows.some(({ warnings }) => warnings?.length)) merges.withWarnings++;
    }
  }

  // A merge that always gave up would pass the checks above.
  for (const [kind, count] of Object.entries(merges)) expect(count, kind).toBeGreaterThan(SEEDS.length);
});
