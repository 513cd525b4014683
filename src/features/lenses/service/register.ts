import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { lensCommands, lensEvents } from '../contract.ts';
import { createLensHandlers } from './lens-handlers.ts';
import { LENS_FOLDER, type CustomLensFolder } from './lens-registry.ts';

/** Creates the backend part of the lenses feature. If no folder is given, only the built-in lenses are available. */
export function createLensesFeature(lensFolder: CustomLensFolder | undefined): BackendFeature {
  return defineFeature({
    commands: lensCommands,
    events: lensEvents,
    activate(app) {
      app.registry.provide(LENS_FOLDER, lensFolder);
      return createLensHandlers({ ...app, lensFolder });
    },
  });
}
