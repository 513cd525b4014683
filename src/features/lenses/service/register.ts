import { defineFeature, type BackendFeature } from '../../../app/service/feature.ts';
import { lensCommands, lensEvents } from '../contract.ts';
import { lensHandlers } from './lens-handlers.ts';
import { LENS_FOLDER, type LensFolder } from './shelf.ts';

/** Without a folder, only the built-in lenses are available. */
export function createLensesFeature(lensFolder: LensFolder | undefined): BackendFeature {
  return defineFeature({
    commands: lensCommands,
    events: lensEvents,
    activate(app) {
      app.registry.provide(LENS_FOLDER, lensFolder);
      return lensHandlers({ ...app, lensFolder });
    },
  });
}
