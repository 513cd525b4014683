import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createSearchFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createSearchFeature;
