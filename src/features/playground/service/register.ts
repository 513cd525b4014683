import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { playgroundFailures, practiceCommands, practiceEvents } from '../contract.ts';
import { createPlaygroundService } from './playground-service.ts';

export function createPlaygroundFeature(): BackendFeature {
  return defineFeature({
    commands: practiceCommands,
    events: practiceEvents,
    failures: playgroundFailures,
    activate(app) {
      const service = createPlaygroundService(app);
      app.hooks.onShutdown('withConnections', () => service.close());
      return service.handlers;
    },
  });
}
