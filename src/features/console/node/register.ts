import { registerNodeFeature } from '../../../app/node/features.ts';
import { createConsoleFeature } from '../service/register.ts';
import { createNodeConsoleEnvironment } from './console-machine.ts';

registerNodeFeature(({ dataDirectory, exportFolder, host }) =>
  createConsoleFeature(createNodeConsoleEnvironment({ dataDirectory, folder: exportFolder, confined: host === 'web' })),
);
