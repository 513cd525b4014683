import { registerNodeFeature } from '../../../app/node/features.ts';
import { createDataDirFeature } from '../service/register.ts';
import { createDataDirFileSystemWithIndexCache } from './app-data-dir-file-system.ts';

registerNodeFeature(({ dataDirectory }) => createDataDirFeature(createDataDirFileSystemWithIndexCache(dataDirectory)));
