import { join } from 'node:path';
import { registerNodeFeature } from '../../../app/node/features.ts';
import { createHealthFeature } from '../service/register.ts';
import { createNodeLogFolder } from '../../../platform/transfer/log-folder.ts';
import { createNodeAlertSender } from './alert-sender.ts';

registerNodeFeature(({ dataDirectory }) =>
  createHealthFeature({
    folder: createNodeLogFolder(join(dataDirectory, 'health')),
    messenger: createNodeAlertSender(dataDirectory),
  }),
);
