import { registerNodeFeature } from '../../../app/node/features.ts';
import { createConsoleFeature } from '../service/register.ts';
import { createNodeConsoleMachine } from './console-machine.ts';

registerNodeFeature(({ dataDirectory, exportFolder, host }) =>
  createConsoleFeature(createNodeConsoleMachine({ dataDirectory, folder: exportFolder, confined: host === 'web' })),
);
