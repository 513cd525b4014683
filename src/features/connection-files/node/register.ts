import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createConnectionFilesFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createConnectionFilesFeature;
