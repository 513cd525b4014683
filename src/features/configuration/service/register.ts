import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { configurationCommands } from '../contract.ts';
import { configurationHandlers } from './configuration-handlers.ts';

export function createConfigurationFeature(): BackendFeature {
  return defineFeature({
    commands: configurationCommands,
    activate: configurationHandlers,
  });
}
