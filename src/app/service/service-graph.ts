/** Creates the services that live as long as the app, in dependency order, and connects them to each other. */

import type { Emitter, Event } from '../../core/base/emitter.ts';
import type { Profile } from '../contract/connections.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { adminCommand } from '../../core/client/admin-command.ts';
import { fourLetterWord } from '../../core/client/four-letter.ts';
import type { IdentityParts } from './acl/identities.ts';
import { createSettings } from './shell/app-service.ts';
import { createNotices } from './shell/notices.ts';
import { createWindowDesk } from './shell/window-desk.ts';
import { createCluster, type ClusterService } from './cluster/cluster-service.ts';
import { createConnections, type ConnectionsService } from './connections/connections-service.ts';
import { Consoles } from '../../features/console/service/panel/console-handlers.ts';
import type { ServiceEvent, Tell } from './context.ts';
import type { HandlerParts } from './handlers.ts';
import { Journal } from './history/journal.ts';
import { createLab, type LocalEnsembles } from '../../features/local-ensemble/service/local-ensembles.ts';
import { MonitoringService } from '../../features/health/service/monitoring-service.ts';
import type { AskServer, Ports } from './ports.ts';
import { RecentLogins } from './connection-test/recent-logins.ts';
import { createNeeds } from './profiles/needs.ts';
import { createProfiles, type ProfilesService } from './profiles/profiles-service.ts';
import { createPractice } from '../../features/playground/service/practice-service.ts';
import { createQuestions } from './questions/questions-service.ts';
import { Sources } from './sources/sources.ts';
import { TransferService } from './jobs/transfer-service.ts';
import { createJob } from '../../core/transfer/job.ts';
import { setWatchesAgain } from './watches/watches-service.ts';

export type ServiceGraph = Omit<HandlerParts, 'start'>;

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
  | 'lab'
  | 'connections'
>;

export function createServiceGraph(ports: Ports, events: Emitter<ServiceEvent>): ServiceGraph {
  const tell: Tell = (name, payload) => events.emit({ name, payload } as ServiceEvent);
  const core = createCoreServices(ports, tell);
  const { openClient, askServer, notices, settings, profiles, lab, connections } = core;
  const journal = journalOf(ports, tell);
  const jobParts = { ports, openClient, askServer, askAdmin: adminAskerOf(ports), connections, journal };
  const transfers = new TransferService({
    ...jobParts,
    notices,
    tell,
    createJob,
    pastTree: (...side) => sources.files.pastTree(...side),
  });
  const consoles = new Consoles({ ...jobParts, tell });
  const practice = createPractice({ ...jobParts, tell });
  const cluster = createCluster({ ports, askServer, connections, settings, tell });
  tellCluster(cluster, lab, events);
  const monitoring = new MonitoringService({
    ...jobParts,
    cluster,
    profiles,
    events,
    tell,
    isOnStage: lab.isOnStage,
    isStopped: lab.isStopped,
  });
  const identityParts: IdentityParts = { hash: ports.hash, logger: ports.logger };
  const sources = new Sources({ ...identityParts, ports, connections, tell });
  return { ...core, ...jobParts, identityParts, sources, transfers, consoles, practice, cluster, monitoring };
}

function createCoreServices(ports: Ports, tell: Tell): CoreServices {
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
  const closeConnections = (profileId: string): Promise<void> => connections.closeOf(profileId);
  const lab = createLab({
    ports,
    openClient,
    askServer,
    profiles,
    notices,
    tell,
    closeConnections,
    membersChanged: (id, servers) => connections.takeServers(id, servers),
  });
  const connections: ConnectionsService = createConnections({
    ports,
    openClient,
    profiles,
    needs,
    questions,
    tell,
    beforeOpen: labStarter(lab, profiles),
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
    lab,
    connections,
  };
}

/** The journal of what was overwritten, told to every view. */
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

/** What makes the cluster panel look again before its next round is due. */
function tellCluster(cluster: ClusterService, lab: LocalEnsembles, events: Event<ServiceEvent>): void {
  // Somebody looks at the panel while a server of theirs is killed.
  lab.moved.on((profileId) => cluster.hurry(profileId));
  events.on((event) => {
    if (event.name === 'connections.changed') cluster.sessionTold(event.payload);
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

/** A connection to local servers starts them first, unless some run: those that do not may be ended on purpose. */
function labStarter(lab: LocalEnsembles, profiles: ProfilesService) {
  return async (profile: Profile): Promise<Profile> => {
    const { labId, id } = profile;
    const state = labId === null ? undefined : (await lab.list()).find((each) => each.labId === labId)?.state;
    if (labId === null || state === undefined) return profile;
    if (state !== 'running' && state !== 'noQuorum') await lab.start(labId);
    return profiles.get(id);
  };
}
