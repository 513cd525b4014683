import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { consoleCommands, consoleEvents } from '../contract.ts';
import { Consoles } from './panel/console-handlers.ts';
import type { ConsoleMachine } from './ports.ts';

export function createConsoleFeature(consoleMachine: ConsoleMachine): BackendFeature {
  return defineFeature({
    commands: consoleCommands,
    events: consoleEvents,
    activate(app) {
      const consoles = new Consoles({ ...app, consoleMachine });
      app.hooks.onShutdown('withConnections', () => consoles.close());
      return consoles.handlers;
    },
  });
}
