/** The handlers of the app's own calls. Features add theirs through `defineFeature`. */

import type { APP_COMMANDS } from '../contract/contract.ts';
import type { IdentityParts } from './acl/identities.ts';
import { aclEditorHandlers } from './acl/acl-editor-handlers.ts';
import { aclHandlers } from './acl/acl-service.ts';
import { secretHandlers } from './shell/secrets-handlers.ts';
import { appHandlers, type StartChoice, type SettingsService } from './shell/app-service.ts';
import type { Notices } from './shell/notices.ts';
import type { createWindowDesk } from './shell/window-desk.ts';
import { clusterHandlers, type ClusterService } from './cluster/cluster-service.ts';
import { connectionHandlers, type ConnectionsService } from './connections/connections-service.ts';
import type { HandlersOf, Tell } from './context.ts';
import { historyHandlers } from './history/history-handlers.ts';
import type { Journal } from './history/journal.ts';
import { createKept } from './history/keep.ts';
import { createDeletions } from './nodes/deletions.ts';
import { createNodeHandlers } from './nodes/create-handlers.ts';
import { nodeHandlers } from './nodes/nodes-service.ts';
import type { AskServer, Ports } from './ports.ts';
import { connectionTestHandlers } from './connection-test/connection-test.ts';
import type { RecentLogins } from './connection-test/recent-logins.ts';
import { accessLookupHandlers } from './connection-test/access-lookups.ts';
import { connectionFileHandlers } from './profiles/files/handlers.ts';
import type { Needs } from './profiles/needs.ts';
import { profileHandlers, type ProfilesService } from './profiles/profiles-service.ts';
import { questionHandlers, type QuestionsService } from './questions/questions-service.ts';
import { type Sources, sourceHandlers } from './sources/sources.ts';
import { transferHandlers } from './jobs/handlers.ts';
import type { TransferService } from './jobs/transfer-service.ts';
import { watchHandlers } from './watches/watches-service.ts';

/** The dependencies that handlers share: the platform interfaces and the services that live as long as the app. */
export interface HandlerParts {
  readonly ports: Ports;
  readonly openClient: NonNullable<Ports['openClient']>;
  readonly askServer: AskServer;
  readonly askAdmin: AskServer;
  readonly tell: Tell;
  readonly start: () => StartChoice | Promise<StartChoice>;
  readonly identityParts: IdentityParts;
  readonly notices: Notices;
  readonly settings: SettingsService;
  readonly needs: Needs;
  readonly questions: QuestionsService;
  readonly window: ReturnType<typeof createWindowDesk>;
  readonly profiles: ProfilesService;
  readonly logins: RecentLogins;
  readonly connections: ConnectionsService;
  readonly sources: Sources;
  readonly journal: Journal;
  readonly transfers: TransferService;
  readonly cluster: ClusterService;
}

/** Returns a handler for each of the app's own calls. */
export function allHandlers(parts: HandlerParts): HandlersOf<keyof typeof APP_COMMANDS> {
  const { ports, openClient, tell, profiles, needs, questions, logins, connections, sources, journal } = parts;
  const kept = createKept(journal, ports.transfer.tools);
  return {
    // The app, profiles and connections.
    ...appHandlers(ports.app, parts.start, parts.settings, parts.notices),
    ...parts.window.handlers,
    ...secretHandlers(ports.secrets, tell),
    ...profileHandlers(profiles, needs),
    ...connectionFileHandlers(profiles, ports.home),
    ...accessLookupHandlers(ports),
    ...connectionTestHandlers({ ports, openClient, needs, helpers: { profiles, questions }, logins }, tell),
    ...connectionHandlers(connections),
    ...questionHandlers(questions),
    // Reading znodes.
    ...sourceHandlers(sources, connections),
    ...watchHandlers(connections, ports),
    // Changing znodes.
    ...nodeHandlers(connections, createDeletions(ports, connections, journal, tell), kept, journal),
    ...createNodeHandlers(parts),
    ...aclHandlers(connections, parts.identityParts, kept, ports.clock),
    ...aclEditorHandlers(parts),
    ...transferHandlers(parts.transfers, connections, sources, ports),
    ...historyHandlers(parts),
    // Servers.
    ...clusterHandlers(parts.cluster),
  };
}
