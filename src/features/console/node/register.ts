import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createConsoleFeature } from '../service/register.ts';
import { createNodeJsConsoleEnvironment } from './console-machine.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory, exportFolder, host }) =>
  createConsoleFeature(
    createNodeJsConsoleEnvironment({ dataDirectory, folder: exportFolder, confined: host === 'web' }),
  );
