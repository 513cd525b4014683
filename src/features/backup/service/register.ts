import { defineFeature, type BackendFeature } from '#app/backend/service/feature.ts';
import type { SharedBackendServices } from '#app/backend/service/service-graph.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { backupCommands, backupEvents } from '../contract.ts';
import { backupSetupErrors } from '../contract/setup-errors.ts';
import { BACKUP_SERVICE_KEY } from './backup-service-key.ts';
import { BackupService } from './backup-service.ts';
import { createBackupSource } from './history-source.ts';
import type { BackupPlatform, BackupWorkerOptions } from './ports.ts';

function offerToHistory(
  app: SharedBackendServices,
  service: BackupService,
  platform: BackupPlatform | undefined,
): void {
  app.hooks.findBackupArchive = (profileId) => service.getArchivePath(profileId);
  if (platform === undefined) return;

  app.hooks.isArchiveOfStates = (path) => platform.hasOnlyStates(path);
  app.historySources.set('backups', createBackupSource(service, app.knownFiles));
}

/** Creates the backup feature. If `platform` is undefined, this host cannot run backups or read archives. */
export function createBackupFeature(platform: BackupPlatform | undefined): BackendFeature {
  return defineFeature({
    commands: backupCommands,
    events: backupEvents,
    activate(app) {
      const service = new BackupService(app, platform);
      const { tasks } = service;
      app.registry.provide(BACKUP_SERVICE_KEY, service);
      offerToHistory(app, service, platform);
      const logFailure = (error: unknown): void => app.ports.logger.log('warn', getErrorMessage(error));
      service.resume().catch(logFailure);
      app.profiles.changed.on(({ before, now }) => {
        if (now !== null) return;
        service.removeSetup(before.id).catch(logFailure);
      });
      const toPath = (path: string): string => service.platform.normalizePath(path);
      const toPaths = ({ archive, identityFile }: { archive: string; identityFile: string }) => ({
        archive: toPath(archive),
        identityFile: identityFile && toPath(identityFile),
      });
      const runRestore = <T>(
        archive: string,
        signal: CancelSignal,
        work: (options: BackupWorkerOptions) => Promise<T>,
      ) => {
        const onProgress = (progress: number): void => app.emit('backup.restoreProgress', { archive, progress });
        return app.tasks.run({ title: backupSetupErrors.restoreTitle({ archive }), signal, onProgress }, (task) =>
          work({ signal: task.signal, onUpdate: ({ progress }) => task.setProgress(progress ?? 0) }),
        );
      };
      return {
        'backup.getSetup': ({ profileId }) => service.getSetup(profileId),
        async 'backup.setSetup'({ profileId, setup, isNew }, { signal }) {
          if (setup !== null) return service.saveSetup(profileId, setup, signal, isNew);
          await service.removeSetup(profileId);
          return null;
        },
        'backup.generateKey': async ({ archive, identityFile }) => ({
          recipient: await service.platform.generateKey(toPath(identityFile), toPath(archive)),
        }),
        'backup.unattended': ({ profileId }) => service.formatUnattended(profileId),
        'backup.describe': ({ archive }) => service.platform.describe(toPath(archive)),
        'backup.tasks': () => tasks.list(),
        'backup.start': ({ profileId, follow }) => service.start(profileId, follow).then(() => null),
        'backup.verify'(request) {
          const paths = toPaths(request);
          tasks.start({ archive: request.archive, kind: 'verify' }, (options) =>
            service.platform.runWorker('verify', paths, options),
          );
          return null;
        },
        'backup.stop': (task) => service.stop(task).then(() => null),
        async 'backup.unlock'(request) {
          const { archive, identityFile } = toPaths(request);
          if (identityFile !== '') await service.platform.unlock(archive, identityFile);
          return null;
        },
        'backup.planRestore': (request, { signal }) =>
          runRestore(request.archive, signal, (options) =>
            service.platform.runWorker('plan', { ...request, ...toPaths(request) }, options),
          ),
        'backup.restore': (request, { signal }) =>
          runRestore(request.archive, signal, (options) =>
            service.platform.runWorker('restore', { ...request, ...toPaths(request), to: toPath(request.to) }, options),
          ),
      };
    },
  });
}
