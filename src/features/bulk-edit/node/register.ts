import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createBulkEditFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createBulkEditFeature;
