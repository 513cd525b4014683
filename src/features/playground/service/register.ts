import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { playgroundFailureAdvice, playgroundCommands, playgroundEvents } from '../contract.ts';
import { createPlaygroundService } from './playground-service.ts';

export function createBackend(): BackendFeature {
  return defineFeature({
    commands: playgroundCommands,
    events: playgroundEvents,
    failures: playgroundFailureAdvice,
    activate(app) {
      const service = createPlaygroundService(app);
      app.hooks.onShutdown('withConnections', () => service.close());
      return service.handlers;
    },
  });
}
