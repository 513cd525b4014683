import { join } from 'node:path';
import { registerNodeFeature } from '../../../app/node/features.ts';
import { createHealthFeature } from '../service/register.ts';
import { nodeLogFolder } from '../../../platform/transfer/log-folder.ts';
import { nodeMessenger } from './node-messenger.ts';

registerNodeFeature(({ dataDirectory }) =>
  createHealthFeature({
    folder: nodeLogFolder(join(dataDirectory, 'health')),
    messenger: nodeMessenger(dataDirectory),
  }),
);
