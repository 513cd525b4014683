import { registerNodeFeature } from '../../../app/node/features.ts';
import { createConsoleFeature } from '../service/register.ts';
import { nodeConsoleMachine } from './console-machine.ts';

registerNodeFeature(({ dataDirectory, exportFolder, host }) =>
  createConsoleFeature(nodeConsoleMachine({ dataDirectory, folder: exportFolder, confined: host === 'web' })),
);
