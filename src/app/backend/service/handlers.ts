/**
 * The handlers of the backend calls that belong to the app itself. Features add their own handlers through
 * `defineFeature`.
 */

import type { APP_COMMANDS } from '../../shared/contract/contract.ts';
import type { SessionIdentityLookupDeps } from '../../connections/service/identities.ts';
import { createAclEditorHandlers } from '../../acl/service/acl-editor-handlers.ts';
import { createAclHandlers } from '../../acl/service/acl-service.ts';
import { createSecretsHandlers } from '../../secrets/service/secrets-handlers.ts';
import {
  createAppHandlers,
  type StartupConnectionOrFile,
  type SettingsService,
} from '../../shared/service/shell/app-service.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import type { TaskManager } from '../../shared/service/shell/tasks.ts';
import type { createWindowBridge } from '../../shared/service/shell/window-bridge.ts';
import { createClusterHandlers, type ClusterService } from '../../ensemble/service/cluster-service.ts';
import { createConnectionHandlers } from '../../connections/service/connection-handlers.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import { createHistoryHandlers } from '../../activity/service/history-handlers.ts';
import type { UndoJournal } from '../../history/service/journal.ts';
import { createEvidenceHandlers } from '../../history/service/evidence-handlers.ts';
import type { HistoryDeps } from '../../history/service/history-source.ts';
import { createPointHandlers } from '../../history/service/point-handlers.ts';
import { createTimelineHandlers } from '../../history/service/timeline-handlers.ts';
import { createDeletionService } from '../../znodes/service/deletion-service.ts';
import { createDraftHandlers } from '../../znodes/service/draft-handlers.ts';
import { createUnreadHandlers } from '../../znodes/service/unread-handlers.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { createNodeHandlers } from '../../znodes/service/create-handlers.ts';
import { createNodeWriteHandlers } from '../../znodes/service/node-write-handlers.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '../../shared/service/ports.ts';
import { createConnectionTestHandlers } from '../../connections/service/testing/connection-test.ts';
import type { RecentSshLogins } from '../../connections/service/testing/recent-ssh-logins.ts';
import { createKerberosAndKubeLookupHandlers } from '../../connections/service/testing/access-lookups.ts';
import type { ConnectionSecretsProvider } from '../../connections/service/profiles/required-secrets.ts';
import { createProfileHandlers, type ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import { createRoutePromptHandlers, type RoutePromptService } from '../../connections/service/prompt-service.ts';
import { type NodeSourceRegistry, createSourceHandlers } from '../../sources/service/source-registry.ts';
import { createJobHandlers } from '../../jobs/service/handlers.ts';
import type { JobService } from '../../jobs/service/job-service.ts';
import { createCustomFormatHandlers } from '../../values/service/format-handlers.ts';
import { createWatchHandlers } from '../../watches/service/watch-handlers.ts';
import { createBookmarkHandlers } from '../../workbench/service/bookmark-handlers.ts';
import type { SharedProfiles } from '../../connections/service/profiles/shared-profiles.ts';
import type { WindowConnections } from '../../connections/service/window-connections.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import { createExpectedDifferenceHandlers } from '../../compare/service/expected-differences.ts';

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
  readonly tasks: TaskManager;
  readonly hooks: AppLifecycleHooks;
  readonly window: ReturnType<typeof createWindowBridge>;
  readonly profiles: ProfilesService;
  readonly logins: RecentSshLogins;
  readonly connections: ConnectionsService;
  readonly sharing: SharedProfiles;
  readonly windows: WindowConnections;
  readonly sources: NodeSourceRegistry;
  readonly journal: UndoJournal;
  readonly historySources: HistoryDeps['historySources'];
  readonly knownFiles: HistoryDeps['knownFiles'];
  readonly writer: ChangeWriter;
  readonly transfers: JobService;
  readonly cluster: ClusterService;
}

/** Returns a handler for each of the app's own calls. */
export function createAllHandlers(deps: BackendHandlerDeps): CommandHandlersFor<keyof typeof APP_COMMANDS> {
  const { ports, openClient, emit, profiles, needs, questions, logins, connections, sources, writer } = deps;
  return {
    // The handlers for the app itself, for connection profiles and for open connections.
    ...createAppHandlers(ports.app, deps.start, deps.settings, deps.notices),
    ...deps.window.handlers,
    'window.manualPage': async ({ page }) => ({ markdown: (await ports.manual?.readPage(page)) ?? null }),
    'window.searchManual': async ({ query }) => ({ hits: (await ports.manual?.search(query)) ?? [] }),
    ...createSecretsHandlers(ports.secrets, emit),
    ...createProfileHandlers(profiles, needs),
    ...createKerberosAndKubeLookupHandlers(ports, questions),
    ...createConnectionTestHandlers({ ports, openClient, needs, helpers: { profiles, questions }, logins }, emit),
    ...createConnectionHandlers(connections, deps.windows),
    'sharing.list': () => deps.sharing.list(),
    'sharing.set': ({ profileId, isShared }) => deps.sharing.set(profileId, isShared).then(() => null),
    'sharing.listReadPauses': () => deps.sharing.readPauses.list(),
    'sharing.resumeLargeReads': ({ profileId }) => {
      deps.sharing.readPauses.resume(profileId);
      return null;
    },
    ...createRoutePromptHandlers(questions),
    ...createBookmarkHandlers(deps),
    ...createDraftHandlers(deps),
    ...createCustomFormatHandlers(deps),
    ...createExpectedDifferenceHandlers(deps),
    // The handlers that read znodes.
    ...createSourceHandlers(sources, connections, deps.windows),
    ...createWatchHandlers(connections, ports),
    ...createUnreadHandlers(deps),
    // The handlers that change znodes.
    ...createNodeWriteHandlers(connections, createDeletionService(ports, connections, writer, emit), deps),
    ...createNodeHandlers(deps),
    ...createAclHandlers(connections, deps.identityDeps, writer, emit),
    ...createAclEditorHandlers(deps),
    ...createJobHandlers(deps.transfers, connections, sources, ports),
    ...createHistoryHandlers(deps),
    ...createTimelineHandlers(deps),
    ...createPointHandlers(deps),
    ...createEvidenceHandlers(deps, (file, zxid) => deps.sources.files.keptTree.choose(file, zxid)),
    // The handlers that query the ensemble's servers.
    ...createClusterHandlers(deps.cluster),
  };
}
