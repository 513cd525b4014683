/** Creates the services that live as long as the app, in dependency order, and connects them to each other. */

import type { Emitter, Event } from '../../core/base/emitter.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { sendAdminServerCommand } from '../../core/client/admin-command.ts';
import { sendFourLetterCommand } from '../../core/client/four-letter.ts';
import type { IdentityDeps } from './acl/identities.ts';
import { createSettingsService } from './shell/app-service.ts';
import { createNoticeService } from './shell/notices.ts';
import { createWindowBridge } from './shell/window-bridge.ts';
import { createClusterService } from './cluster/cluster-service.ts';
import { createConnectionsService } from './connections/connections-service.ts';
import type { ServiceEvent, EmitEvent } from './context.ts';
import type { HandlerDeps } from './handlers.ts';
import { UndoJournal } from './history/journal.ts';
import type { ServerCommandSender, PlatformPorts } from './ports.ts';
import { RecentSshLogins } from './connection-test/recent-ssh-logins.ts';
import { createRequiredSecretsService } from './profiles/required-secrets.ts';
import { createProfilesService } from './profiles/profiles-service.ts';
import { createRoutePromptService } from './prompts/prompt-service.ts';
import { NodeSourceRegistry } from './sources/source-registry.ts';
import { JobService } from './jobs/job-service.ts';
import { createJob } from '../../core/transfer/job.ts';
import { restoreUserWatches } from './watches/watches-service.ts';
import { AppHooks } from './hooks.ts';
import { ServiceRegistry } from './service-registry.ts';

/** The app's services, which each feature receives when it is activated. */
export interface ServiceGraph extends Omit<HandlerDeps, 'start'> {
  readonly events: Event<ServiceEvent>;
  readonly hooks: AppHooks;
  readonly registry: ServiceRegistry;
}

/** The services that are needed to open a connection. All others build on them. */
type CoreServices = Pick<
  ServiceGraph,
  | 'ports'
  | 'openClient'
  | 'askServer'
  | 'emit'
  | 'notices'
  | 'settings'
  | 'profiles'
  | 'needs'
  | 'questions'
  | 'logins'
  | 'window'
  | 'connections'
>;

export function createServiceGraph(ports: PlatformPorts, events: Emitter<ServiceEvent>): ServiceGraph {
  const emit: EmitEvent = (name, payload) => events.emit({ name, payload } as ServiceEvent);
  const hooks = new AppHooks();
  const core = createCoreServices(ports, emit, hooks);
  const { openClient, askServer, notices, settings, connections } = core;
  const journal = createJournal(ports, emit);
  const jobDeps = { ports, openClient, askServer, askAdmin: createAdminCommandSender(ports), connections, journal };
  const transfers = new JobService({
    ...jobDeps,
    notices,
    emit,
    createJob,
    pastTree: (...side) => sources.files.pastTree(...side),
  });
  const cluster = createClusterService({ ports, askServer, connections, settings, emit });
  // When a session's state changes, poll the servers immediately instead of waiting for the next interval.
  events.on((event) => {
    if (event.name === 'connections.changed') cluster.onConnectionStateChanged(event.payload);
  });
  const identityDeps: IdentityDeps = { hash: ports.hash, logger: ports.logger };
  const sources = new NodeSourceRegistry({ ...identityDeps, ports, connections, emit });
  const registry = new ServiceRegistry();
  return { ...core, ...jobDeps, identityParts: identityDeps, sources, transfers, cluster, events, hooks, registry };
}

function createCoreServices(ports: PlatformPorts, emit: EmitEvent, hooks: AppHooks): CoreServices {
  const { clock, random, logger, secrets } = ports;
  const openClient = ports.openClient ?? connectZooKeeper;
  const askServer = ports.askServer ?? createFourLetterSender(ports);
  const notices = createNoticeService(clock, random, logger, emit);
  const settings = createSettingsService(ports.openStore('settings'), notices, emit);
  const profiles = createProfilesService(ports.openStore('profiles'), secrets, random, notices, emit);
  const needs = createRequiredSecretsService(secrets);
  const questions = createRoutePromptService(random, emit);
  const logins = new RecentSshLogins(clock);
  const window = createWindowBridge(clock, emit, ports.window);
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
  return {
    ports,
    openClient,
    askServer,
    emit,
    notices,
    settings,
    profiles,
    needs,
    questions,
    logins,
    window,
    connections,
  };
}

/** Creates the undo journal and emits its changes to all renderers. */
function createJournal({ clock, random, logger, transfer }: PlatformPorts, emit: EmitEvent): UndoJournal {
  return new UndoJournal({
    clock,
    random,
    logger,
    folder: transfer.history,
    base64: transfer.tools.base64,
    onChanged: (operation) => emit('history.operation', operation),
    onForgotten: (operationIds) =>
      emit('history.forgotten', { operationIds: operationIds === null ? null : [...operationIds] }),
  });
}

function createFourLetterSender({ transport, clock }: PlatformPorts): ServerCommandSender {
  return (server, command, options) =>
    sendFourLetterCommand(options.transport ?? transport, clock, server, command, options);
}

function createAdminCommandSender({ transport, clock, askAdmin }: PlatformPorts): ServerCommandSender {
  return (
    askAdmin ??
    ((server, command, options) =>
      sendAdminServerCommand(options.transport ?? transport, clock, server, command, options))
  );
}
