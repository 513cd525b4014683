/**
 * Assembles the app's services from the platform ports, and exposes a handler for every command and one event stream.
 * This code does not depend on the host that runs it.
 */

import { Emitter, type Event } from '../../core/base/emitter.ts';
import { InvariantError } from '../../core/base/invariant.ts';
import type { Logger } from '../../core/base/logger.ts';
import { direct, type Access } from '../contract/access.ts';
import { PROFILE_DEFAULTS, type ProfileEnvironment } from '../contract/connections.ts';
import { APP_COMMANDS, APP_EVENTS, type Commands, type Events } from '../contract/contract.ts';
import type { StartChoice } from './shell/app-service.ts';
import type { WindowDesk } from './shell/window-desk.ts';
import type { Handlers, ServiceEvent } from './context.ts';
import { registerFailures } from './failure.ts';
import type { BackendFeature } from './feature.ts';
import { allHandlers } from './handlers.ts';
import type { AccessSecrets, Ports } from './ports.ts';
import { plainConnectString, readConnectString } from '../../core/model/connect-string.ts';
import { isLoopback } from '../../core/model/server-names.ts';
import { profileByName, profileReaching } from './profiles/by-name.ts';
import type { ProfilesService } from './profiles/profiles-service.ts';
import { createServiceGraph } from './service-graph.ts';

/** The connection state that the dispatcher checks before it allows a write. */
export interface ConnectionGuard {
  readonly readOnly: boolean;
}

export interface Services {
  /** The schemas of the calls and events of the app and of its registered features. */
  readonly commands: Commands;
  readonly eventSchemas: Events;
  readonly handlers: Handlers;
  readonly events: Event<ServiceEvent>;
  /** The logger to which the dispatcher reports bugs. */
  readonly logger: Logger;
  /** The bridge to the native window. Only hosts that have a window use it. */
  readonly window: WindowDesk;
  /** Returns the guard for a connection, or null if the connection is not open. */
  guard(connectionId: string): ConnectionGuard | null;
  /**
   * Runs the first-run hook if no connection is saved yet.
   *
   * @param begins called before it does
   * @returns the profile to open, or null when there are saved connections
   * @throws UsageError LocalServerFailed, ...
   */
  firstRun(begins?: () => void): Promise<string | null>;
  /**
   * Finds the saved connection for the CLI's `--connect` option, or saves a new one.
   *
   * @param environment The environment of a new connection. Defaults to production unless all servers are on this
   *   machine.
   * @returns The profile id.
   */
  profileFor(connectString: string, access?: Access, environment?: ProfileEnvironment): Promise<string>;
  /**
   * Returns the id of the saved connection with this name.
   *
   * @throws UsageError UnknownProfile or AmbiguousProfile.
   */
  profileNamed(name: string): Promise<string>;
  /** Provides passwords for a connection that were passed when the app started. They are not stored. */
  handIn(profileId: string, secrets: AccessSecrets): void;
  /** Sets what the UI opens at startup. If this is a promise, `app.info` waits for it. */
  setStart(start: StartChoice | Promise<StartChoice>): void;
  /** Closes every session and stops every local server. Safe to call twice. */
  close(): Promise<void>;
}

export function createServices(ports: Ports, features: readonly BackendFeature[]): Services {
  const { logger, secrets } = ports;
  const events = new Emitter<ServiceEvent>();
  let start: StartChoice | Promise<StartChoice> = { profileId: null, file: null };

  for (const { failures = {} } of features) registerFailures(failures);
  const graph = createServiceGraph(ports, events);
  const { window, sources, profiles, needs, logins, connections, cluster, transfers, hooks } = graph;
  const appHandlers = allHandlers({ ...graph, start: () => start });
  return {
    commands: merge<Commands>([APP_COMMANDS, ...features.map((feature) => feature.commands)]),
    eventSchemas: merge<Events>([APP_EVENTS, ...features.map((feature) => feature.events ?? {})]),
    handlers: merge<Handlers>([appHandlers, ...features.map((feature) => feature.activate(graph))]),
    events,
    logger,
    window,
    guard: (connectionId) => sources.guard(connectionId),
    async firstRun(begins) {
      if (hooks.firstRun === null || (await profiles.list()).length > 0) return null;
      begins?.();
      return hooks.firstRun();
    },
    profileFor: (connectString, access = direct(), environment = environmentOf(connectString)) =>
      profileFor(profiles, connectString, access, environment),
    profileNamed: async (name) => profileByName(await profiles.list(), name).id,
    handIn: (profileId, secrets) => needs.handIn(profileId, secrets),
    setStart: (chosen) => void (start = chosen),
    async close() {
      // Decline any pending passphrase prompt, so that the code waiting for it can continue.
      await secrets.keeping?.unlock(null).catch((error: unknown) => logger.log('warn', String(error)));
      cluster.stop();
      logins.closeAll();
      await Promise.all([transfers.close(), hooks.runShutdown('beforeConnections')]);
      await Promise.all([hooks.runShutdown('withConnections'), connections.closeAll()]);
      await hooks.runShutdown('afterConnections');
    },
  };
}

/** The result is typed as complete. If a host leaves a feature out, the dispatcher rejects its calls as unknown. */
function merge<T>(tables: readonly Partial<T>[]): T {
  const entries = tables.flatMap((table) => Object.entries(table));
  const merged = new Map<string, unknown>();
  for (const [name, value] of entries) {
    if (merged.has(name)) throw new InvariantError(`${name} is registered twice`);
    merged.set(name, value);
  }
  return Object.fromEntries(merged) as T;
}

/** Treats an unknown ensemble as production, to be safe, unless all of its servers are on this machine. */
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
