/** Creates the services that live as long as the app, in dependency order, and connects them to each other. */

import type { Emitter, Event } from '../../core/base/emitter.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { adminCommand } from '../../core/client/admin-command.ts';
import { fourLetterWord } from '../../core/client/four-letter.ts';
import type { IdentityParts } from './acl/identities.ts';
import { createSettings } from './shell/app-service.ts';
import { createNotices } from './shell/notices.ts';
import { createWindowDesk } from './shell/window-desk.ts';
import { createCluster } from './cluster/cluster-service.ts';
import { createConnections } from './connections/connections-service.ts';
import type { ServiceEvent, Tell } from './context.ts';
import type { HandlerParts } from './handlers.ts';
import { Journal } from './history/journal.ts';
import type { AskServer, Ports } from './ports.ts';
import { RecentLogins } from './connection-test/recent-logins.ts';
import { createNeeds } from './profiles/needs.ts';
import { createProfiles } from './profiles/profiles-service.ts';
import { createQuestions } from './questions/questions-service.ts';
import { Sources } from './sources/sources.ts';
import { TransferService } from './jobs/transfer-service.ts';
import { createJob } from '../../core/transfer/job.ts';
import { setWatchesAgain } from './watches/watches-service.ts';
import { AppHooks } from './hooks.ts';
import { ServiceRegistry } from './service-registry.ts';

/** The app's services, which each feature receives when it is activated. */
export interface ServiceGraph extends Omit<HandlerParts, 'start'> {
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
  | 'tell'
  | 'notices'
  | 'settings'
  | 'profiles'
  | 'needs'
  | 'questions'
  | 'logins'
  | 'window'
  | 'connections'
>;

export function createServiceGraph(ports: Ports, events: Emitter<ServiceEvent>): ServiceGraph {
  const tell: Tell = (name, payload) => events.emit({ name, payload } as ServiceEvent);
  const hooks = new AppHooks();
  const core = createCoreServices(ports, tell, hooks);
  const { openClient, askServer, notices, settings, connections } = core;
  const journal = journalOf(ports, tell);
  const jobParts = { ports, openClient, askServer, askAdmin: adminAskerOf(ports), connections, journal };
  const transfers = new TransferService({
    ...jobParts,
    notices,
    tell,
    createJob,
    pastTree: (...side) => sources.files.pastTree(...side),
  });
  const cluster = createCluster({ ports, askServer, connections, settings, tell });
  // A change of the session makes the cluster service poll before its next round is due.
  events.on((event) => {
    if (event.name === 'connections.changed') cluster.sessionTold(event.payload);
  });
  const identityParts: IdentityParts = { hash: ports.hash, logger: ports.logger };
  const sources = new Sources({ ...identityParts, ports, connections, tell });
  const registry = new ServiceRegistry();
  return { ...core, ...jobParts, identityParts, sources, transfers, cluster, events, hooks, registry };
}

function createCoreServices(ports: Ports, tell: Tell, hooks: AppHooks): CoreServices {
  const { clock, random, logger, secrets } = ports;
  const openClient = ports.openClient ?? connectZooKeeper;
  const askServer = ports.askServer ?? askerOf(ports);
  const notices = createNotices(clock, random, logger, tell);
  const settings = createSettings(ports.openStore('settings'), notices, tell);
  const profiles = createProfiles(ports.openStore('profiles'), secrets, random, notices, tell);
  const needs = createNeeds(secrets);
  const questions = createQuestions(random, tell);
  const logins = new RecentLogins(clock);
  const window = createWindowDesk(clock, tell, ports.window);
  const connections = createConnections({
    ports,
    openClient,
    profiles,
    needs,
    questions,
    tell,
    beforeOpen: (profile) => hooks.runBeforeConnect(profile),
    afterReopen: setWatchesAgain,
  });
  return {
    ports,
    openClient,
    askServer,
    tell,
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
function journalOf({ clock, random, logger, transfer }: Ports, tell: Tell): Journal {
  return new Journal({
    clock,
    random,
    logger,
    folder: transfer.history,
    base64: transfer.tools.base64,
    onChanged: (operation) => tell('history.operation', operation),
    onForgotten: (operationIds) =>
      tell('history.forgotten', { operationIds: operationIds === null ? null : [...operationIds] }),
  });
}

function askerOf({ transport, clock }: Ports): AskServer {
  return (server, word, options) => fourLetterWord(options.transport ?? transport, clock, server, word, options);
}

function adminAskerOf({ transport, clock, askAdmin }: Ports): AskServer {
  return (
    askAdmin ??
    ((server, command, options) => adminCommand(options.transport ?? transport, clock, server, command, options))
  );
}
