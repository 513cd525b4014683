import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import type { LogFolder } from '../../../app/service/ports.ts';
import { sessionCommands } from '../contract.ts';
import { SESSIONS_FOLDER } from './session-history.ts';
import { createSessionHandlers } from './sessions-service.ts';

export function createSessionsFeature(folder: LogFolder): BackendFeature {
  return defineFeature({
    commands: sessionCommands,
    activate(app) {
      app.registry.provide(SESSIONS_FOLDER, folder);
      return createSessionHandlers({ ...app, folder });
    },
  });
}
