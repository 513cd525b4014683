import { registerNodeFeature } from '../../../app/node/features.ts';
import { createDataDirFeature } from '../service/register.ts';
import { appDataDisk } from './app-data-disk.ts';

registerNodeFeature(({ dataDirectory }) => createDataDirFeature(appDataDisk(dataDirectory)));
