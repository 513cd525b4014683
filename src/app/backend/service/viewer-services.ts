/**
 * Creates a second backend for viewers. It has its own sessions, budgets and events, no files and no commands, and knows
 * only the shared connections with their saved passwords. `ViewerAccess` then decides what of it they can reach.
 */

import { Emitter } from '#core/base/emitter.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';
import { findLocalEnsembleDirectory } from '../../connections/service/profiles/local-ensemble-directory.ts';
import type {
  CommandName,
  CommandParams,
  CommandResult,
  EventName,
  EventPayload,
} from '../../shared/contract/contract.ts';
import type { CommandHandler, CommandHandlers, ServiceEvent } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { VIEWER_WATCH_LIMITS } from '../../subscriptions/service/subscription-watches.ts';
import type { BackendFeature } from './feature.ts';
import type { SharedBackendServices } from './service-graph.ts';
import { createServices, type AppServices } from './services.ts';

/** Wraps the handler of a call, to limit its parameters or to remove a part of its result. */
type ViewerCallRule<N extends CommandName> = (
  params: CommandParams<N>,
  run: (params: CommandParams<N>) => Promise<CommandResult<N>>,
) => Promise<CommandResult<N>>;

export interface ViewerAccess {
  /** The features that are loaded for viewers. */
  readonly features: readonly string[];
  readonly calls: { readonly [N in CommandName]?: true | ViewerCallRule<N> };
  readonly events: { readonly [N in EventName]?: true | ((payload: EventPayload<N>) => EventPayload<N>) };
}

/** The directories of the shared local ensembles, by the name of their connection. Viewers never see them. */
type LocalDirectories = Map<string, string>;

const createDenial = (): UsageError => new UsageError('ViewOnly', serviceMessages.viewOnly());
const ignore = (): Promise<void> => Promise.resolve();
function deny(): never {
  throw createDenial();
}

function createViewerPorts(
  { ports, sharing }: SharedBackendServices,
  openRoute: PlatformAdapters['openRoute'],
  localDirectories: LocalDirectories,
): PlatformAdapters {
  const { app, secrets, transport, resolver, hash, digests, clock, random, logger, kerberos, kubernetes, askServer } =
    ports;
  const schedulers = new Map<string, RequestScheduler>();
  const log = () => ({ async *read() {}, append: deny, replace: deny, size: deny, close: ignore });
  const folder = { log, names: () => Promise.resolve([]), rewrite: deny, remove: ignore };
  const files = {
    folder: '',
    input: deny,
    output: deny,
    list: deny,
    bytes: deny,
    exists: deny,
    describe: deny,
    isAbsolute: deny,
    expandHome: deny,
    choose: deny,
  };
  return {
    transport,
    resolver,
    hash,
    digests,
    clock,
    random,
    logger,
    ...(kerberos && { kerberos }),
    ...(kubernetes && { kubernetes }),
    ...(askServer && { askServer }),
    app: { ...app, isViewer: true },
    watchLimits: VIEWER_WATCH_LIMITS,
    openStore: () => ({ load: () => Promise.resolve({ kind: 'none' }), save: ignore, setAside: deny }),
    // A viewer must not open a prompt in the owner's window.
    secrets: {
      get: (key) => secrets.get(key, false),
      set: deny,
      remove: ignore,
    },
    transfer: { tools: ports.transfer.tools, files, jobs: folder, history: folder, knownFiles: log() },
    ...(openRoute && {
      openRoute: ({ name, access, secrets }) =>
        openRoute({ name, access, secrets, localEnsembleDirectory: localDirectories.get(name) }),
    }),
    // Opening a connection again must neither refill its budget nor forget a lost server.
    getScheduler(profileId) {
      const known = schedulers.get(profileId);
      if (known !== undefined) return known;

      const scheduler = new RequestScheduler(clock);
      schedulers.set(profileId, scheduler);
      scheduler.readPolicy.limitRequestedReads();
      sharing.readPauses.observe(profileId, scheduler.readPolicy.backoff);
      return scheduler;
    },
    openClient(options) {
      // The clicks of many people must neither fill the server's caches nor all be in flight at once.
      return (ports.openClient ?? connectZooKeeper)({ ...options, checkWrite: createDenial }).bulk.forPurpose(
        'interactive',
      );
    },
  };
}

