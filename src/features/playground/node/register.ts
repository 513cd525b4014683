import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createPlaygroundFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createPlaygroundFeature;
