/** Tests the lock comparison in the browser: a ZooKeeper lock on an Apache server, and locks in SQLite and Redis. */

import { setTimeout as delay } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { openExternalLockStore } from '../../src/features/comparisons/node/lock-stores.ts';
import { nodeJsClock } from '../../src/platform/runtime/node-clock.ts';
import { createInMemoryLockStore, type DatabaseLockStore } from '../../src/features/comparisons/service/lock-store.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import { retryUntilPasses, waitUntilConnected } from './support/workbench.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'chromium', 'sqlite', 'redis'], 'the lock comparison', () => {
  const suite = setUpBrowserSuite();

  test('shows how each lock behaves when its holder dies, overruns or is paused', async () => {
    const { page, app } = await suite.open(undefined, { environment: 'local' });
    await waitUntilConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await page.keyboard.insertText('Paxos');
    await page.keyboard.press('Enter');
    const choose = (name: string) => page.getByRole('radio', { name, exact: true }).click();
    await choose('Locks');
    await captureScreenshotVariants(app, page, 'comparisons-locks-empty');
    const runScenario = async (scenario: string): Promise<string[]> => {
      await choose(scenario);
      await page.getByRole('button', { name: 'Run', exact: true }).click();
      await page.locator('.lock [aria-busy=false]').first().waitFor();
      return page.locator('.lock').allInnerTexts();
    };
    const matchingTexts = (...patterns: RegExp[]) => patterns.map((pattern): unknown => expect.stringMatching(pattern));
    expect(await runScenario('Holder crashes')).toEqual(
      matchingTexts(
        /SQLite 3[^]*does not detect that client A crashed/,
        /Redis \d[^]*The key expired/,
        /expired client A’s session/,
      ),
    );
    expect(await runScenario('Holder exceeds lease')).toEqual(
      matchingTexts(
        /Client A released the lock/,
        /Both clients act as the lock holder\. Client A is never told/,
        /Client A released the lock/,
      ),
    );
    expect(await runScenario('Holder is paused')).toEqual(
      matchingTexts(/Client A released the lock/, /Client A is never told/, /lock holder until client A learns/),
    );
    await captureScreenshotVariants(app, page, 'comparisons-locks');
    expect(await findAxeViolations(page)).toEqual([]);

    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await page.locator('.lock [aria-busy=true]').first().waitFor();
    await page.getByRole('button', { name: 'Stop', exact: true }).click();
    await retryUntilPasses(async () =>
      expect(await suite.other.run('result = zk.get_children("/")')).toEqual(['zookeeper']),
    );
  });

  test.each(['table', 'redis'] as const)(
    'the model of the %s store behaves like the real one, which is null if its program is missing',
    async (kind) => {
      const runLockSequence = async (store: DatabaseLockStore): Promise<boolean[]> => {
        const acquired = [
          await store.tryAcquire('A', 60_000),
          await store.release('B').then(() => store.tryAcquire('B', 1)),
          await store.release('A').then(() => store.tryAcquire('B', 1)),
        ];
        await delay(20);
        return [...acquired, await store.tryAcquire('A', 1).finally(() => store.close())];
      };
      const expected = [true, false, true, kind === 'redis'];
      expect([
        await runLockSequence(createInMemoryLockStore(kind, nodeJsClock)),
        await runLockSequence((await openExternalLockStore(kind))!),
      ]).toEqual([expected, expected]);
      vi.stubEnv('PATH', import.meta.dirname);
      expect(await openExternalLockStore(kind).finally(() => vi.unstubAllEnvs())).toBeNull();
    },
  );
});
