import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import type { EnsembleObservation } from '#features/maintenance/core/observation.ts';
import { openEnsembleFolder, openRestartFolder } from '#features/maintenance/service/restart-service.ts';
import { loadRestartRun } from '#features/maintenance/service/restart-store.ts';
import { createFakeMaintenancePorts } from '#test/support/fake-maintenance.ts';

const createAccess = (context: string | null) => ({
  ...createPlainTcpAccessSettings(),
  kubernetes: { kubeconfig: null, context, namespace: 'zk' },
});

test('a run that is stored for the current Kubernetes context is found until it is finished', async () => {
  const file = new URL('../../../vectors/stored/7c6919c7/restart.json', import.meta.url);
  const stored = JSON.parse(readFileSync(file, 'utf8')) as object;
  const observation = { config: '', servers: [], members: [], leaderZxid: null } as unknown as EnsembleObservation;
  const ports = createFakeMaintenancePorts();
  const open = () => openRestartFolder(ports, observation, createAccess('staging'), createAccess(null));
  const store = ports.openFolder('[null,null,"zk"] ').openStore('restart');
  await store.save({ ...stored, state: 'interrupted' });
  expect(await loadRestartRun(await open(), observation)).toMatchObject({ state: 'interrupted' });
  await (await open()).lock();
  expect(await openEnsembleFolder(ports, observation, createAccess('staging')).lock()).toBeNull();
  await store.save({ ...stored, state: 'done' });
  expect(await loadRestartRun(await open(), observation)).toBeNull();
});

test('a stored run that skips offline observers keeps that setting', async () => {
  const file = new URL('../../../vectors/stored/8e599c2d/restart.json', import.meta.url);
  const folder = createFakeMaintenancePorts().openFolder('ensemble');
  await folder.openStore('restart').save(JSON.parse(readFileSync(file, 'utf8')) as object);
  expect((await loadRestartRun(folder, { leaderZxid: null }))?.settings.skipOfflineObservers).toBe(true);
});
