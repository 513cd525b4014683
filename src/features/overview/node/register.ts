import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createOverviewFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createOverviewFeature;
