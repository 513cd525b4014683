/**
 * Creates the app's services from the platform's interfaces. The result has a handler for every backend call, and one
 * event stream. The same code runs in every host program, such as the desktop app and the web server.
 */

import { Emitter, type Event } from '#core/base/emitter.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { Logger } from '#core/base/logger.ts';
import {
  createPlainTcpAccessSettings,
  usesTunnelOrProxy,
  type AccessSettings,
} from '../../connections/contract/access.ts';
import {
  getEnvironmentDefaults,
  isRemoteEnsemble,
  PROFILE_DEFAULTS,
  type ConnectionProfile,
  type ProfileEnvironment,
} from '../../connections/contract/connections.ts';
import type { Commands, Events } from '../../shared/contract/contract.ts';
import type { StartupConnectionOrFile } from '../../shared/service/shell/app-service.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import type { RendererWindowBridge } from '../../shared/service/shell/window-bridge.ts';
import type { CommandHandlers, ServiceEvent } from '../../shared/service/context.ts';
import { ActiveFeatures, type DeferredFeature } from './active-features.ts';
import type { BackendFeature } from './feature.ts';
import { createAllHandlers } from './handlers.ts';
import type { ConnectionAccessSecrets, PlatformAdapters } from '../../shared/service/ports.ts';
import { normalizeConnectString } from '#core/model/connect-string.ts';
import {
  findFreeProfileName,
  getQualifiedProfileName,
  MAX_PROFILE_NAME_LENGTH,
} from '../../connections/contract/profile-name.ts';
import type { DigestLogin } from '../../connections/service/profiles/credentials.ts';
import { getProfileByName, findProfileByServersAndAccess } from '../../connections/service/profiles/find-profile.ts';
import type { TargetBinding } from '../../connections/service/target-binding.ts';
import { createServiceGraph, type SharedBackendServices } from './service-graph.ts';

/** The connection's setting that is checked before a call from the UI is allowed to write. */
export interface ConnectionWritePolicy {
  readonly readOnly: boolean;
  readonly binding?: Pick<TargetBinding, 'waitForCheck'>;
}

export interface AppServices {
  readonly graph: SharedBackendServices;
  /** The schemas of all backend calls and events, including those of the active features. */
  readonly commands: Commands;
  readonly eventSchemas: Events;
  readonly handlers: CommandHandlers;
  /** Loads the features that a call needs. Returns null if the call can run immediately. */
  prepareCall(command: string, params: unknown): Promise<void> | null;
  readonly events: Event<ServiceEvent>;
  /** The logger to which the dispatcher reports bugs. */
  readonly logger: Logger;
  /** The bridge to the native window. Only hosts that have a window use it. */
  readonly window: RendererWindowBridge;
  readonly notices: UserNotificationService;
  /** Returns whether a connection is read-only, as `{ readOnly }`. Returns null if the connection is not open. */
  guard(connectionId: string): ConnectionWritePolicy | null;
  /**
   * Creates the sample local ensemble if no connection is saved yet.
   *
   * @param onStarting Called just before the ensemble is created.
   * @returns The ID of the profile to open, or null if there are saved connections.
   * @throws UsageError such as LocalServerFailed.
   */
  createFirstRunEnsemble(onStarting?: () => void): Promise<string | null>;
  /**
   * Finds the saved connection for the CLI's `--connect` option, or saves a new one.
   *
   * @param environment The environment of a new connection. Defaults to production unless all servers are on this
   *   machine. With `production`, an existing connection opens read-only in this run, and stays saved as it is.
   * @param logins The digest users that the connection must have. Their passwords are kept only for this run.
   * @returns The profile id.
   */
  findOrCreateProfile(
    connectString: string,
    access?: AccessSettings,
    environment?: ProfileEnvironment,
    logins?: readonly DigestLogin[],
  ): Promise<string>;
  /**
   * Returns the id of the saved connection with this name.
   *
   * @throws UsageError UnknownProfile or AmbiguousProfile.
   */
  getProfileIdByName(name: string): Promise<string>;
  /** Gives a connection the passwords that the user passed to the app at startup. The passwords are not stored. */
  provideStartupSecrets(profileId: string, secrets: ConnectionAccessSecrets): void;
  /** Sets what the UI opens at startup. If this is a promise, `app.info` waits for it. */
  setStartupTarget(start: StartupConnectionOrFile | Promise<StartupConnectionOrFile>): void;
  /** Closes every session and stops every local server. Safe to call twice. */
  close(): Promise<void>;
}

