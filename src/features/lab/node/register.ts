import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createLabFeature } from '../service/register.ts';
import { nodeJsLabHostSystem } from './lab-machine.ts';

export const createBackend: BackendFeatureFactory = () => createLabFeature(nodeJsLabHostSystem);
