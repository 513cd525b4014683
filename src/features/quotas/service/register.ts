import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { quotaCommands } from '../contract.ts';
import { createJournaledWriter } from '../../../app/service/history/write-recorder.ts';
import { createQuotaHandlers } from './quota-handlers.ts';

export function createQuotasFeature(): BackendFeature {
  return defineFeature({
    commands: quotaCommands,
    activate: ({ connections, journal, ports }) =>
      createQuotaHandlers(connections, createJournaledWriter(journal, ports.transfer.tools), journal),
  });
}
