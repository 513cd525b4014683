/** The steps that navigate to a screen. They find controls by role and visible text. */

import type { Page } from 'playwright-core';
import { navigateToNode, selectNodeTab } from '../e2e/support/workbench.ts';
import { openViewInWindow } from '../e2e/support/window-reuse.ts';

export type Step = (context: { readonly page: Page }) => Promise<unknown>;

export const runCommand =
  (name: string): Step =>
  async ({ page }) => {
    await page.keyboard.press('F1');
    await page.keyboard.insertText(name);
    await page.getByRole('option', { name }).first().click();
  };
export const openView =
  (name: string): Step =>
  ({ page }) =>
    openViewInWindow(page, name);
export const clickButton =
  (name: string | RegExp): Step =>
  ({ page }) =>
    page.getByRole('button', { name, exact: true }).last().click();
export const selectRadio =
  (name: string): Step =>
  ({ page }) =>
    page.getByRole('radio', { name }).click();
export const waitForVisibleText =
  (text: string | RegExp): Step =>
  ({ page }) =>
    page.getByText(text).first().waitFor();
export const fill =
  (label: string, text: string): Step =>
  ({ page }) =>
    page.getByLabel(label, { exact: true }).last().fill(text);
export const pressKey =
  (name: string): Step =>
  ({ page }) =>
    page.keyboard.press(name);
export const openNode =
  (path: string): Step =>
  ({ page }) =>
    navigateToNode(page, path);
export const openTab =
  (name: string): Step =>
  ({ page }) =>
    selectNodeTab(page, name);
export const clickFirstRow: Step = ({ page }) => page.locator('[data-row]').first().click();
export const openDialog = (name: string): Step[] => [
  runCommand(name),
  ({ page }) => page.getByRole('dialog').getByRole('button').first().waitFor(),
];
export const clickRole =
  (role: Parameters<Page['getByRole']>[0], name: string | RegExp): Step =>
  ({ page }) =>
    page.getByRole(role, { name }).first().click();
