import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { manyCommands } from '../contract.ts';
import { createBulkEditHandlers } from './many-handlers.ts';

export function createBulkEditFeature(): BackendFeature {
  return defineFeature({
    commands: manyCommands,
    activate: createBulkEditHandlers,
  });
}
