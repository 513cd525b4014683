import { registerNodeFeature } from '../../../app/node/features.ts';
import { createDataDirFeature } from '../service/register.ts';
import { createAppDataDirFileSystem } from './app-data-disk.ts';

registerNodeFeature(({ dataDirectory }) => createDataDirFeature(createAppDataDirFileSystem(dataDirectory)));
