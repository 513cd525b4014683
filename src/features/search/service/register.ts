import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { searchCommands, searchEvents, searchFailures } from '../contract.ts';
import { TreeScanService } from './scan-service.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: searchCommands,
    events: searchEvents,
    failures: searchFailures,
    activate: (app) => new TreeScanService(app).handlers,
  });
}
