import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { coordinationCommands, coordinationEvents } from '../contract.ts';
import { CUSTOM_LENS_FOLDER_KEY } from '../../lenses/service/lens-registry.ts';
import { createCoordinationHandlers } from './coordination-handlers.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: coordinationCommands,
    events: coordinationEvents,
    activate: (app) => createCoordinationHandlers({ ...app, lensFolder: app.registry.get(CUSTOM_LENS_FOLDER_KEY) }),
  });
}
