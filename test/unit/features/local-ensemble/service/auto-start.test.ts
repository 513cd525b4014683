/** Tests when opening a connection starts its local ensemble. */

import { expect, test } from 'vitest';
import type { LocalEnsembleOptions } from '#features/local-ensemble/contract.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

const OPTIONS: LocalEnsembleOptions = {
  name: null,
  servers: 1,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: false,
};

test.each(['stop', 'stopServer', 'killServer'] as const)(
  'after %s, the ensemble stays stopped when its connection is opened, until the user starts it',
  async (action) => {
    const h = createServiceHarness();
    const { ensembleId, profileId } = await h.call('localEnsemble.create', OPTIONS);
    await (action === 'stop'
      ? h.call('localEnsemble.stop', { ensembleId })
      : h.call(`localEnsemble.${action}`, { ensembleId, serverId: 1 }));
    const { connectionId } = await h.call('connections.open', { profileId });
    await h.call('connections.reopen', { connectionId });
    expect(await h.call('localEnsemble.list', {})).toMatchObject([{ state: 'stopped' }]);
    expect((await h.call('localEnsemble.start', { ensembleId })).state).toBe('running');
  },
);

test('an ensemble that stopped with the app starts when its connection is opened', async () => {
  const previous = createServiceHarness();
  const { profileId } = await previous.call('localEnsemble.create', OPTIONS);
  await previous.services.close();
  const h = createServiceHarness({ stores: previous.stores });
  await h.call('connections.open', { profileId });
  expect(await h.call('localEnsemble.list', {})).toMatchObject([{ state: 'running' }]);
});

test('an ensemble that the user has stopped stays so across restarts of the app, until the user starts it', async () => {
  let h = createServiceHarness();
  const { ensembleId, profileId } = await h.call('localEnsemble.create', OPTIONS);
  async function restartAndOpen(): Promise<string | undefined> {
    await h.services.close();
    h = createServiceHarness({ stores: h.stores });
    await h.call('connections.open', { profileId });
    return (await h.call('localEnsemble.list', {}))[0]?.state;
  }

  await h.call('localEnsemble.stop', { ensembleId });
  expect([await restartAndOpen(), await restartAndOpen()]).toEqual(['stopped', 'stopped']);
  await h.call('localEnsemble.start', { ensembleId });
  expect(await restartAndOpen()).toBe('running');
});
