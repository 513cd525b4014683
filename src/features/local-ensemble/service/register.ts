import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import {
  localEnsembleCommands,
  localEnsembleEvents,
  localEnsembleFailures,
  type LocalEnsembleOptions,
} from '../contract.ts';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { createLocalEnsembleHandlers } from './local-ensemble-handlers.ts';
import {
  createLocalEnsembleService,
  LOCAL_ENSEMBLE_SERVICE_KEY,
  type LocalEnsembleService,
} from './local-ensemble-service.ts';
import type { LocalEnsemblePlatformDeps } from './ports.ts';

/** The local ensemble for the first run: three servers with the sample tree, which stop when the app exits. */
const FIRST_RUN_OPTIONS: LocalEnsembleOptions = {
  name: null,
  servers: 3,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: true,
};

export function createLocalEnsembleFeature(ports: LocalEnsemblePlatformDeps): BackendFeature {
  return defineFeature({
    commands: localEnsembleCommands,
    events: localEnsembleEvents,
    failures: localEnsembleFailures,
    activate(app) {
      const { connections, cluster, profiles, hooks, registry } = app;
      const ensembles = createLocalEnsembleService({
        ...app,
        ports: { ...app.ports, ...ports },
        closeConnections: (profileId) => connections.closeByProfile(profileId),
        membersChanged: (profileId, servers) => connections.updateServers(profileId, servers),
      });
      registry.provide(LOCAL_ENSEMBLE_SERVICE_KEY, ensembles);
      // Update the cluster panel immediately when the user starts or kills a local server.
      ensembles.moved.on((profileId) => cluster.pollNow(profileId));
      hooks.onBeforeConnect(createAutoStartHook(ensembles, profiles));
      hooks.setFirstRun(async () => (await ensembles.create(FIRST_RUN_OPTIONS)).profileId);
      hooks.onShutdown('afterConnections', () => ensembles.stopAll());
      return createLocalEnsembleHandlers(ensembles);
    },
  });
}

/**
 * Returns a hook that starts a profile's local ensemble before connecting. The hook does nothing if any server is
 * running, because the user may have stopped the other servers on purpose. It also leaves an ensemble stopped that the
 * user has stopped, because starting the app, opening a window or reloading a page reconnects too.
 */
function createAutoStartHook(ensembles: LocalEnsembleService, profiles: ProfilesService) {
  return async (profile: ConnectionProfile): Promise<ConnectionProfile> => {
    const { labId: ensembleId, id } = profile;
    const state =
      ensembleId === null ? undefined : (await ensembles.list()).find((each) => each.ensembleId === ensembleId)?.state;
    if (ensembleId === null || state === undefined) return profile;
    const isStoppedByUser = ensembles.isStoppedByUser(ensembleId);
    if (state !== 'running' && state !== 'noQuorum' && !isStoppedByUser) await ensembles.start(ensembleId);
    return profiles.get(id);
  };
}
