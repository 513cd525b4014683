import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { labCommands, labEvents, localEnsembleFailures, type LabOptions } from '../contract.ts';
import type { Profile } from '../../../app/contract/connections.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';
import { localEnsembleHandlers } from './local-ensemble-handlers.ts';
import { createLab, LOCAL_ENSEMBLES, type LocalEnsembles } from './local-ensembles.ts';
import type { LocalEnsemblePorts } from './ports.ts';

/** The local ensemble for the first run: three servers with the sample tree, which stop when the app exits. */
const FIRST_RUN: LabOptions = {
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
      const ensembles = createLab({
        ...app,
        ports: { ...app.ports, ...ports },
        closeConnections: (profileId) => connections.closeOf(profileId),
        membersChanged: (profileId, servers) => connections.takeServers(profileId, servers),
      });
      registry.provide(LOCAL_ENSEMBLES, ensembles);
      // Update the cluster panel immediately when the user starts or kills a local server.
      ensembles.moved.on((profileId) => cluster.hurry(profileId));
      hooks.onBeforeConnect(labStarter(ensembles, profiles));
      hooks.setFirstRun(async () => (await ensembles.create(FIRST_RUN)).profileId);
      hooks.onShutdown('afterConnections', () => ensembles.stopAll());
      return localEnsembleHandlers(ensembles);
    },
  });
}

/**
 * Returns a hook that starts a profile's local ensemble before connecting. It does nothing if any server is running,
 * because the others may have been stopped on purpose.
 */
function labStarter(lab: LocalEnsembles, profiles: ProfilesService) {
  return async (profile: Profile): Promise<Profile> => {
    const { labId, id } = profile;
    const state = labId === null ? undefined : (await lab.list()).find((each) => each.labId === labId)?.state;
    if (labId === null || state === undefined) return profile;
    if (state !== 'running' && state !== 'noQuorum') await lab.start(labId);
    return profiles.get(id);
  };
}
