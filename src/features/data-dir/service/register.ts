import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { dataDirCommands, dataDirEvents, dataDirFailures } from '../contract.ts';
import { LOCAL_ENSEMBLE_SERVICE_KEY } from '../../local-ensemble/service/local-ensemble-service.ts';
import { CONNECTION_RECORDINGS_KEY } from '../../sessions/service/connection-recordings.ts';
import { SESSION_HISTORY_KEY } from '../../sessions/service/session-history.ts';
import type { DataDirFileSystem } from '../core/ports.ts';
import { createDataDirHandlers } from './data-dir-handlers.ts';
import { DataDirSourceProvider } from './data-dir-provider.ts';
import { createLogSource } from './history-source.ts';
import { createOwnLogsFinder } from './own-logs.ts';
import { LogTimelineSource } from './timeline-source.ts';

/** Creates the data directory feature. If `dataDisk` is undefined, this host cannot open data directories. */
export function createDataDirFeature(dataDisk: DataDirFileSystem | undefined): BackendFeature {
  return defineFeature({
    commands: dataDirCommands,
    events: dataDirEvents,
    failures: dataDirFailures,
    activate(app) {
      const ports = { ...app.ports, dataDisk, sessionHistory: app.registry.get(SESSION_HISTORY_KEY) };
      const provider = new DataDirSourceProvider(ports, app.sources.files);
      app.sources.files.registerProvider(provider);
      const findOwnLogs = createOwnLogsFinder({ dataDisk, recordings: app.registry.get(CONNECTION_RECORDINGS_KEY) });
      if (dataDisk !== undefined) {
        const logs = new LogTimelineSource({
          dataDisk,
          listOpenDirs: () => provider.listOpenDirs(),
          findArchive: (profileId) => app.hooks.findBackupArchive(profileId),
          listAdded: async ({ target }) => (await app.knownFiles.list(target)).filter(({ kind }) => kind === 'dataDir'),
          isArchiveOfStates: (path) => app.hooks.isArchiveOfStates(path),
          findOwnLogs,
          sessions: ports.sessionHistory,
        });
        app.historySources.set('logs', createLogSource(logs, { dataDisk, knownFiles: app.knownFiles }));
      }
      return createDataDirHandlers({
        ...app,
        ports,
        provider,
        localEnsembles: app.registry.get(LOCAL_ENSEMBLE_SERVICE_KEY),
      });
    },
  });
}
