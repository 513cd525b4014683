/**
 * The services of the app, put together: what the world gives goes in, handlers for every command and one stream of
 * events come out. Nothing here knows which host runs it.
 */

import { Emitter, type Event } from '../base/emitter.ts';
import type { Logger } from '../base/logger.ts';
import { direct, type Access } from '../contract/access.ts';
import { PROFILE_DEFAULTS, type ProfileEnvironment, type Profile } from '../contract/connections.ts';
import type { LabOptions } from '../contract/local-ensemble.ts';
import { connectZooKeeper } from '../client/connect-zookeeper.ts';
import { adminCommand } from '../client/admin-command.ts';
import { fourLetterWord } from '../client/four-letter.ts';
import type { IdentityParts } from './acl/identities.ts';
import { createSettings, type StartChoice } from './app/app-service.ts';
import { createNotices } from './app/notices.ts';
import { createWindowDesk, type WindowDesk } from './app/window-desk.ts';
import { createCluster, type ClusterService } from './cluster/cluster-service.ts';
import { createConnections, type ConnectionsService } from './connections/connections-service.ts';
import { Consoles } from './console/panel/console-handlers.ts';
import type { Handlers, ServiceEvent, Tell } from './context.ts';
import { allHandlers } from './handlers.ts';
import { Journal } from './history/journal.ts';
import { createLab, type LocalEnsembles } from './local-ensemble/local-ensembles.ts';
import { MonitoringService } from './monitoring/monitoring-service.ts';
import type { AccessSecrets, AskServer, Ports } from './ports.ts';
import { RecentLogins } from './probe/recent-logins.ts';
import { plainConnectString, readConnectString } from '../model/connect-string.ts';
import { isLoopback } from '../model/server-names.ts';
import { profileByName, profileReaching } from './profiles/by-name.ts';
import { createNeeds } from './profiles/needs.ts';
import { createProfiles, type ProfilesService } from './profiles/profiles-service.ts';
import { createPractice } from './practice/practice-service.ts';
import { createQuestions } from './questions/questions-service.ts';
import { Sources } from './sources/sources.ts';
import { TransferService } from './transfer/transfer-service.ts';
import { createJob } from '../transfer/job.ts';
import { setWatchesAgain } from './watches/watches-service.ts';

/** What the dispatcher has to know of a connection before it lets a call through. */
export interface ConnectionGuard {
  readonly readOnly: boolean;
}

export interface Services {
  readonly handlers: Handlers;
  readonly events: Event<ServiceEvent>;
  /** For the dispatcher's reports of bugs. */
  readonly logger: Logger;
  /** For a host with a window of its own. */
  readonly window: WindowDesk;
  /** Null for a connection that is not open. */
  guard(connectionId: string): ConnectionGuard | null;
  /**
   * With no connection saved yet: makes and starts a local ensemble with the sample tree.
   *
   * @param begins called before it does
   * @returns the profile to open, or null when there are saved connections
   * @throws UsageError LocalServerFailed, ...
   */
  firstRun(begins?: () => void): Promise<string | null>;
  /**
   * Saves a connection for the command line's `--connect`, or finds the one that is saved.
   *
   * @param environment of a new one; absent: production, unless all its servers are on this machine
   * @returns its profile's id
   */
  profileFor(connectString: string, access?: Access, environment?: ProfileEnvironment): Promise<string>;
  /** The saved connection of that name. @returns its profile's id @throws UsageError UnknownProfile, AmbiguousProfile */
  profileNamed(name: string): Promise<string>;
  /** Passwords for a connection, handed in with the start of the app: they are not stored. */
  handIn(profileId: string, secrets: AccessSecrets): void;
  /** What views open at their start (`app.info`, which waits for it). */
  setStart(start: StartChoice | Promise<StartChoice>): void;
  /** Closes every session and stops every local server. Safe to call twice. */
  close(): Promise<void>;
}

/** Three servers with the sample tree, which end with the app. */
const FIRST_RUN: LabOptions = {
  name: null,
  servers: 3,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: true,
};

/** Puts the services together. */
export function createServices(ports: Ports): Services {
  const { clock, random, logger, secrets } = ports;
  const events = new Emitter<ServiceEvent>();
  const tell: Tell = (name, payload) => events.emit({ name, payload } as ServiceEvent);
  const openClient = ports.openClient ?? connectZooKeeper;
  const askServer = ports.askServer ?? askerOf(ports);
  let start: StartChoice | Promise<StartChoice> = { profileId: null, file: null };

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
    askServer,
    profiles,
    needs,
    questions,
    tell,
    beforeOpen: labStarter(lab, profiles),
    afterReopen: (connection) => setWatchesAgain(askServer, connection),
  });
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
  const identityParts: IdentityParts = { hash: ports.hash, askServer, logger };
  const sources = new Sources({ ...identityParts, ports, connections, tell });

  const handlers = allHandlers({
    ...jobParts,
    tell,
    start: () => start,
    identityParts,
    notices,
    settings,
    window,
    profiles,
    needs,
    questions,
    logins,
    lab,
    sources,
    transfers,
    consoles,
    practice,
    cluster,
    monitoring,
  });
  return {
    handlers,
    events,
    logger,
    window,
    guard: (connectionId) => sources.guard(connectionId),
    async firstRun(begins) {
      if ((await profiles.list()).length > 0) return null;
      begins?.();
      return (await lab.create(FIRST_RUN)).profileId;
    },
    profileFor: (connectString, access = direct(), environment = environmentOf(connectString)) =>
      profileFor(profiles, connectString, access, environment),
    profileNamed: async (name) => profileByName(await profiles.list(), name).id,
    handIn: (profileId, secrets) => needs.handIn(profileId, secrets),
    setStart: (chosen) => void (start = chosen),
    async close() {
      // Whoever waits for the passphrase goes on without.
      await secrets.keeping?.unlock(null).catch((error: unknown) => logger.log('warn', String(error)));
      cluster.stop();
      logins.closeAll();
      await Promise.all([transfers.close(), monitoring.close()]);
      await Promise.all([practice.close(), consoles.close(), connections.closeAll()]);
      await lab.stopAll();
    },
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

/** What nobody has said anything about is handled with the care that production needs. */
function environmentOf(connectString: string): ProfileEnvironment {
  const reading = readConnectString(connectString);
  return reading.ok && reading.target.servers.every(({ host }) => isLoopback(host)) ? 'local' : 'production';
}

async function profileFor(
  profiles: ProfilesService,
  connectString: string,
  access: Access,
  environment: ProfileEnvironment,
): Promise<string> {
  const wanted = plainConnectString(connectString);
  const present = profileReaching(await profiles.list(), wanted, access);
  if (present !== undefined) return present.id;
  const saved = await profiles.save({
    ...PROFILE_DEFAULTS,
    auth: [],
    id: null,
    name: wanted.slice(0, 200),
    environment,
    connectString: wanted,
    access,
  });
  return saved.id;
}
