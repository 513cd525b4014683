import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { quotaCommands } from '../contract.ts';
import { createKept } from '../../../app/service/history/keep.ts';
import { quotaHandlers } from './quota-handlers.ts';

export function createQuotasFeature(): BackendFeature {
  return defineFeature({
    commands: quotaCommands,
    activate: ({ connections, journal, ports }) =>
      quotaHandlers(connections, createKept(journal, ports.transfer.tools), journal),
  });
}
