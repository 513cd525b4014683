import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { labCommands, labEvents, localEnsembleFailures, type LocalEnsembleOptions } from '../contract.ts';
import type { ConnectionProfile } from '../../../app/contract/connections.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';
import { createLocalEnsembleHandlers } from './local-ensemble-handlers.ts';
import { createLocalEnsembleService, LOCAL_ENSEMBLES, type LocalEnsembleService } from './local-ensemble-service.ts';
import type { LocalEnsemblePorts } from './ports.ts';

/** The local ensemble for the first run: three servers with the sample tree, which stop when the app exits. */
const FIRST_RUN: LocalEnsembleOptions = {
  name: null,
  servers: 3,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: true,
};

export function createLocalEnsembleFeature(ports: LocalEnsemblePorts): BackendFeature {
  return defineFeature({
    commands: labCommands,
    events: labEvents,
    failures: localEnsembleFailures,
    activate(app) {
      const { connections, cluster, profiles, hooks, registry } = app;
      const ensembles = createLocalEnsembleService({
        ...app,
        ports: { ...app.ports, ...ports },
        closeConnections: (profileId) => connections.closeByProfile(profileId),
        membersChanged: (profileId, servers) => connections.updateServers(profileId, servers),
      });
      registry.provide(LOCAL_ENSEMBLES, ensembles);
      // Update the cluster panel immediately when the user starts or kills a local server.
      ensembles.moved.on((profileId) => cluster.pollNow(profileId));
      hooks.onBeforeConnect(labStarter(ensembles, profiles));
      hooks.setFirstRun(async () => (await ensembles.create(FIRST_RUN)).profileId);
      hooks.onShutdown('afterConnections', () => ensembles.stopAll());
      return createLocalEnsembleHandlers(ensembles);
    },
  });
}

/**
 * Returns a hook that starts a profile's local ensemble before connecting. The hook does nothing if any server is
 * running, because the user may have stopped the other servers on purpose.
 */
function labStarter(lab: LocalEnsembleService, profiles: ProfilesService) {
  return async (profile: ConnectionProfile): Promise<ConnectionProfile> => {
    const { labId, id } = profile;
    const state = labId === null ? undefined : (await lab.list()).find((each) => each.labId === labId)?.state;
    if (labId === null || state === undefined) return profile;
    if (state !== 'running' && state !== 'noQuorum') await lab.start(labId);
    return profiles.get(id);
  };
}
