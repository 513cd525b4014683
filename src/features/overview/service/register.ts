import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { overviewCommands } from '../contract.ts';
import { CUSTOM_LENS_FOLDER_KEY } from '../../lenses/service/lens-registry.ts';
import { createOverviewHandlers } from './overview-handlers.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: overviewCommands,
    activate: ({ sources, registry }) => createOverviewHandlers(sources, registry.get(CUSTOM_LENS_FOLDER_KEY)),
  });
}
