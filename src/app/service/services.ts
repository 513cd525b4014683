/**
 * The services of the app, put together: what the world gives goes in, handlers for every command and one stream of
 * events come out. Nothing here knows which host runs it.
 */

import { Emitter, type Event } from '../../core/base/emitter.ts';
import type { Logger } from '../../core/base/logger.ts';
import { direct, type Access } from '../contract/access.ts';
import { PROFILE_DEFAULTS, type ProfileEnvironment } from '../contract/connections.ts';
import type { LabOptions } from '../../features/local-ensemble/contract.ts';
import type { StartChoice } from './shell/app-service.ts';
import type { WindowDesk } from './shell/window-desk.ts';
import type { Handlers, ServiceEvent } from './context.ts';
import { allHandlers } from './handlers.ts';
import type { AccessSecrets, Ports } from './ports.ts';
import { plainConnectString, readConnectString } from '../../core/model/connect-string.ts';
import { isLoopback } from '../../core/model/server-names.ts';
import { profileByName, profileReaching } from './profiles/by-name.ts';
import type { ProfilesService } from './profiles/profiles-service.ts';
import { createServiceGraph } from './service-graph.ts';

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
  const { logger, secrets } = ports;
  const events = new Emitter<ServiceEvent>();
  let start: StartChoice | Promise<StartChoice> = { profileId: null, file: null };

  const graph = createServiceGraph(ports, events);
  const { window, sources, profiles, needs, lab, logins, connections } = graph;
  const { cluster, transfers, monitoring, practice, consoles } = graph;
  return {
    handlers: allHandlers({ ...graph, start: () => start }),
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
