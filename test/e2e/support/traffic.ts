/** The load and the page helpers that the browser tests of the Traffic tab share. */

import type { Locator, Page } from 'playwright-core';
import { connect, CreateMode } from '#hosts/library/client.ts';
import { waitUntilConnected } from './workbench.ts';

export const POLLED_PATH = '/config/cart/rules.json';

/** Starts a client named pricing-worker that polls about 40 times per second, and nine slower clients. */
export async function startTrafficLoad(connectString: string): Promise<() => Promise<void>> {
  const clients = await Promise.all(Array.from({ length: 10 }, () => connect(connectString)));
  const [poller, ...others] = clients as [(typeof clients)[number], ...typeof clients];
  for (const path of ['/config', '/config/cart', POLLED_PATH, '/jobs', '/owners']) await poller.create(path, null);
  await poller.create('/owners/a', Buffer.from('pricing-worker'), { mode: CreateMode.EPHEMERAL });
  const ignore = (): void => undefined;
  let turn = 0;
  const timers = [
    setInterval(() => void poller.getData(POLLED_PATH).catch(ignore), 25),
    setInterval(() => {
      const client = others[turn++ % others.length] ?? poller;
      client.create('/jobs/job-', null, { mode: CreateMode.EPHEMERAL_SEQUENTIAL }).catch(ignore);
      client.getData(`/missing/${turn}`).catch(ignore);
    }, 200),
  ];
  return async () => {
    for (const timer of timers) clearInterval(timer);
    await Promise.all(clients.map((client) => client.close()));
  };
}

export async function openTrafficTab(page: Page): Promise<void> {
  await waitUntilConnected(page);
  await page.keyboard.press('F1');
  await page.keyboard.insertText('tcpdump');
  await page.getByRole('option', { name: 'Show traffic' }).click();
}

export const getTrafficRows = (page: Page, table: 'Top clients' | 'Top path patterns'): Locator =>
  page.getByRole('table', { name: table }).locator('.item');

export const clickButton = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).first().click();
