/** Locators for the Cluster view and the Overview's server cards. */

import type { Locator, Page } from 'playwright-core';

/** Opens the Cluster view from the sidebar, and returns its locator. */
export async function openClusterView(page: Page): Promise<Locator> {
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster', exact: true }).click();
  const view = page.getByRole('region', { name: 'Cluster', exact: true });
  await view.waitFor();
  return view;
}

/** Locates a server's values in the member table, including the line that explains why it is not online. */
export const getClusterServerRow = (page: Page, server: string): Locator =>
  page
    .getByRole('table', { name: /^Servers in/ })
    .getByRole('rowgroup')
    .filter({ has: page.getByTitle(server, { exact: true }) });

export const getServerCard = (page: Page, server: string): Locator =>
  page.getByRole('listitem').filter({
    has: page.getByRole('button', { name: /^Open .* in Cluster/ }).and(page.getByTitle(server, { exact: true })),
  });
