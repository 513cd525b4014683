/** Counts the sequential round trips in which the members of an ensemble are found and observed from one address. */

import { expect, test } from 'vitest';
import { createClusterPollState, pollAllServers } from '#app/ensemble/service/cluster-poll.ts';
import { EnsembleModel } from '#app/ensemble/service/ensemble-model.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { toQueryDeps, type EnsembleProbe } from '#features/maintenance/service/ensemble-probe.ts';
import { observeEnsemble } from '#features/maintenance/service/observe-ensemble.ts';
import { MaintenanceWorld } from './maintenance-world.ts';

/** This is longer than the delays of the simulated network, and two of them are shorter than a query's timeout. */
const ROUND_TRIP_MS = 1_000;

/** Runs `action` with a session on the only known server, and with Apache's default of allowing only `srvr`. */
function countRoundTrips(action: (probe: EnsembleProbe, client: ZooKeeper) => Promise<void>): Promise<number> {
  const world = new MaintenanceWorld(1, { voters: 3, settings: ['4lw.commands.whitelist=srvr'] });
  return world.run(async () => {
    world.roundTripMs = ROUND_TRIP_MS;
    const probe = world.createProbe(['n1']);
    const client = await probe.openSession({ host: 'n1', port: 2181 }, false);
    await client.ready();
    const config = async (): Promise<string> => decodeUtf8((await client.getConfig()).data ?? new Uint8Array());
    const startMs = world.clock.monotonicMs();
    await action({ ...probe, config, refused: new Map() }, client);
    return Math.round((world.clock.monotonicMs() - startMs) / ROUND_TRIP_MS);
  });
}

test('the first status poll has all roles and zxids after seven round trips', async () => {
  const count = await countRoundTrips(async (probe, client) => {
    const model = new EnsembleModel({
      usesTls: false,
      openAnonymousSession: (server) => probe.openSession(server, true),
    });
    const queries = { ...toQueryDeps(probe), model, config: async () => (await probe.config?.()) ?? '' };
    const state = createClusterPollState(createCancelSource());
    const { servers } = await pollAllServers(queries, { id: '', client }, state, true);
    expect(servers.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
  });
  expect(count).toBe(7);
});

test('an observation finds all members synced after thirteen round trips', async () => {
  const count = await countRoundTrips(async (probe) => {
    const { members } = await observeEnsemble(probe);
    expect(members?.map(({ state }) => state)).toEqual(['synced', 'synced', 'synced']);
  });
  expect(count).toBe(13);
});
