import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createComparisonsFeature } from '../service/register.ts';
import { openExternalLockStore } from './lock-stores.ts';

export const createBackend: BackendFeatureFactory = () => createComparisonsFeature(openExternalLockStore);
