/** Creates the services that live as long as the app, in dependency order, and connects them to each other. */

import type { Emitter, Event } from '#core/base/emitter.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { sendAdminServerCommand } from '#core/client/admin-command.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import { createSettingsService } from '../../shared/service/shell/app-service.ts';
import { createUserNotificationService, type UserNotificationService } from '../../shared/service/shell/notices.ts';
import { TaskManager } from '../../shared/service/shell/tasks.ts';
import { createWindowBridge } from '../../shared/service/shell/window-bridge.ts';
import { createClusterService } from '../../ensemble/service/cluster-service.ts';
import { createConnectionsService } from '../../connections/service/connections-service.ts';
import type { ServiceEvent, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { BackendHandlerDeps } from './handlers.ts';
import { createExportSource } from '../../history/service/export-source.ts';
import { KnownFiles } from '../../history/service/known-files.ts';
import { createJournalSource, observedSource } from '../../history/service/own-sources.ts';
import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import { UndoJournal } from '../../history/service/journal.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '../../shared/service/ports.ts';
import { RecentSshLogins } from '../../connections/service/testing/recent-ssh-logins.ts';
import { createConnectionSecretsProvider } from '../../connections/service/profiles/required-secrets.ts';
import { createProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import { createRoutePromptService } from '../../connections/service/prompt-service.ts';
import { NodeSourceRegistry } from '../../sources/service/source-registry.ts';
import { JobService } from '../../jobs/service/job-service.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { restoreUserWatches } from '../../watches/service/watches-service.ts';
import { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { ServiceRegistry } from '../../shared/service/service-registry.ts';
import { createSharedProfiles } from '../../connections/service/profiles/shared-profiles.ts';
import { OwnSessions } from '../../connections/service/own-sessions.ts';
import { WindowConnections } from '../../connections/service/window-connections.ts';
import { ChangeWriter } from '../../writes/service/change-writer.ts';

/** The app's services, which each feature receives when it is activated. */
export interface SharedBackendServices extends Omit<BackendHandlerDeps, 'start'> {
  readonly events: Event<ServiceEvent>;
  readonly registry: ServiceRegistry;
  readonly ownSessions: OwnSessions;
}

/** The services that are needed to open a connection. All others build on them. */
type CoreServices = Pick<
  SharedBackendServices,
  | 'ports'
  | 'openClient'
  | 'ownSessions'
  | 'askServer'
  | 'emit'
  | 'notices'
  | 'settings'
  | 'profiles'
  | 'needs'
  | 'questions'
  | 'logins'
  | 'tasks'
  | 'window'
  | 'connections'
>;

export function createServiceGraph(ports: PlatformAdapters, events: Emitter<ServiceEvent>): SharedBackendServices {
  const emit: ServiceEventEmitFn = (name, payload) => events.emit({ name, payload } as ServiceEvent);
  const hooks = new AppLifecycleHooks();
  const core = createCoreServices(ports, emit, hooks);
  const { openClient, askServer, notices, settings, connections } = core;

  const journal = createJournal(ports, emit, notices);
  const writer = new ChangeWriter({ journal, tools: ports.transfer.tools, clock: ports.clock, tasks: core.tasks });

  const jobDeps = { ports, openClient, askServer, askAdmin: createAdminCommandSender(ports), connections, writer };
  const transfers = new JobService({
    ...jobDeps,
    journal,
    tasks: core.tasks,
    notices,
    emit,
    hooks,
    createJob: createTransferJob,
    pastTree: (...side) => sources.files.pastTree(...side),
  });
  const cluster = createClusterService({ ...jobDeps, settings, emit });

  // When a session's state changes, poll the servers immediately instead of waiting for the next interval.
  events.on((event) => {
    if (event.name === 'connections.changed') cluster.onConnectionStateChanged(event.payload);
  });
  events.on((event) => listWrittenRoots(event).forEach((root) => connections.onOwnWrite(root)));

  const identityDeps: SessionIdentityLookupDeps = { hash: ports.hash, logger: ports.logger };
  const sources = new NodeSourceRegistry({ ...identityDeps, ports, connections, emit });
  hooks.onShutdown('afterConnections', () => Promise.resolve(sources.files.keptTree.release()));
  const registry = new ServiceRegistry();
  const extensions = { hooks, registry, ...createHistorySources(ports, journal, emit, events) };
  const sharing = createSharedProfiles(ports.openStore('shared-connections'), notices, emit, ports.configuredProfiles);
  const windows = new WindowConnections(ports.clock, connections, ports.app.isViewer === true);

  return {
    ...core,
    ...jobDeps,
    ...extensions,
    sharing,
    windows,
    journal,
    identityDeps,
    sources,
    transfers,
    cluster,
    events,
  };
}

/** Creates the shell's own sources of history, and records each export of the window as one. */
function createHistorySources(
  { transfer, logger }: PlatformAdapters,
  journal: UndoJournal,
  emit: ServiceEventEmitFn,
  events: Emitter<ServiceEvent>,
): Pick<SharedBackendServices, 'historySources' | 'knownFiles'> {
  const onChanged = (): void => emit('history.sourcesChanged', null);
  const knownFiles = new KnownFiles({ ...transfer, log: transfer.knownFiles, onChanged });

  events.on(({ name, payload }) => {
    if (name !== 'jobs.changed' || payload.state !== 'done' || payload.dryRun) return;
    const { work, targets, leftOut } = payload;
    if (work.kind !== 'export' || (work.isSnapshot ?? work.from ?? work.format) !== undefined) return;

    const target = targets?.[work.connectionId];
    if (target === undefined) return;
    knownFiles
      .recordExport(resolveEnteredPath(transfer.files, work.file), target, leftOut)
      .catch((error: unknown) => logger.log('error', 'cannot record an export', { error }));
  });

  const historySources: SharedBackendServices['historySources'] = new Map();
  historySources.set('observed', observedSource);
  historySources.set('journal', createJournalSource(journal));
  historySources.set('exports', createExportSource(transfer, knownFiles));
  return { historySources, knownFiles };
}

/** Returns the subtrees in which the app has finished writing. A job can write without an entry in the history. */
function listWrittenRoots({ name, payload }: ServiceEvent): string[] {
  if (name === 'history.operation') return payload.state === 'kept' ? [] : [payload.path];
  if (name !== 'jobs.changed' || payload.dryRun || payload.endedAtMs === null) return [];
  const { work } = payload;
  if (work.kind === 'export' || work.kind === 'compare') return [];
  return work.kind === 'move' ? [work.path, work.from.path] : [work.path];
}

function createCoreServices(ports: PlatformAdapters, emit: ServiceEventEmitFn, hooks: AppLifecycleHooks): CoreServices {
  const { clock, random, logger, secrets } = ports;
  const ownSessions = new OwnSessions();
  const openClient: CoreServices['openClient'] = (options) =>
    ownSessions.add((ports.openClient ?? connectZooKeeper)(options));
  const askServer = ports.askServer ?? createFourLetterSender(ports);

  const notices = createUserNotificationService(clock, random, logger, emit);
  const settings = createSettingsService(ports.openStore('settings'), notices, emit);

  const profiles = createProfilesService(
    ports.openStore('profiles'),
    secrets,
    random,
    notices,
    emit,
    ports.configuredProfiles,
  );

  const needs = createConnectionSecretsProvider(secrets);
  const questions = createRoutePromptService(random, emit);
  const logins = new RecentSshLogins(clock);

  const tasks = new TaskManager();
  const window = createWindowBridge(clock, emit, tasks, ports.window);

  const connections = createConnectionsService({
    ports,
    openClient,
    profiles,
    needs,
    questions,
    emit,
    beforeOpen: (profile) => hooks.runBeforeConnect(profile),
    afterReopen: restoreUserWatches,
  });
  connections.onClosed((connectionId) => tasks.cancelByConnection(connectionId));

  return {
    ports,
    openClient,
    ownSessions,
    askServer,
    emit,
    notices,
    settings,
    profiles,
    needs,
    questions,
    logins,
    tasks,
    window,
    connections,
  };
}

/** Creates the undo journal and emits its changes to all renderers. */
function createJournal(
  { clock, random, logger, transfer }: PlatformAdapters,
  emit: ServiceEventEmitFn,
  notices: UserNotificationService,
): UndoJournal {
  return new UndoJournal({
    clock,
    random,
    logger,
    folder: transfer.history,
    openArchives: () => Promise.resolve(transfer.archivedChanges),
    listOtherFolders: transfer.listOtherHistories,
    hashData: (data) => hashNodeData(transfer.tools, data),
    onChanged: (operation) => emit('history.operation', operation),
    onEvicted: (notice) => notices.add('warning', 'HistoryFull', notice),
    onForgotten: (operationIds) =>
      emit('history.forgotten', { operationIds: operationIds === null ? null : [...operationIds] }),
  });
}

function createFourLetterSender({ transport, clock }: PlatformAdapters): MonitoringCommandSender {
  return (server, command, options) =>
    sendFourLetterCommand(options.transport ?? transport, clock, server, command, options);
}

function createAdminCommandSender({ transport, clock, askAdmin }: PlatformAdapters): MonitoringCommandSender {
  return (
    askAdmin ??
    ((server, command, options) =>
      sendAdminServerCommand(options.transport ?? transport, clock, server, command, options))
  );
}
