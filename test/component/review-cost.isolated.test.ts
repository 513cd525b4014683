/** Checks that a review repeats no work for each of its rows. */
// @vitest-environment happy-dom

import './support/setup.ts';
import { DOMWrapper } from '@vue/test-utils';
import { expect, onTestFinished, test, vi } from 'vitest';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import { listSettings } from '#core/values/fields/list-settings.ts';
import { press, waitFor } from './support/controls.ts';
import { checkRows, listRows, listSelected, openCopy, waitForPlan } from './support/differences.ts';

vi.mock('#app/jobs/view/JobItemDiff.vue', () => ({ __esModule: true, default: { render: () => null } }));
vi.mock('#core/values/fields/list-settings.ts', { spy: true });

const VALUES = ['db.url=STAGING\npool=2\n', 'db.url=PROD\npool=1\n'] as const;

test('a long review is first drawn with its ticks, and looks for no custom format while there is none', async () => {
  let firstSelection: unknown[] | undefined;
  let lookups = 0;
  const observer = new MutationObserver(() => {
    if (listRows().length > 0) firstSelection ??= listSelected();
  });
  observer.observe(document.body, { childList: true, subtree: true });
  onTestFinished(() => observer.disconnect());
  vi.mocked(listSettings).mockClear();

  const opening = openCopy(Object.fromEntries(Array.from({ length: 2_001 }, (_, n) => [`app-${n}`, VALUES])));
  await waitFor(() => expect(listSettings).toHaveBeenCalled());
  useCustomFormatsStore().$onAction(({ name }) => void (name === 'find' && lookups++));
  await opening;

  expect(firstSelection).toContain('app-0');
  expect(lookups).toBeLessThan(1_000);
});

test('saving a plan parses an unmarked value once, and names a change of a marked setting', async () => {
  await openCopy({ marked: VALUES, other: VALUES }, { marks: [{ znode: 'marked', key: 'db.url' }] });
  await checkRows('db.url');
  await waitForPlan();
  const formatPlan = vi.spyOn(useJobsStore(), 'formatPlan');
  vi.mocked(listSettings).mockClear();

  await press('Plan', 'Enter');
  const findItem = () =>
    [...document.querySelectorAll('[role=menuitem]')].find((each) => each.textContent.includes('Copy as text'));
  await waitFor(() => expect(findItem()).toBeDefined());
  await new DOMWrapper(findItem()).trigger('click');
  await waitFor(() => expect(formatPlan).toHaveResolved());

  expect(await formatPlan.mock.results[0]?.value).toContain('marked as expected to differ may change in 1 znode');
  expect(vi.mocked(listSettings).mock.calls.filter(([, , { name }]) => name.endsWith('other'))).toHaveLength(1);
});
