/** Opens comparisons and reviews between /a and /b, and operates their rows. */

import { DOMWrapper } from '@vue/test-utils';
import { expect } from 'vitest';
import { h } from 'vue';
import CompareView from '#app/compare/view/CompareView.vue';
import ReviewView from '#app/compare/view/review/ReviewView.vue';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useReviewsStore } from '#app/jobs/view/stores/reviews.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { press, waitFor } from './controls.ts';
import { openWindow } from './window.ts';

/** The values of a znode in /a and in /b. */
export type Znodes = Record<string, readonly [string | null, string | null]>;

interface Setup {
  readonly isSourcePrivate?: boolean;
  /** Gives /b and its znodes an ACL with which only the logged-in user has access. */
  readonly isTargetProtected?: boolean;
  /** The marks of /a and /b. */
  readonly marks?: readonly IgnoredField[];
  /** The relative path of the subtrees that are compared or copied. */
  readonly below?: string;
  readonly environment?: 'production' | 'development';
}

export const listRows = () => [...document.querySelectorAll('.difference-table [role=option]')];
const getName = (row: Element) => row.querySelector('.part, .node-name')?.textContent;
export const listNames = () => listRows().map(getName);
export const listSelected = () =>
  listRows()
    .filter((row) => row.getAttribute('aria-selected') === 'true')
    .map(getName);
export const findRow = (name: string) => new DOMWrapper(listRows().find((row) => getName(row) === name));

export async function checkRows(...names: string[]): Promise<void> {
  for (const name of names) await findRow(name).find('.check').trigger('click');
}

export const waitForPlan = () =>
  waitFor(() => expect(document.body.textContent).not.toMatch(/Checking the selection|Comparing source/));

export async function mark(item: string, ...names: string[]): Promise<void> {
  await checkRows(...names);
  await press('Expected to differ', 'Enter');
  const findItem = () =>
    [...document.querySelectorAll('[role=menuitem]')].find((each) => each.textContent.includes(item));
  await waitFor(() => expect(findItem()).toBeDefined());
  await new DOMWrapper(findItem()).trigger('click');
}

export async function createSides(znodes: Znodes, setup: Setup = {}) {
  const { isSourcePrivate, isTargetProtected, marks = [], below, environment = 'production' } = setup;
  const window = await openWindow({ environment, readOnly: false });
  const { harness, connectionId } = window;
  const { ensemble } = harness;
  const logIn = async () => [parseAcl(`${await window.logIn('ann')}:cdrwa`) as Acl];
  const sourceAcl = isSourcePrivate ? await logIn() : undefined;
  const targetAcl = isTargetProtected ? await logIn() : undefined;
  ensemble.put('/a');
  ensemble.put('/b', undefined, targetAcl);
  for (const [name, [a, b]] of Object.entries(znodes)) {
    if (a !== null) ensemble.put(`/a/${name}`, a, sourceAcl);
    if (b !== null) ensemble.put(`/b/${name}`, b, targetAcl);
  }

  const profileId = (await harness.call('profiles.list', {}))[0]?.id ?? '';
  const pair = [
    { profileId, path: '/a' },
    { profileId, path: '/b' },
  ] as const;
  await harness.call('compare.changeExpected', { pair: [...pair], add: [...marks], remove: [] });

  const side = (root: string) => ({ kind: 'live', connectionId, path: below ? `${root}/${below}` : root }) as const;
  const read = (path: string): string =>
    ensemble.nodes.has(path) ? new TextDecoder().decode(ensemble.node(path).data ?? undefined) : 'missing';
  return { ...window, ensemble, a: side('/a'), b: side('/b'), read };
}

type Sides = Awaited<ReturnType<typeof createSides>>;

export async function openComparison(znodes: Znodes, setup?: Setup) {
  const sides = await createSides(znodes, setup);
  const { a, b, connectionId } = sides;
  const { jobId } = await useJobsStore().startReadJob({ kind: 'compare', a, b, acl: true, ephemerals: false }, false);
  await sides.show(() => h(CompareView, { connectionId, subject: jobId }));
  await waitFor(() => expect(listRows()).not.toEqual([]));
  return sides;
}

/** Shows the review that has been opened. */
export async function showReview(sides: Sides) {
  const reviews = useReviewsStore();
  await sides.show(() =>
    h(
      'div',
      [...reviews.bySubject].map(([subject, request]) => h(ReviewView, { subject, request })),
    ),
  );
  await waitFor(() => expect(listRows()).not.toEqual([]));
  await waitForPlan();
  return sides;
}

function reviewWrite(sides: Sides, from: ReviewableJobSpec['from']) {
  const { connectionId, path } = sides.b;
  const options = { policy: 'overwrite', removeExtra: true, only: null, acl: true, ephemerals: false } as const;
  useReviewsStore().open({ work: { kind: 'write', from, connectionId, path, ...options } });
  return showReview(sides);
}

export async function openCopy(znodes: Znodes, setup?: Setup) {
  const sides = await createSides(znodes, setup);
  return reviewWrite(sides, sides.a);
}

/** Restores a snapshot of /a onto /b. `prepare` runs before the review opens. */
export async function openRestore(znodes: Znodes, prepare?: (sides: Sides, file: string) => unknown, setup?: Setup) {
  const sides = await createSides(znodes, setup);
  const jobs = useJobsStore();
  const file = '/exports/a.jsonl';
  const options = { file, compression: 'none', overwriteFile: true, acl: true, ephemerals: false } as const;
  const { jobId } = await jobs.startReadJob({ ...sides.a, kind: 'export', ...options }, false);
  await jobs.waitForEnd(jobId);

  await prepare?.(sides, file);
  return reviewWrite(sides, { kind: 'file', file, below: '', snapshot: 'Snapshot' });
}
