/**
 * The handlers of the backend calls that belong to the app itself. Features add their own handlers through
 * `defineFeature`.
 */

import type { APP_COMMANDS } from '../contract/contract.ts';
import type { SessionIdentityLookupDeps } from './acl/identities.ts';
import { createAclEditorHandlers } from './acl/acl-editor-handlers.ts';
import { createAclHandlers } from './acl/acl-service.ts';
import { createSecretsHandlers } from './shell/secrets-handlers.ts';
import { createAppHandlers, type StartupConnectionOrFile, type SettingsService } from './shell/app-service.ts';
import type { UserNotificationService } from './shell/notices.ts';
import type { createWindowBridge } from './shell/window-bridge.ts';
import { createClusterHandlers, type ClusterService } from './cluster/cluster-service.ts';
import { createConnectionHandlers } from './connections/connection-handlers.ts';
import type { ConnectionsService } from './connections/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from './context.ts';
import { createHistoryHandlers } from './history/history-handlers.ts';
import type { UndoJournal } from './history/journal.ts';
import { createJournaledWriter } from './history/write-recorder.ts';
import { createDeletionService } from './nodes/deletion-service.ts';
import { createNodeHandlers } from './nodes/create-handlers.ts';
import { createNodeWriteHandlers } from './nodes/node-write-handlers.ts';
import type { MonitoringCommandSender, PlatformAdapters } from './ports.ts';
import { createConnectionTestHandlers } from './connection-test/connection-test.ts';
import type { RecentSshLogins } from './connection-test/recent-ssh-logins.ts';
import { createKerberosAndKubeLookupHandlers } from './connection-test/access-lookups.ts';
import { createProfileImportExportHandlers } from './profiles/files/handlers.ts';
import type { ConnectionSecretsProvider } from './profiles/required-secrets.ts';
import { createProfileHandlers, type ProfilesService } from './profiles/profiles-service.ts';
import { createRoutePromptHandlers, type RoutePromptService } from './prompts/prompt-service.ts';
import { type NodeSourceRegistry, createSourceHandlers } from './sources/source-registry.ts';
import { createJobHandlers } from './jobs/handlers.ts';
import type { JobService } from './jobs/job-service.ts';
import { createWatchHandlers } from './watches/watches-service.ts';

/** The dependencies that handlers share: the platform interfaces and the services that live as long as the app. */
export interface BackendHandlerDeps {
  readonly ports: PlatformAdapters;
  readonly openClient: NonNullable<PlatformAdapters['openClient']>;
  readonly askServer: MonitoringCommandSender;
  readonly askAdmin: MonitoringCommandSender;
  readonly emit: ServiceEventEmitFn;
  readonly start: () => StartupConnectionOrFile | Promise<StartupConnectionOrFile>;
  readonly identityDeps: SessionIdentityLookupDeps;
  readonly notices: UserNotificationService;
  readonly settings: SettingsService;
  readonly needs: ConnectionSecretsProvider;
  readonly questions: RoutePromptService;
  readonly window: ReturnType<typeof createWindowBridge>;
  readonly profiles: ProfilesService;
  readonly logins: RecentSshLogins;
  readonly connections: ConnectionsService;
  readonly sources: NodeSourceRegistry;
  readonly journal: UndoJournal;
  readonly transfers: JobService;
  readonly cluster: ClusterService;
}

/** Returns a handler for each of the app's own calls. */
export function createAllHandlers(deps: BackendHandlerDeps): CommandHandlersFor<keyof typeof APP_COMMANDS> {
  const { ports, openClient, emit, profiles, needs, questions, logins, connections, sources, journal } = deps;
  const recorder = createJournaledWriter(journal, ports.transfer.tools);
  return {
    // The handlers for the app itself, for connection profiles and for open connections.
    ...createAppHandlers(ports.app, deps.start, deps.settings, deps.notices),
    ...deps.window.handlers,
    ...createSecretsHandlers(ports.secrets, emit),
    ...createProfileHandlers(profiles, needs),
    ...createProfileImportExportHandlers(profiles, ports.home),
    ...createKerberosAndKubeLookupHandlers(ports),
    ...createConnectionTestHandlers({ ports, openClient, needs, helpers: { profiles, questions }, logins }, emit),
    ...createConnectionHandlers(connections),
    ...createRoutePromptHandlers(questions),
    // The handlers that read znodes.
    ...createSourceHandlers(sources, connections),
    ...createWatchHandlers(connections, ports),
    // The handlers that change znodes.
    ...createNodeWriteHandlers(
      connections,
      createDeletionService(ports, connections, journal, emit),
      recorder,
      journal,
    ),
    ...createNodeHandlers(deps),
    ...createAclHandlers(connections, deps.identityDeps, recorder, ports.clock),
    ...createAclEditorHandlers(deps),
    ...createJobHandlers(deps.transfers, connections, sources, ports),
    ...createHistoryHandlers(deps),
    // The handlers that query the ensemble's servers.
    ...createClusterHandlers(deps.cluster),
  };
}
