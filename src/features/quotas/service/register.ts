import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { quotaCommands } from '../contract.ts';
import { createQuotaHandlers } from './quota-handlers.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: quotaCommands,
    activate: ({ connections, writer }) => createQuotaHandlers(connections, writer),
  });
}
