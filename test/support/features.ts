/**
 * Creates the backend with all its features, on platform adapters that a test supplies. This file lists the features
 * separately from the real hosts.
 */

import type { LogFolder, PlatformAdapters } from '../../src/app/shared/service/ports.ts';
import { createServices, type AppServices } from '../../src/app/backend/service/services.ts';
import { createBackupFeature } from '../../src/features/backup/service/register.ts';
import { createBackend as createBulkEditFeature } from '../../src/features/bulk-edit/service/register.ts';
import { createComparisonsFeature } from '../../src/features/comparisons/service/register.ts';
import { createBackend as createConfigurationFeature } from '../../src/features/configuration/service/register.ts';
import { createBackend as createConnectionFilesFeature } from '../../src/features/connection-files/service/register.ts';
import { createConsoleFeature } from '../../src/features/console/service/register.ts';
import { createBackend as createCoordinationFeature } from '../../src/features/coordination/service/register.ts';
import { createDataDirFeature } from '../../src/features/data-dir/service/register.ts';
import { createHealthFeature } from '../../src/features/health/service/register.ts';
import { createLabFeature } from '../../src/features/lab/service/register.ts';
import { createLensesFeature } from '../../src/features/lenses/service/register.ts';
import { createLocalEnsembleFeature } from '../../src/features/local-ensemble/service/register.ts';
import { createLogAnalysisFeature } from '../../src/features/log-analysis/service/register.ts';
import { createMembersFeature } from '../../src/features/maintenance/service/members/register.ts';
import { createMaintenanceFeature } from '../../src/features/maintenance/service/register.ts';
import { createBackend as createOverviewFeature } from '../../src/features/overview/service/register.ts';
import { createBackend as createPlaygroundFeature } from '../../src/features/playground/service/register.ts';
import { createBackend as createQuotasFeature } from '../../src/features/quotas/service/register.ts';
import { createBackend as createSearchFeature } from '../../src/features/search/service/register.ts';
import { createSessionsFeature } from '../../src/features/sessions/service/register.ts';
import { createSnapshotsFeature } from '../../src/features/snapshots/service/register.ts';
import type { SnapshotFolder } from '../../src/features/snapshots/service/snapshot-service.ts';
import { createTrafficFeature } from '../../src/features/traffic/service/register.ts';
import { TrafficService } from '../../src/features/traffic/service/traffic-service.ts';
import type { LogAnalysisPlatform } from '../../src/features/log-analysis/service/ports.ts';
import type { BackupPlatform } from '../../src/features/backup/service/ports.ts';
import type { DatabaseLockStoreFactory } from '../../src/features/comparisons/service/lock-store.ts';
import type { ConsoleEnvironment } from '../../src/features/console/service/ports.ts';
import type { DataDirFileSystem } from '../../src/features/data-dir/core/ports.ts';
import type { HealthMonitorAdapters } from '../../src/features/health/service/ports.ts';
import type { LocalEnsemblePlatformDeps } from '../../src/features/local-ensemble/service/ports.ts';
import type { MaintenancePorts } from '../../src/features/maintenance/service/ports.ts';
import type { SessionSockets } from '../../src/core/model/session-socket.ts';
import { createFakeMaintenancePorts } from './fake-maintenance.ts';

/** The platform interfaces that the app and its features depend on. */
export interface TestBackendPorts extends PlatformAdapters, LocalEnsemblePlatformDeps {
  readonly consoleMachine: ConsoleEnvironment;
  readonly sessionsFolder: LogFolder;
  readonly dataDisk?: DataDirFileSystem;
  readonly backup?: BackupPlatform;
  readonly snapshotFolder?: SnapshotFolder;
  readonly monitoring?: HealthMonitorAdapters;
  readonly maintenance?: MaintenancePorts;
  readonly openLockStore?: DatabaseLockStoreFactory;
}

const MEMORY_SNAPSHOT_FOLDER: SnapshotFolder = {
  resolve: (fileName) => `/snapshots/${fileName}`,
  create: () => Promise.resolve(),
  remove: () => Promise.resolve(),
};

const NO_LOCAL_ENSEMBLES: SessionSockets = {
  listEnsembles: () => Promise.resolve([]),
  send: () => Promise.resolve(null),
  isRunning: () => Promise.resolve(false),
  stampSaved: () => Promise.resolve(null),
  readSaved: () => Promise.resolve(null),
};

export function createTestServices(ports: TestBackendPorts): AppServices {
  return createServices(ports, [
    createSessionsFeature(ports.sessionsFolder, NO_LOCAL_ENSEMBLES),
    createQuotasFeature(),
    createConnectionFilesFeature(),
    createBulkEditFeature(),
    createLocalEnsembleFeature(ports),
    createDataDirFeature(ports.dataDisk),
    createSearchFeature(),
    createLensesFeature(undefined),
    createCoordinationFeature(),
    createConfigurationFeature(),
    createBackupFeature(ports.backup),
    createSnapshotsFeature(ports.snapshotFolder ?? MEMORY_SNAPSHOT_FOLDER),
    createHealthFeature(ports.monitoring),
    createTrafficFeature((app) => new TrafficService(app, undefined)),
    createConsoleFeature(ports.consoleMachine),
    createPlaygroundFeature(),
    createComparisonsFeature(ports.openLockStore),
    createLabFeature(undefined),
    createMaintenanceFeature(ports.maintenance ?? createFakeMaintenancePorts()),
    createMembersFeature(ports.maintenance ?? createFakeMaintenancePorts()),
    // The fake ports cannot read logs.
    createLogAnalysisFeature({} as LogAnalysisPlatform),
    createOverviewFeature(),
  ]);
}
