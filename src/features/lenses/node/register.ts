import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createLensesFeature } from '../service/register.ts';
import { createCustomLensFolder } from './lens-folder.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) =>
  createLensesFeature(createCustomLensFolder(dataDirectory));
