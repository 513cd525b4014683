import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createLogAnalysisFeature } from '../service/register.ts';
import { createLogAnalysisPlatform } from './platform.ts';

export const createBackend: BackendFeatureFactory = ({ exportFolder }) =>
  createLogAnalysisFeature(createLogAnalysisPlatform(exportFolder));
