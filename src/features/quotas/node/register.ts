import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createQuotasFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = createQuotasFeature;
