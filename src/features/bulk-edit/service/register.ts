import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { bulkEditCommands } from '../contract.ts';
import { createBulkEditHandlers } from './bulk-edit-handlers.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: bulkEditCommands,
    activate: createBulkEditHandlers,
  });
}
