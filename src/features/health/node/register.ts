import { join } from 'node:path';
import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { createHealthFeature } from '../service/register.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { readComparableArchive } from '../../backup/node/comparable-archive.ts';
import { createNodeJsAlertSender } from './alert-sender.ts';

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) =>
  createHealthFeature({
    folder: createLogFolderOnDisk(join(dataDirectory, 'health')),
    messenger: createNodeJsAlertSender(dataDirectory),
    readBackup: readComparableArchive,
  });
