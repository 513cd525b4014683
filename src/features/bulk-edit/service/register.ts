import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { manyCommands } from '../contract.ts';
import { createBulkEditHandlers } from './bulk-edit-handlers.ts';

export function createBulkEditFeature(): BackendFeature {
  return defineFeature({
    commands: manyCommands,
    activate: createBulkEditHandlers,
  });
}
