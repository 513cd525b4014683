import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import type { LogFolder } from '#app/shared/service/ports.ts';
import { sessionsCommands, sessionsEvents } from '../contract.ts';
import { SESSION_HISTORY_FOLDER_KEY } from './session-history.ts';
import { createSessionHandlers } from './sessions-service.ts';

export function createSessionsFeature(folder: LogFolder): BackendFeature {
  return defineFeature({
    commands: sessionsCommands,
    events: sessionsEvents,
    activate(app) {
      app.registry.provide(SESSION_HISTORY_FOLDER_KEY, folder);
      return createSessionHandlers({ ...app, folder });
    },
  });
}
