import { join } from 'node:path';
import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createSessionSockets } from '#platform/server/running-ensembles.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { createSessionsFeature } from '../service/register.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) =>
  createSessionsFeature(createLogFolderOnDisk(join(dataDirectory, 'sessions')), createSessionSockets(dataDirectory));
