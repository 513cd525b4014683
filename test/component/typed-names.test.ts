/** Tests that the dialogs and reviews of jobs ask only what applies. */

import { expect, test, vi } from 'vitest';
import { h } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { historyMessages } from '#app/history/view/i18n/en/history.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import * as timeSlicing from '#app/shared/view/base/time-slicing.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import DeleteJobDialog from '#features/transfer/view/DeleteJobDialog.vue';
import { click, fill, findControl, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { checkRows, createSides, listRows, showReview, waitForPlan, type Znodes } from './support/differences.ts';
import { openWindow } from './support/window.ts';

type Sides = Awaited<ReturnType<typeof createSides>>;

const PRODUCTION = { environment: 'production', readOnly: false } as const;
const WRITE = { policy: 'overwrite', acl: true, ephemerals: false } as const;

const createValues = (count: number): Znodes =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`n${at}`, ['new', 'old']]));

/** Expects the button to be enough, or to stay disabled until `name` is typed. */
async function expectQuestion(button: RegExp, name: string | null): Promise<void> {
  if (name !== null) {
    const label = new RegExp(`^Type “${name}” to confirm`);
    await findControl(label);
    expect(await isDisabled(button)).toBe(true);
    await fill(label, name);
  }
  await waitFor(async () => expect(await isDisabled(button)).toBe(false));
  expect(document.body.textContent.includes('to confirm')).toBe(name !== null);
}

const toCopy = ({ a, connectionId }: Sides) =>
  ({ kind: 'write', from: a, connectionId, path: '/b', ...WRITE, removeExtra: true, only: null }) as const;

async function reviewCopy(sides: Sides): Promise<void> {
  useReviewsStore().open({ work: toCopy(sides) });
  await showReview(sides);
}

function setSourceAcl({ ensemble }: Sides, acl: string): void {
  ensemble.remove('/a/n0');
  ensemble.put('/a/n0', 'new', [parseAcl(acl) as Acl]);
}

async function runJob(work: Parameters<ReturnType<typeof useJobsStore>['startWriteJob']>[0]): Promise<void> {
  const jobs = useJobsStore();
  expect(await jobs.waitForEnd((await jobs.startWriteJob(work, null, null)).jobId)).toMatchObject({ state: 'done' });
}

async function listOperations({ harness }: Pick<Sides, 'harness'>) {
  return (await harness.call('history.list', { profileId: null, path: null, below: true, from: 0, count: 2 }))
    .operations;
}

async function openUndoOfCopy(sides: Sides): Promise<void> {
  await runJob(toCopy(sides));
  const [operation] = await listOperations(sides);
  await sides.showDialog({ kind: 'undo', connectionId: sides.connectionId, operation: operation!, indexes: null });
}

test.each([
  [50, null],
  [51, 'b'],
])('a review of %i values asks for the name %s', async (count, name) => {
  await reviewCopy(await createSides(createValues(count)));
  await expectQuestion(/^Copy 5\d/, name);
});

test('a review asks for the name only while a deletion is selected', async () => {
  await reviewCopy(await createSides({ ...createValues(1), added: ['x', null], extra: [null, 'x'] }));
  await expectQuestion(/^Copy 2/, null);
  await checkRows('extra');
  await expectQuestion(/^Copy 2 znodes and delete/, 'b');
  await checkRows('extra');
  await expectQuestion(/^Copy 2/, null);
});

test('a review asks for the name if an existing ACL changes', async () => {
  const sides = await createSides(createValues(1));
  setSourceAcl(sides, 'world:anyone:rwa');
  await reviewCopy(sides);
  await expectQuestion(/^Copy 1/, 'b');
});

test("a review asks for the name if a new znode's ACL would prevent the undo", async () => {
  const sides = await createSides({ n0: ['new', null] });
  setSourceAcl(sides, 'world:anyone:r');
  await reviewCopy(sides);
  await waitForPlan();
  await waitForText('locks this session out');
  await expectQuestion(/^Copy 1/, 'b');
});

test.each<[string, Znodes, string | null]>([
  ['restores and recreates', { ...createValues(2), extra: [null, 'x'] }, null],
  ['deletes', { ...createValues(1), added: ['x', null] }, 'b'],
  ['has 51 writes', createValues(51), 'b'],
])('an undo that %s asks for the name only if it must', async (_title, znodes, name) => {
  await openUndoOfCopy(await createSides(znodes));
  await expectQuestion(/^Undo \d/, name);
});

