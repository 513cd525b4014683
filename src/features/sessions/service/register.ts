import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import type { SessionSockets } from '#core/model/session-socket.ts';
import { sessionsCommands, sessionsEvents } from '../contract.ts';
import { CONNECTION_RECORDINGS_KEY, ConnectionRecordings } from './connection-recordings.ts';
import { createRecordingHandlers } from './recording-handlers.ts';
import { SESSION_HISTORY_KEY, SessionHistory } from './session-history.ts';
import { createSessionHandlers } from './sessions-service.ts';

export function createSessionsFeature(folder: LogFolder, sockets: SessionSockets): BackendFeature {
  return defineFeature({
    commands: sessionsCommands,
    events: sessionsEvents,
    activate(app) {
      const sessionHistory = new SessionHistory({ ...app.ports, folder });
      app.registry.provide(SESSION_HISTORY_KEY, sessionHistory);
      const recordings = new ConnectionRecordings({ sockets, clock: app.ports.clock });
      app.registry.provide(CONNECTION_RECORDINGS_KEY, recordings);
      return {
        ...createSessionHandlers({ ...app, sessionHistory }),
        ...createRecordingHandlers({ connections: app.connections, recordings, sessionHistory }),
      };
    },
  });
}