const toViewerProfile = ({ isConfigured: _isConfigured, ...profile }: ConnectionProfile): ConnectionProfile => ({
  ...profile,
  auth: profile.auth.filter(({ scheme, hasSecret }) => hasSecret || scheme !== 'digest'),
  readOnly: true,
  labId: null,
  lastOpenedMs: null,
});

async function updateLocalDirectories(
  directories: LocalDirectories,
  { ports }: SharedBackendServices,
  profiles: readonly ConnectionProfile[],
): Promise<void> {
  const found = await Promise.all(profiles.map((profile) => findLocalEnsembleDirectory(ports.openStore, profile)));
  directories.clear();
  for (const [at, { name }] of profiles.entries()) if (found[at] !== undefined) directories.set(name, found[at]);
}

/** Keeps the viewers' connections equal to the shared ones. Returns a function that waits for the latest update. */
function followOwner(
  owner: SharedBackendServices,
  viewer: SharedBackendServices,
  localDirectories: LocalDirectories,
): () => Promise<void> {
  // An edit may have changed only a password, which the profile does not show.
  const editedIds = new Set<string>();
  async function update(): Promise<void> {
    const edited = new Set(editedIds);
    editedIds.clear();
    const sharedIds = await owner.sharing.list();
    const shared = (await owner.profiles.list()).filter(({ id }) => sharedIds.includes(id));
    for (const { id, keptSecrets } of await viewer.profiles.list()) {
      // A password can also be saved from a prompt, which is no edit.
      if (shared.find((each) => each.id === id)?.keptSecrets.length === keptSecrets.length && !edited.has(id)) continue;
      await viewer.profiles.remove(id);
      await viewer.connections.closeByProfile(id);
    }
    await updateLocalDirectories(localDirectories, owner, shared);
    await viewer.profiles.addWithIds(shared.map(toViewerProfile));
    const { theme, language } = await owner.settings.get();
    const shown = await viewer.settings.get();
    if (theme !== shown.theme || language !== shown.language) await viewer.settings.set({ theme, language });
  }
  let latest = Promise.resolve();
  const schedule = (): void => {
    // After a failed update, every call of a viewer fails too.
    latest = latest.then(update, update);
    latest.catch((error: unknown) =>
      owner.ports.logger.log('error', 'cannot update the shared connections', { error }),
    );
  };
  owner.events.on(
    ({ name }) => ['sharing.changed', 'settings.changed', 'profiles.changed'].includes(name) && schedule(),
  );
  owner.profiles.changed.on(({ before }) => {
    if (before !== null) editedIds.add(before.id);
    schedule();
  });
  schedule();
  return () => latest;
}

/** @param openRoute Must not be the owner's, whose SSH logins may have used a typed password. */
export function createViewerServices(
  owner: AppServices,
  access: ViewerAccess,
  features: readonly BackendFeature[],
  openRoute?: PlatformAdapters['openRoute'],
): AppServices {
  const localDirectories: LocalDirectories = new Map();
  const services = createServices(createViewerPorts(owner.graph, openRoute, localDirectories), features);
  const waitForUpdate = followOwner(owner.graph, services.graph, localDirectories);
  const handlers = Object.entries(access.calls).map(([name, rule]): [string, CommandHandler<CommandName>] => {
    const handler = services.handlers[name as CommandName] as CommandHandler<CommandName>;
    if (rule === true) return [name, handler];
    return [
      name,
      (params, call) => (rule as ViewerCallRule<CommandName>)(params, async (limited) => handler(limited, call)),
    ];
  });
  const events = new Emitter<ServiceEvent>();
  services.events.on(({ name, payload }) => {
    const rule = access.events[name];
    if (rule !== undefined)
      events.emit({ name, payload: rule === true ? payload : rule(payload as never) } as ServiceEvent);
  });
  return {
    ...services,
    events,
    handlers: Object.fromEntries(handlers) as unknown as CommandHandlers,
    prepareCall: (name) => (Object.hasOwn(access.calls, name) ? waitForUpdate() : deny()),
  };
}
