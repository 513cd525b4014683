/** Helpers for the Activity view, job tabs and the Compare tab. */

import type { Locator, Page } from 'playwright-core';

const COMPLETION_VERBS = {
  Delete: 'Deleted',
  Export: 'Exported',
  Import: '(Imported|Copied)',
  Copy: 'Copied',
  Undo: 'Undid',
} as const;

/** Locates the content of a tab by its heading, such as `Export`. A split editor appends the connection's name. */
export const getJobTab = (page: Page, kind: string): Locator =>
  page.getByRole('region', { name: new RegExp(`^${kind}( \\(.*\\))?$`) });

export async function openActivity(page: Page): Promise<Locator> {
  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Activity' }).click();
  const view = getJobTab(page, 'Activity');
  await view.waitFor();
  return view;
}

/** Locates the rows of Activity by the start of their action and target, such as `Set data /a`. */
export const getActivityRows = (page: Page, actionAndTarget: string): Locator =>
  page
    .getByRole('table', { name: 'Jobs and changes' })
    .getByRole('row')
    .filter({ has: page.getByRole('button', { name: new RegExp(`^\\d\\d:\\d\\d ${actionAndTarget}`) }) });

/** Waits until the job that just started has completed, and opens its tab unless it opened by itself. */
export async function waitForJobAndOpenDetail(page: Page, kind: keyof typeof COMPLETION_VERBS): Promise<Locator> {
  const completed = getJobTab(page, kind).getByText('Completed', { exact: true });
  const notification = page
    .getByRole('list', { name: 'Notifications' })
    .getByRole('listitem')
    .filter({ hasText: new RegExp(`${COMPLETION_VERBS[kind]} \\d`) });
  // The dialog or review that started the job closes only when it shows the notification or the tab.
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await getReview(page).waitFor({ state: 'detached' });
  await notification.or(completed).first().waitFor();
  const [dismiss] = await notification.getByRole('button', { name: 'Dismiss' }).all();
  const [show] = await notification.getByRole('button', { name: 'Show' }).all();
  if (show !== undefined) await show.click();
  else if (dismiss !== undefined) {
    await dismiss.click();
    await openActivity(page);
    await getActivityRows(page, kind).first().getByRole('button', { name: 'Open' }).click();
  }
  await completed.waitFor();
  return getJobTab(page, kind);
}

/** Locates a row of the Compare tab by its relative path. */
export const getDifferenceRow = (page: Page, path: string): Locator =>
  page
    .getByRole('listbox', { name: 'Differences' })
    .getByRole('option')
    .filter({ has: page.getByText(path, { exact: true }) });

/** Locates the review screen of a restore, an import, a copy or a move. */
export const getReview = (page: Page): Locator =>
  page.getByRole('region', { name: /^(Restore|(Import|Copy|Move) to) \// });

export const toggleReviewRow = (page: Page, path: string): Promise<void> =>
  getDifferenceRow(page, path).locator('.check').click();

/** Chooses the side of a comparison that its checked rows are copied to. */
export const chooseCopyTarget = (page: Page, name: string): Promise<void> =>
  page.getByRole('radio', { name: `Copy to ${name}`, exact: true }).click();

export async function toggleReviewOption(page: Page, name: string): Promise<void> {
  await getReview(page).getByRole('button', { name: 'Options', exact: true }).click();
  await page.getByRole('menuitemcheckbox', { name }).click();
}

/** Fills in the rate limit of a transfer dialog. */
export async function setRateLimit(dialog: Locator, rate: string): Promise<void> {
  await dialog.getByText('Advanced', { exact: true }).click();
  await dialog.getByLabel('Rate limit (znodes/s)').fill(rate);
}
