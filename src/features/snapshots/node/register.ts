import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackendFeatureFactory } from '#app/backend/node/features.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import { getPartialExportPath } from '#platform/transfer/export-output.ts';
import { createSnapshotsFeature } from '../service/register.ts';

const OWNER_ONLY_DIRECTORY = 0o700;

export const createBackend: BackendFeatureFactory = ({ dataDirectory }) => {
  const folder = join(dataDirectory, 'snapshots');
  const fail = (error: unknown): never => {
    throw toFileError(folder, error);
  };
  return createSnapshotsFeature({
    resolve: (fileName) => join(folder, fileName),
    create: () => makeDirectoryRecursive(folder, OWNER_ONLY_DIRECTORY).catch(fail),
    async remove(fileName) {
      const file = join(folder, fileName);
      for (const each of [file, getPartialExportPath(file)]) await rm(each, { force: true }).catch(fail);
    },
  });
};
