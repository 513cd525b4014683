import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createDataDirFeature } from '../service/register.ts';
import { createDataDirFileSystemWithIndexCache } from './app-data-dir-file-system.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) =>
  createDataDirFeature(createDataDirFileSystemWithIndexCache(dataDirectory));