test('an undo that restores an ACL asks for the name', async () => {
  const sides = await createSides(createValues(2));
  setSourceAcl(sides, 'world:anyone:rwa');
  await openUndoOfCopy(sides);
  await expectQuestion(/^Undo \d/, 'b');
});

test.each([
  ['world:anyone:cdrwa', null],
  ['world:anyone:rwa', 'b'],
])('an undo that overwrites a recreated znode with the ACL %s asks for the name %s', async (acl, name) => {
  const sides = await createSides({ ...createValues(1), extra: [null, 'x'] });
  await runJob(toCopy(sides));
  sides.ensemble.put('/b/extra', 'again', [parseAcl(acl) as Acl]);
  const [operation] = await listOperations(sides);
  await sides.showDialog({ kind: 'undo', connectionId: sides.connectionId, operation: operation!, indexes: null });
  await expectQuestion(/^Undo 1/, null);

  await selectOption(historyMessages.conflicts, 'Overwrite');
  await expectQuestion(/^Undo 2/, name);
});

test("an undo's button is disabled until the rows of its preview are listed", async () => {
  const sides = await createSides(createValues(2));
  const { promise, resolve } = Promise.withResolvers<void>();
  const { runTimeSlicedTask } = timeSlicing;
  vi.spyOn(timeSlicing, 'runTimeSlicedTask').mockImplementationOnce((task) =>
    promise.then(() => runTimeSlicedTask(task)),
  );

  await openUndoOfCopy(sides);
  await waitForText('Restores 2 znodes');
  expect([await isDisabled(/^Undo 2/), listRows()]).toEqual([true, []]);
  resolve();
  await expectQuestion(/^Undo 2/, null);
  await waitFor(() => expect(listRows()).toHaveLength(2));
  expect(listRows()[0]?.textContent).not.toContain(' on ');
});

test.each([
  [2, false],
  [51, true],
])("a bulk edit of %i values asks for the connection's name: %s", async (count, asks) => {
  const { connectionId, showDialog } = await createSides(createValues(count));
  await showDialog({
    kind: 'changeValues',
    connectionId,
    paths: Object.keys(createValues(count)).map((name) => `/b/${name}`),
  });
  await fill('Find', 'old');
  await fill('Replace with', 'new');
  await expectQuestion(
    new RegExp(`^Change ${count} `),
    asks ? useConnectionsStore().byId.get(connectionId)!.name : null,
  );
});

async function previewDeletionOfLog(logPointer: string) {
  const { harness, connectionId, show } = await openWindow({ ...PRODUCTION, name: 'orders' });
  const entries = [0, 1, 2].map((index) => `/log/log-000000000${index}`);
  for (const path of ['', '/columns', '/blocks', '/log', ...entries, '/replicas', '/replicas/a'])
    harness.ensemble.put(`/t${path}`);
  harness.ensemble.put('/t/metadata', 'metadata format version: 1');
  harness.ensemble.put('/t/replicas/a/log_pointer', logPointer);

  await show(() => h(DeleteJobDialog, { connectionId, path: '/', filter: 'name log-*' }));
  await findControl('Preview');
  expect(document.body.textContent).not.toContain('ClickHouse');
  await click('Preview');
  return harness.ensemble;
}

test("a deletion below / asks for the connection's name, and not about ClickHouse entries that it has not found", async () => {
  await previewDeletionOfLog('3');
  await expectQuestion(/^Delete 3/, 'orders');
  expect(document.body.textContent).not.toContain('Also delete entries');
});

test('a deletion offers the entries that a ClickHouse replica needs after its preview has found them', async () => {
  const ensemble = await previewDeletionOfLog('1');
  await expectQuestion(/^Delete 1/, 'orders');

  await click(/^Also delete entries/);
  await waitForText('The deletion includes 2 entries');
  await expectQuestion(/^Delete 3/, 'orders');
  await click(/^Delete 3/);
  await waitFor(() => expect([...ensemble.nodes.keys()].filter((path) => path.includes('log-'))).toEqual([]));
});