/** Loading features blocks this process, so the first run lets the servers start first. They then run in parallel. */
const SERVER_SPAWN_MS = 200;

export function createServices(
  ports: PlatformAdapters,
  features: readonly BackendFeature[],
  deferred: readonly DeferredFeature[] = [],
): AppServices {
  const { logger, secrets } = ports;
  const events = new Emitter<ServiceEvent>();
  let start: StartupConnectionOrFile | Promise<StartupConnectionOrFile> = { profileId: null, file: null };

  const graph = createServiceGraph(ports, events);
  const { window, sources, profiles, needs, logins, connections, cluster, tasks, hooks } = graph;
  const active = new ActiveFeatures(graph, createAllHandlers({ ...graph, start: () => start }), deferred);
  for (const feature of features) active.activate(feature);
  return {
    graph,
    commands: active.commands,
    eventSchemas: active.eventSchemas,
    handlers: active.handlers,
    prepareCall: (command, params) => active.prepareCall(command, params),
    events,
    logger,
    window,
    notices: graph.notices,
    guard: (connectionId) => sources.guard(connectionId),
    async createFirstRunEnsemble(onStarting) {
      if (hooks.createFirstRunEnsemble === null || (await profiles.list()).length > 0) return null;
      await profiles.checkWritable();
      onStarting?.();
      const created = hooks.createFirstRunEnsemble();
      await Promise.race([created, cancellableSleep(ports.clock, SERVER_SPAWN_MS)]);
      await Promise.all([created, active.loadBackgroundFeatures()]);
      return created;
    },
    findOrCreateProfile: (...args) => findOrCreateProfile(graph, ...args),
    getProfileIdByName: async (name) => getProfileByName(await profiles.list(), name).id,
    provideStartupSecrets: (profileId, secrets) => needs.provideStartupSecrets(profileId, secrets),
    setStartupTarget: (target) => void (start = target),
    async close() {
      active.close();
      // Decline any pending passphrase prompt, so that the code waiting for it can continue.
      await secrets.storage?.unlock(null).catch((error: unknown) => logger.log('warn', String(error)));
      cluster.stop();
      logins.closeAll();
      await Promise.all([tasks.close(), hooks.runShutdown('beforeConnections')]);
      await Promise.all([hooks.runShutdown('withConnections'), connections.closeAll()]);
      graph.windows.stop();
      await hooks.runShutdown('afterConnections');
    },
  };
}

async function findOrCreateProfile(
  { profiles, connections, needs }: ReturnType<typeof createServiceGraph>,
  connect: string,
  access = createPlainTcpAccessSettings(),
  environment?: ProfileEnvironment,
  logins: readonly DigestLogin[] = [],
): Promise<string> {
  const connectString = normalizeConnectString(connect);
  const findEntry = ({ auth }: ConnectionProfile, user: string) =>
    auth.find((entry) => entry.scheme === 'digest' && entry.user === user);
  const saved = await profiles.list();
  const candidates = saved.filter((each) => logins.every(({ user }) => findEntry(each, user)));
  const existing = findProfileByServersAndAccess(candidates, connectString, access);
  if (existing !== undefined && environment === 'production') connections.holdReadOnly(existing.id);

  const isRemote = isRemoteEnsemble(connectString, usesTunnelOrProxy(access));
  const defaults = getEnvironmentDefaults(environment ?? (isRemote ? 'production' : 'local'));
  const address = [...logins.map(({ user }) => user), connectString].join('@').slice(0, MAX_PROFILE_NAME_LENGTH);
  const name = findFreeProfileName({ group: null, name: address }, new Set(saved.map(getQualifiedProfileName)));
  const auth = logins.map(({ user }) => ({ id: null, scheme: 'digest', user }));
  const profile =
    existing ??
    (await profiles.save({ ...PROFILE_DEFAULTS, ...defaults, auth, id: null, name, connectString, access }));

  for (const { user, password } of logins)
    if (password !== undefined)
      await needs.provide(profile, [{ id: findEntry(profile, user)?.id ?? '', secret: password }], true);
  return profile.id;
}
