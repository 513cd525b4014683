import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { lensesCommands, lensesEvents } from '../contract.ts';
import { createLensHandlers } from './lens-handlers.ts';
import { CUSTOM_LENS_FOLDER_KEY, type CustomLensFolder } from './lens-registry.ts';
import { createSecretPathTest } from './secret-patterns.ts';
import { createZnodeUsageInspector } from './znode-usage.ts';

/** Creates the backend part of the lenses feature. If no folder is given, only the built-in lenses are available. */
export function createLensesFeature(lensFolder: CustomLensFolder | undefined): BackendFeature {
  return defineFeature({
    commands: lensesCommands,
    events: lensesEvents,
    activate(app) {
      app.registry.provide(CUSTOM_LENS_FOLDER_KEY, lensFolder);
      app.hooks.setUsageInspector((endpoint) => createZnodeUsageInspector(endpoint, lensFolder));
      app.hooks.loadRedactionRules = async () => ({ isSecretZnode: await createSecretPathTest(lensFolder) });
      return createLensHandlers({ ...app, lensFolder });
    },
  });
}
