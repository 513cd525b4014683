import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createCoordinationFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createCoordinationFeature;
