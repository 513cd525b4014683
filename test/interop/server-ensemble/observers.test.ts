/** Tests observers in mixed ensembles: they serve clients, survive a leader change and catch up after a restart. */

import { expect, test } from 'vitest';
import { startEnsembleWithObserver, type ServerHandle } from '../../support/embedded.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { listSoakOnlyCases, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { startKazooWorkload } from './load.ts';
import { expectNoDigestMismatch, pollUntil, createZnodesOnServer } from './support.ts';

type ServerKind = ServerHandle['kind'];

/** Each case has a title, the kinds of the voters, and the kind of the observer. */
const CASES: readonly (readonly [string, readonly ServerKind[], ServerKind])[] = [
  ['ours observes Apache’s', ['apache', 'apache', 'apache'], 'embedded'],
  // In the regular suite, reconfig.test.ts has an Apache observer among our servers.
  ...listSoakOnlyCases(['Apache’s observes ours', ['embedded', 'embedded', 'embedded'], 'apache']),
];

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'an observer', () => {
  test.each(CASES)(
    '%s: keeps its sessions through a leader change, and through restarts after few and many missed writes',
    async (_name, voters, kind) => {
      await using servers = await startEnsembleWithObserver(voters, kind, { config: { maxSessionTimeout: '40000' } });
      const observer = servers.servers.at(-1) as ServerHandle;
      expect(await observer.mode()).toBe('observer');
      await using workload = await startKazooWorkload(observer.connectString, 3);
      await workload.waitForProgress();

      await using leaderClient = await startKazoo((await servers.leader()).connectString);
      await leaderClient.create('/watched', '1');
      await using observerClient = await startKazoo(observer.connectString, { timeoutSeconds: 40 });
      await observerClient.run("zk.sync('/watched')");
      await observerClient.watch('/watched', 'data');
      await leaderClient.set('/watched', '2');
      await pollUntil('the observer reports it', () =>
        observerClient.events.some(({ type, path }) => type === 'CHANGED' && path === '/watched'),
      );
      await observerClient.create('/mine', '', { ephemeral: true });

      const leader = await servers.leader();
      await leader.kill();
      expect((await servers.leader()).id).not.toBe(leader.id);
      await workload.waitForProgress();
      expect((await observerClient.get('/mine')).stat.ephemeralOwner).toBe(String(observerClient.sessionId));
      await leader.start();

      const waitForSession = (): Promise<void> =>
        pollUntil('the session is back', async () => (await observerClient.exists('/mine').catch(() => null)) !== null);
      await observer.restart();
      await workload.waitForProgress();
      // Otherwise both outages count against one session timeout.
      await waitForSession();
      await observer.kill();
      await createZnodesOnServer(
        await servers.leader(),
        '/missed',
        pickValueForRegularOrSoakRun({ regular: 600, soak: 1_500 }),
      );
      await observer.start();
      expect(await observer.mode()).toBe('observer');
      await workload.waitForProgress();
      await waitForSession();
      expect((await observerClient.get('/mine')).stat.ephemeralOwner).toBe(String(observerClient.sessionId));
      await expectNoDigestMismatch(servers);
      expect((await workload.finish(servers)).lost).toBe(0);
    },
  );
});
