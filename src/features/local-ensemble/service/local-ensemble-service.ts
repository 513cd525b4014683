/**
 * Creates, starts, stops and removes local ensembles, each with its own saved connection. Servers start only on
 * request, and a server that exits unexpectedly is marked `failed`.
 */

import { isOutageDeliberate } from '#app/ensemble/core/poll-result.ts';
import { Emitter, type Event } from '#core/base/emitter.ts';
import type {
  ApacheInstallationSearchReport,
  LocalServerEngineName,
  LocalEnsembleStatus,
  LocalServerConfigAndLog,
  LocalEnsembleOptions,
} from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import type { CallingRenderer, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import type { MonitoringCommandSender, PlatformAdapters } from '#app/shared/service/ports.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { ServiceKey } from '#app/shared/service/service-registry.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import { checkEngineInstalled } from './engine-check.ts';
import type { LocalClientDeps } from './first-write.ts';
import { SampleClientsRunner } from './sample-clients-runner.ts';
import { upsertLocalEnsembleProfile } from './local-profile.ts';
import { LocalEnsembleRunner, type InitialDataWriter } from './ensemble-runner.ts';
import {
  NOOP_ENSEMBLE_CONTROLLER,
  type LocalEnsembleController,
  type LocalEnsembleRuntime,
} from './ensemble-controller.ts';
import type { LocalEnsemblePlatformDeps } from './ports.ts';
import { createServerRolePoller, type ServerRolePoller } from './role-poller.ts';
import { prepareSeed, reportSeed, writeSample } from './initial-data.ts';
import {
  assertBelowLocalEnsembleLimit,
  findFreeEnsembleName,
  openLocalEnsembleListDocument,
  saveNewEnsemble,
  toServerStartOptions,
  type LocalEnsembleListDocument,
  type StoredLocalEnsemble,
} from './stored-ensembles.ts';

export { MAX_LOCAL_ENSEMBLES } from './stored-ensembles.ts';

/** The actions on a single server, named after the methods of LocalEnsembleRunner. */
export type LocalServerAction =
  'startServer' | 'stopServer' | 'killServer' | 'restartServer' | 'pauseServer' | 'resumeServer';

export interface LocalEnsembleService {
  list(): Promise<LocalEnsembleStatus[]>;
  /** @param writeFiles Writes initial data into the ensemble's directory before its first start. */
  create(options: LocalEnsembleOptions, writeFiles?: (dir: string) => Promise<void>): Promise<LocalEnsembleStatus>;
  findApache(zookeeper: string | null): Promise<ApacheInstallationSearchReport>;
  setKeepRunning(ensembleId: string, stays: boolean): Promise<LocalEnsembleStatus>;
  setEngine(ensembleId: string, engine: LocalServerEngineName, zookeeper: string | null): Promise<LocalEnsembleStatus>;
  files(ensembleId: string, serverId: number): Promise<LocalServerConfigAndLog>;
  start(ensembleId: string): Promise<LocalEnsembleStatus>;
  stop(ensembleId: string): Promise<LocalEnsembleStatus>;
  runServerAction(action: LocalServerAction, ensembleId: string, serverId: number): Promise<LocalEnsembleStatus>;
  remove(ensembleId: string, typedName: string): Promise<void>;
  watch(on: boolean, caller: CallingRenderer): void;
  /** Stops all servers except those set to keep running. Called when the app exits. */
  stopAll(): Promise<void>;
  /** Emits an ensemble's profile id when one of its servers starts, exits or changes its role. */
  readonly moved: Event<string>;
  setController(controller: LocalEnsembleController): void;
  getRuntime(ensembleId: string): Promise<LocalEnsembleRuntime>;
  /** Updates the profile and its open connections after a LocalEnsembleController has added or removed servers. */
  syncMembers(ensembleId: string): Promise<void>;
  /** Returns whether the ensemble has an open lab session. */
  readonly isInLab: (ensembleId: string) => boolean;
  /** Returns whether none of the ensemble's servers is running and none has failed. */
  readonly isStopped: (ensembleId: string) => boolean;
  /** Returns whether the user has stopped all servers, also before the app's last start. */
  readonly isStoppedByUser: (ensembleId: string) => boolean;
  /** Returns whether the user has stopped, killed or paused a server, and none has failed. */
  readonly hasDeliberateOutage: (ensembleId: string) => boolean;
}

export const LOCAL_ENSEMBLE_SERVICE_KEY = new ServiceKey<LocalEnsembleService>('local ensembles');

export interface LocalEnsembleDeps extends LocalClientDeps {
  readonly ports: PlatformAdapters & LocalEnsemblePlatformDeps;
  readonly askServer: MonitoringCommandSender;
  readonly profiles: ProfilesService;
  readonly notices: UserNotificationService;
  readonly emit: ServiceEventEmitFn;
  /** Called before the profile of an ensemble is removed. */
  readonly closeConnections: (profileId: string) => Promise<void>;
  /** Called before an ensemble's profile is updated, if the Lab may have added or removed servers. */
  readonly membersChanged: (profileId: string, connectString: string) => void;
}

export function createLocalEnsembleService(deps: LocalEnsembleDeps): LocalEnsembleService {
  return new EnsembleManager(deps);
}

/** A stored ensemble, with its running servers and sample clients. */
interface EnsembleEntry {
  stored: StoredLocalEnsemble;
  readonly run: LocalEnsembleRunner;
  readonly clients: SampleClientsRunner;
  /** Whether a server has started or exited since the app started. */
  hasMoved: boolean;
}

/** Servers that exit by themselves are `failed`. So if an ensemble has run and is `stopped`, the user has stopped it. */
const isStoppedByUser = ({ stored, run, hasMoved }: EnsembleEntry): boolean =>
  run.state === 'stopped' && (hasMoved || stored.stoppedByUser === true);

class EnsembleManager implements LocalEnsembleService {
  readonly #deps: LocalEnsembleDeps;
  readonly #document: LocalEnsembleListDocument;
  readonly #entries = new Map<string, Promise<EnsembleEntry>>();
  /** The ensembles from `#entries` that have finished loading. */
  readonly #loaded = new Set<EnsembleEntry>();
  readonly #poll: ServerRolePoller;
  readonly moved = new Emitter<string>();
  #controller = NOOP_ENSEMBLE_CONTROLLER;
  readonly isInLab = (ensembleId: string): boolean => this.#controller.has(ensembleId);
  readonly isStopped = (ensembleId: string): boolean =>
    [...this.#loaded].some(({ stored, run }) => stored.labId === ensembleId && run.state === 'stopped');
  readonly isStoppedByUser = (ensembleId: string): boolean =>
    [...this.#loaded].some((entry) => entry.stored.labId === ensembleId && isStoppedByUser(entry));
  readonly hasDeliberateOutage = (ensembleId: string): boolean =>
    [...this.#loaded].some(
      ({ stored, run }) => stored.labId === ensembleId && isOutageDeliberate(run.getStatus().servers),
    );

  constructor(deps: LocalEnsembleDeps) {
    this.#deps = deps;
    this.#document = openLocalEnsembleListDocument(deps.ports, deps.notices);
    this.#poll = createServerRolePoller(deps.ports.clock, () => [...this.#loaded].map(({ run }) => run));
  }

  async list(): Promise<LocalEnsembleStatus[]> {
    return Promise.all(
      (await this.#document.get()).servers.map(async (stored) => this.#describe(await this.#load(stored))),
    );
  }

  async create(
    options: LocalEnsembleOptions,
    writeFiles?: (dir: string) => Promise<void>,
  ): Promise<LocalEnsembleStatus> {
    const { ports } = this.#deps;
    const { name, servers: voters, observers, clientPort, engine, stays, sampleTree } = options;
    if (voters === 1 && observers > 0) throw new UsageError('BadOptions', localEnsembleErrors.observersNeedEnsemble());

    const { servers } = await this.#document.get();
    assertBelowLocalEnsembleLimit(servers);
    const zookeeper = await checkEngineInstalled(ports.localServers, engine, options.zookeeper);
    const seed = await prepareSeed(ports, options.seed);

    const ensembleId = createRandomId(ports.random);
    const { dir } = await ports.localServers.create(ensembleId, { servers: voters, observers, clientPort });
    await (writeFiles?.(dir) ?? seed?.configure(dir, voters + observers))?.catch(async (error: unknown) => {
      await ports.localServers.remove(dir);
      throw error;
    });

    const stored = await saveNewEnsemble(this.#deps, this.#document, {
      labId: ensembleId,
      name: name ?? findFreeEnsembleName(servers, voters),
      dir,
      profileId: '',
      engine,
      zookeeper,
      stays,
      ownPorts: clientPort !== null,
      clients: sampleTree,
    });
    const entry = await this.#load(stored);
    if (seed === null)
      return this.#start(entry, sampleTree ? (signal) => writeSample(this.#deps, entry.run, signal) : null);

    const status = await this.#start(entry, async (signal) => {
      if (sampleTree) await writeSample(this.#deps, entry.run, signal);
      await seed.load(entry.run.connectString ?? '', signal);
    }).catch(async (error: unknown) => {
      // Half a seed would pass for the whole, and would keep the name in use.
      await this.remove(ensembleId, stored.name);
      throw error;
    });
    reportSeed(seed, this.#deps.notices);
    return status;
  }

  findApache(zookeeper: string | null): Promise<ApacheInstallationSearchReport> {
    return this.#deps.ports.localServers.findApache(zookeeper);
  }

  async setKeepRunning(ensembleId: string, stays: boolean): Promise<LocalEnsembleStatus> {
    const entry = await this.#find(ensembleId);
    await this.#store(entry, { stays });
    entry.run.setKeepRunning(stays && !this.#controller.has(ensembleId));
    return this.#publish(entry);
  }

  async setEngine(
    ensembleId: string,
    engine: LocalServerEngineName,
    zookeeper: string | null,
  ): Promise<LocalEnsembleStatus> {
    const entry = await this.#find(ensembleId);
    const folder = await checkEngineInstalled(this.#deps.ports.localServers, engine, zookeeper);
    if (entry.run.isActive) throw new UsageError('EnsembleRunning', localEnsembleErrors.stillRunning());
    await this.#store(entry, { engine, zookeeper: folder });
    return this.#publish(entry);
  }

  async files(ensembleId: string, serverId: number): Promise<LocalServerConfigAndLog> {
    return this.#deps.ports.localServers.files((await this.#find(ensembleId)).stored.dir, serverId);
  }

  async start(ensembleId: string): Promise<LocalEnsembleStatus> {
    return this.#start(await this.#find(ensembleId), null);
  }

  async stop(ensembleId: string): Promise<LocalEnsembleStatus> {
    const entry = await this.#find(ensembleId);
    await this.#stop(entry);
    await this.#saveStoppedByUser(entry);
    return this.#describe(entry);
  }

  async runServerAction(action: LocalServerAction, ensembleId: string, serverId: number): Promise<LocalEnsembleStatus> {
    const entry = await this.#find(ensembleId);
    await entry.run[action](serverId);
    await this.#saveStoppedByUser(entry);
    await this.#syncProfile(entry);
    this.#startClients(entry);
    return this.#describe(entry);
  }

  async remove(ensembleId: string, typedName: string): Promise<void> {
    const { ports, profiles, emit, closeConnections } = this.#deps;
    const entry = await this.#find(ensembleId);
    const {
      stored: { name, profileId, dir },
      run,
      clients,
    } = entry;
    if (typedName !== name) throw new UsageError('NameMismatch', localEnsembleErrors.nameMismatch({ name }));

    await closeConnections(profileId);
    await clients.stop();
    await this.#controller.close(ensembleId);
    await run.close();

    try {
      await ports.localServers.remove(dir);
    } catch (error) {
      run.reopen();
      throw error;
    }

    await this.#document.update(({ servers }) => ({ servers: servers.filter((each) => each.labId !== ensembleId) }));
    this.#entries.delete(ensembleId);
    this.#loaded.delete(entry);
    emit('localEnsemble.removed', { ensembleId });
    await profiles.remove(profileId);
  }

  watch(on: boolean, caller: CallingRenderer): void {
    this.#poll.watch(on, caller);
  }

  setController(controller: LocalEnsembleController): void {
    this.#controller = controller;
  }

  async getRuntime(ensembleId: string): Promise<LocalEnsembleRuntime> {
    const entry = await this.#find(ensembleId);
    return { run: entry.run, dir: entry.stored.dir, engine: () => entry.stored.engine };
  }

  async syncMembers(ensembleId: string): Promise<void> {
    await this.#syncMembers(await this.#find(ensembleId));
  }

  async stopAll(): Promise<void> {
    this.#poll.stop();
    // The Lab starts and stops servers without this service.
    await Promise.allSettled([...this.#loaded].map((entry) => this.#saveStoppedByUser(entry)));
    // End all lab sessions. The Lab's proxy exits with the app, so restart servers that must keep running without it.
    await Promise.allSettled(
      [...this.#loaded].map(async ({ stored, run }) => {
        const wasActive = run.isActive;
        if ((await this.#controller.close(stored.labId)) && wasActive && stored.stays) await run.start();
      }),
    );
    const active = [...this.#loaded].filter(({ run }) => run.isActive);
    const { app, localServers } = this.#deps.ports;
    await Promise.all(
      active.map((entry) => (entry.stored.stays && app.serversMayStay ? this.#detach(entry) : this.#stop(entry))),
    );
    await localServers.close();
  }

  /** Stops the sample clients first. If the servers stopped first, the clients' ephemeral znodes would remain. */
  async #stop({ run, clients }: EnsembleEntry): Promise<void> {
    await clients.stop();
    await run.stop();
  }

  async #detach({ run, clients }: EnsembleEntry): Promise<void> {
    await clients.stop();
    await run.detach();
  }

  /** Starts the sample clients if the ensemble is running and was created with the sample tree. */
  #startClients({ stored, run: { state, connectString }, clients }: EnsembleEntry): void {
    // Do not start the clients in a lab session, where their requests would hide the user's actions in the timeline.
    if (this.#controller.has(stored.labId)) return;
    if (stored.clients && state === 'running' && connectString !== null) clients.start(connectString, stored.dir);
  }

  async #find(ensembleId: string): Promise<EnsembleEntry> {
    const found = (await this.#document.get()).servers.find((server) => server.labId === ensembleId);
    if (found === undefined)
      throw new UsageError('UnknownEnsemble', localEnsembleErrors.ensembleNotFound({ id: ensembleId }));
    return this.#load(found);
  }

  /** Returns the entry of an ensemble, and reads its files on first use. */
  #load(stored: StoredLocalEnsemble): Promise<EnsembleEntry> {
    const existing = this.#entries.get(stored.labId);
    if (existing !== undefined) return existing;
    const { ports, openClient, askServer } = this.#deps;
    const run = new LocalEnsembleRunner({
      ports,
      openClient,
      askServer,
      dir: stored.dir,
      changed: (moved) => this.#onChanged(entry, moved),
      getStartOptions: () => ({
        ...toServerStartOptions(entry.stored),
        ...this.#controller.getStartOptions(stored.labId),
      }),
    });
    const entry: EnsembleEntry = {
      stored,
      run,
      clients: new SampleClientsRunner(ports.startSampleClients),
      hasMoved: false,
    };
    const loaded = run.load().then(() => {
      this.#loaded.add(entry);
      this.#startClients(entry);
      // Poll the roles of any servers that were already running.
      this.#poll.notifyChange();
      return entry;
    });
    this.#entries.set(stored.labId, loaded);
    return loaded;
  }

  #onChanged(entry: EnsembleEntry, moved: boolean): void {
    this.#deps.emit('localEnsemble.changed', this.#describe(entry));
    if (!moved) return;
    entry.hasMoved = true;
    if (!entry.run.isActive) void entry.clients.stop();
    this.#poll.notifyChange();
    this.moved.emit(entry.stored.profileId);
  }

  async #start(entry: EnsembleEntry, writeInitialData: InitialDataWriter | null): Promise<LocalEnsembleStatus> {
    await entry.run.start(writeInitialData);
    this.#startClients(entry);
    await this.#saveStoppedByUser(entry);
    await this.#syncProfile(entry);
    return this.#describe(entry);
  }

  async #syncMembers(entry: EnsembleEntry): Promise<void> {
    const {
      stored: { profileId },
      run: { connectString },
    } = entry;
    if (connectString !== null) this.#deps.membersChanged(profileId, connectString);
    await this.#syncProfile(entry);
    this.moved.emit(profileId);
  }

  /** Saves the current client ports in the profile. A server moves to a new port if its old port is taken. */
  async #syncProfile(entry: EnsembleEntry): Promise<void> {
    const {
      stored,
      run: { connectString },
    } = entry;
    if (connectString === null) return;
    const profileId = await upsertLocalEnsembleProfile(this.#deps.profiles, stored, connectString);
    if (stored.profileId !== profileId) await this.#store(entry, { profileId });
  }

  async #saveStoppedByUser(entry: EnsembleEntry): Promise<void> {
    const stoppedByUser = isStoppedByUser(entry);
    if (stoppedByUser !== (entry.stored.stoppedByUser ?? false)) await this.#store(entry, { stoppedByUser });
  }

  async #store(entry: EnsembleEntry, change: Partial<StoredLocalEnsemble>): Promise<void> {
    const ensembleId = entry.stored.labId;
    await this.#document.update(({ servers }) => ({
      servers: servers.map((server) => (server.labId === ensembleId ? { ...server, ...change } : server)),
    }));
    entry.stored = { ...entry.stored, ...change };
  }

  #describe(entry: EnsembleEntry): LocalEnsembleStatus {
    return { ...toEnsembleInfo(entry), ...(this.#controller.has(entry.stored.labId) && { usedByLab: true }) };
  }

  #publish(entry: EnsembleEntry): LocalEnsembleStatus {
    this.#onChanged(entry, false);
    return this.#describe(entry);
  }
}

function toEnsembleInfo({
  stored: { labId: ensembleId, name, dir, profileId, engine, zookeeper, stays, clients },
  run,
}: EnsembleEntry): LocalEnsembleStatus {
  return { ensembleId, name, engine, zookeeper, stays, clients, dataDir: dir, profileId, ...run.getStatus() };
}
