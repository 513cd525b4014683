import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { configurationCommands } from '../contract.ts';
import { createConfigurationHandlers } from './configuration-handlers.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: configurationCommands,
    activate: createConfigurationHandlers,
  });
}
