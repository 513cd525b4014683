import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { snapshotCommands, snapshotEvents } from '../contract.ts';
import { createSnapshotSource } from './history-source.ts';
import { SnapshotService, type SnapshotFolder } from './snapshot-service.ts';

export function createSnapshotsFeature(folder: SnapshotFolder): BackendFeature {
  return defineFeature({
    commands: snapshotCommands,
    events: snapshotEvents,
    activate(app) {
      const service = new SnapshotService(app, folder);
      app.historySources.set('snapshots', createSnapshotSource(app.ports.transfer, service));
      app.events.on(({ name, payload }) => {
        const isExportEnd = name === 'jobs.changed' && payload.work.kind === 'export' && payload.endedAtMs !== null;
        if (isExportEnd || name === 'jobs.forgotten')
          service.settle().catch((error: unknown) => app.ports.logger.log('warn', getErrorMessage(error)));
      });
      return {
        'snapshots.take': ({ connectionId, path }) => service.take(connectionId, path),
        'snapshots.list': () => service.list(),
        'snapshots.listOwn': ({ connectionId }) => service.listOwn(connectionId),
        'snapshots.rename': ({ id, name }) => service.rename(id, name).then(() => null),
        'snapshots.delete': ({ id }) => service.delete(id).then(() => null),
        'snapshots.redact': ({ id, jobId }, { signal }) => service.redact(id, jobId, signal),
        'snapshots.save': ({ id, file, overwrite }) => service.save(id, file, overwrite),
      };
    },
  });
}
