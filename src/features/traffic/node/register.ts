import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createTrafficFeature } from '../service/register.ts';
import { createTrafficService } from './create-service.ts';

export const createBackend: BackendFeatureFactory = (context) =>
  createTrafficFeature((app) => createTrafficService(app, context));
