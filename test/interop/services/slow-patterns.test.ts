/** Tests that a slow pattern leaves the backend responsive, and that only viewers have a time limit. */

import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { createCallDispatcher } from '#app/backend/node/dispatcher.ts';
import { createViewerServices } from '#app/backend/service/viewer-services.ts';
import { CancelledError } from '#core/model/errors.ts';
import { parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { checkPathAlertRule } from '#features/health/service/path-rules.ts';
import { createBackend as createSearchFeature } from '#features/search/service/register.ts';
import { VIEWER_MATCHING_LIMIT } from '#features/search/service/viewer-scan.ts';
import { VIEWER_ACCESS } from '#hosts/web/viewer-access.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { toUtf8Bytes } from '../client/support.ts';
import { useCleanupFixture } from '../transfer/cleanup-suite.ts';
import { startInteropApp, type InteropTestApp } from './app.ts';

/** Matching this on the large value would take minutes. */
const ENDLESS = String.raw`value ~ "\S{1000,}$"`;
const SEARCH = { scanId: 's', zoneMinutes: 0, nodesPerSecondMax: null };

describeWithPrerequisites(['java', 'zookeeper'], 'a slow pattern', () => {
  const fixture = useCleanupFixture(() => startApacheStandalone());
  let app: InteropTestApp;
  let connectionId = '';

  beforeAll(async () => {
    await fixture.client.create('/t', null);
    await fixture.client.create('/t/large', toUtf8Bytes(JSON.stringify(Array(70_000).fill('abc'))));
    await fixture.client.create('/medium', toUtf8Bytes('x'.repeat(100_000)));
    app = startInteropApp();
    connectionId = await app.open(fixture.hosts);
  });
  afterAll(() => app?.close());

  async function callMeanwhile(): Promise<void> {
    for (let round = 0; round < 10; round++) {
      await delay(50);
      await app.call('node.stat', { connectionId, path: '/t' });
    }
  }

  test('a search lets other calls through, and can be cancelled', async () => {
    const running = app.dispatcher.call('slow', 'search.run', {
      ...SEARCH,
      connectionId,
      filter: `below /t ${ENDLESS}`,
    });
    await callMeanwhile();
    app.dispatcher.cancel('slow');
    expect(await running).toMatchObject({ ok: false, failure: { kind: 'cancelled' } });
  });

  test('an alert rule lets other calls through, and can be cancelled', async () => {
    const { client } = app.services.graph.connections.get(connectionId);
    const serverQueries = { servers: [], clock: app.ports.clock };
    const target = { name: 'zk', client, serverQueries, juteMaxBuffer: 1_048_575 };
    const [rule] = parseAlertRules(`in /t never ${ENDLESS}`).rules.paths;
    const stop = new AbortController();
    const running = checkPathAlertRule(target as never, rule!, null, stop.signal);
    await callMeanwhile();
    stop.abort();
    await expect(running).rejects.toThrow(CancelledError);
  });

  test("the time limit ends a viewer's slow search, but not a quick one or the owner's", async () => {
    const services = createViewerServices(app.services, VIEWER_ACCESS, [createSearchFeature()]);
    const viewer = createCallDispatcher(services);
    onTestFinished(() => services.close());
    const profileId = (await app.call('profiles.list', {}))[0]!.id;
    await app.call('sharing.set', { profileId, isShared: true });
    const opened = await viewer.call('open', 'connections.open', { profileId });
    const shared = (opened as { value: { connectionId: string } }).value.connectionId;
    const search = (filter: string) => viewer.call('search', 'search.run', { ...SEARCH, connectionId: shared, filter });
    expect(await search('below /t value ~ "ab+c"')).toMatchObject({ ok: true, value: { found: 1 } });

    const limit = vi.spyOn(VIEWER_MATCHING_LIMIT, 'ms', 'get').mockReturnValue(1);
    onTestFinished(() => limit.mockRestore());
    expect(await search(`below /t ${ENDLESS}`)).toMatchObject({
      failure: { code: 'ViewOnly', message: expect.stringContaining('Simplify the pattern') },
    });
    const filter = String.raw`below /medium value ~ "\S{100,}$"`;
    expect(await app.call('search.run', { ...SEARCH, connectionId, filter })).toMatchObject({ found: 1 });
  });
});
