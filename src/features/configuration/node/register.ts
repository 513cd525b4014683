import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createConfigurationFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createConfigurationFeature;
