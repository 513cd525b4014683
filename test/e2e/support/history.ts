/** Operates the History tab, and the list of snapshots in Backups. */

import type { Locator, Page } from 'playwright-core';
import { clickTreeRowMenuItem } from './workbench.ts';

export const getTimeStrip = (page: Page): Locator => page.getByRole('group', { name: 'Points in time' });
export const getSubtreeChanges = (page: Page): Locator => page.getByRole('region', { name: /^Changes in \// });
export const getTimeField = (page: Page): Locator => page.getByRole('textbox', { name: 'Other time' });
export const getRestoreButton = (page: Page): Locator =>
  getSubtreeChanges(page).getByRole('button', { name: /^Restore/ });

export const openHistory = (page: Page, path: string): Promise<void> => clickTreeRowMenuItem(page, path, 'History');

export const choosePoint = (page: Page, name: string | RegExp): Promise<void> =>
  getTimeStrip(page).getByRole('button', { name }).click();

export async function enterTime(page: Page, atMs: number): Promise<void> {
  await getTimeField(page).fill(new Date(atMs).toISOString());
  await page.keyboard.press('Enter');
}

export async function runPointAction(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Actions for this point' }).click();
  await page.getByRole('menuitem', { name }).click();
}

export const getSnapshotRow = (page: Page, text: string): Locator =>
  page.getByRole('table', { name: 'Subtree snapshots' }).getByRole('row').filter({ hasText: text });

export const openBackups = (page: Page): Promise<void> =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Backups' }).click();

/** Opens the review of the newest snapshot that has the text in its name or path. */
export async function reviewSnapshot(page: Page, text: string): Promise<void> {
  await openBackups(page);
  await getSnapshotRow(page, text).first().getByRole('button', { name: 'Restore…' }).click();
}
