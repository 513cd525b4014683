import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { comparisonCommands, comparisonEvents } from '../contract.ts';
import { comparisonHandlers } from './comparison-handlers.ts';
import type { OpenLockStore } from './lock-store.ts';

/** Without `openLockStore`, in-memory models replace the other lock stores. */
export function createComparisonsFeature(openLockStore: OpenLockStore | undefined): BackendFeature {
  return defineFeature({
    commands: comparisonCommands,
    events: comparisonEvents,
    activate: (app) => comparisonHandlers({ ...app, openLockStore }),
  });
}
