import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { manyCommands } from '../contract.ts';
import { manyHandlers } from './many-handlers.ts';

export function createBulkEditFeature(): BackendFeature {
  return defineFeature({
    commands: manyCommands,
    activate: manyHandlers,
  });
}
