/** The lock comparison in the browser: ZooKeeper's lock on an Apache server, and the others in SQLite and Redis. */

import { setTimeout as delay } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { nodeLockStore } from '../../src/features/comparisons/node/lock-stores.ts';
import { nodeClock } from '../../src/platform/runtime/node-clock.ts';
import { modelStore, type LockStore } from '../../src/features/comparisons/service/lock-store.ts';
import { describeWith } from '../support/requirements.ts';
import { axeFindings } from './support/accessible.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import { eventually, isConnected } from './support/workbench.ts';

describeWith(['java', 'zookeeper', 'kazoo', 'chromium', 'sqlite', 'redis'], 'the lock comparison', () => {
  const suite = useSuite();

  test('shows how each lock behaves when its holder dies, overruns or is paused', async () => {
    const { page, app } = await suite.open(undefined, { environment: 'local' });
    await isConnected(page);
    await page.keyboard.press('ControlOrMeta+Shift+P');
    await page.getByRole('dialog').getByRole('combobox').fill('Paxos');
    await page.keyboard.press('Enter');
    const choose = (name: string) => page.getByRole('radio', { name, exact: true }).click();
    await choose('Locks');
    await gallery(app, page, 'comparisons-locks-empty');
    const race = async (fate: string): Promise<string[]> => {
      await choose(fate);
      await page.getByRole('button', { name: 'Run', exact: true }).click();
      await page.locator('.lock [aria-busy=false]').first().waitFor();
      return page.locator('.lock').allInnerTexts();
    };
    const like = (...patterns: RegExp[]) => patterns.map((pattern): unknown => expect.stringMatching(pattern));
    expect(await race('A dies')).toEqual(
      like(/SQLite 3[^]*Nobody notices/, /Redis \d[^]*The key expired/, /ended A’s session/),
    );
    expect(await race('A works too long')).toEqual(
      like(/A gave it back/, /Two holders, and nothing tells A/, /A gave it back/),
    );
    expect(await race('A is paused')).toEqual(like(/A gave it back/, /nothing tells A/, /Two holders until A hears/));
    await gallery(app, page, 'comparisons-locks');
    expect(await axeFindings(page)).toEqual([]);

    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await page.locator('.lock [aria-busy=true]').first().waitFor();
    await page.getByRole('button', { name: 'Stop', exact: true }).click();
    await eventually(async () => expect(await suite.other.run('result = zk.get_children("/")')).toEqual(['zookeeper']));
  });

  test.each(['table', 'redis'] as const)(
    'the model of %s answers as the real one, which is missed without harm',
    async (kind) => {
      const answers = async (store: LockStore): Promise<boolean[]> => {
        const taken = [
          await store.tryTake('A', 60_000),
          await store.release('B').then(() => store.tryTake('B', 1)),
          await store.release('A').then(() => store.tryTake('B', 1)),
        ];
        await delay(20);
        return [...taken, await store.tryTake('A', 1).finally(() => store.close())];
      };
      const wanted = [true, false, true, kind === 'redis'];
      expect([await answers(modelStore(kind, nodeClock)), await answers((await nodeLockStore(kind))!)]).toEqual([
        wanted,
        wanted,
      ]);
      vi.stubEnv('PATH', import.meta.dirname);
      expect(await nodeLockStore(kind).finally(() => vi.unstubAllEnvs())).toBeNull();
    },
  );
});
