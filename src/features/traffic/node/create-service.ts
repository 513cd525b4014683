/** Gives the traffic service its files and its ssh. */

import { rm } from 'node:fs/promises';
import { dirname, isAbsolute, resolve } from 'node:path';
import type { FeatureHostContext } from '#app/backend/node/features.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import { UsageError } from '#core/model/errors.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import { createDataDirFileSystemWithIndexCache } from '../../data-dir/node/app-data-dir-file-system.ts';
import { trafficWindowMessages } from '../contract/window-messages.ts';
import { TrafficService } from '../service/traffic-service.ts';
import { readCapture } from './read-capture.ts';
import { createRouteSshStarter, runRemoteCapture } from './remote-capture.ts';

export function createTrafficService(
  app: SharedBackendServices,
  { host, dataDirectory, exportFolder }: FeatureHostContext,
): TrafficService {
  const dataDisk = createDataDirFileSystemWithIndexCache(dataDirectory);
  return new TrafficService(app, {
    normalizePath(path) {
      const expanded = localHomeDirectoryAccess.expand(path);
      if (!isAbsolute(expanded)) throw new UsageError('BadFileName', trafficWindowMessages.notAbsolute({ path }));
      return resolve(expanded);
    },
    openDataDir: (...request) => dataDisk.open(...request),
    readCapture,
    async deleteUpload(file) {
      if (host !== 'web' || dirname(file) !== resolve(exportFolder)) return;
      await rm(file, { force: true }).catch((error: unknown) => Promise.reject(toFileError(file, error)));
    },
    capture: (route, ...request) => runRemoteCapture(createRouteSshStarter(route, dataDirectory), ...request),
  });
}
