/**
 * Local servers and ensembles: made, started, watched, stopped and removed here, each with a profile to open it by.
 * In: names and ids. Out: Lab values, by answer and by event. Must hold: nothing runs that nobody asked for; a server
 * that ends by itself turns to `failed`.
 */

import { Emitter, type Event } from '../../../core/base/emitter.ts';
import { onCancel, type CancelSignal } from '../../../core/base/signal.ts';
import type { ApacheFound, EngineName, Lab, LabFiles, LabOptions } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { Notices } from '../../../app/service/shell/notices.ts';
import type { Caller, Tell } from '../../../app/service/context.ts';
import type { AskServer, Ports } from '../../../app/service/ports.ts';
import type { ProfilesService } from '../../../app/service/profiles/profiles-service.ts';
import { ServiceKey } from '../../../app/service/service-registry.ts';
import { newId } from '../../../app/service/util/ids.ts';
import { localClient, type ClientParts } from './first-write.ts';
import { SampleLife } from './sample-life.ts';
import { keepProfile } from './local-profile.ts';
import { EnsembleRun, type Fill } from './ensemble-run.ts';
import { NO_CONTROLLER, type EnsembleController, type EnsembleRuntime } from './ensemble-controller.ts';
import type { LocalEnsemblePorts } from './ports.ts';
import { createRolePoll, type RolePoll } from './role-poll.ts';
import { plantSampleTree } from './sample-tree.ts';
import {
  checkEnsembleLimit,
  findFreeName,
  openEnsembleDocument,
  saveNewEnsemble,
  toStartOptions,
  type EnsembleDocument,
  type StoredEnsemble,
} from './stored-ensembles.ts';

export { LABS_MAX } from './stored-ensembles.ts';

/** As the methods of EnsembleRun are called. */
export type ServerAction =
  'startServer' | 'stopServer' | 'killServer' | 'restartServer' | 'pauseServer' | 'resumeServer';

export interface LocalEnsembles {
  list(): Promise<Lab[]>;
  /** @param seed writes data into its directory before it first starts */
  create(options: LabOptions, seed?: (dir: string) => Promise<void>): Promise<Lab>;
  findApache(zookeeper: string | null): Promise<ApacheFound>;
  setStays(labId: string, stays: boolean): Promise<Lab>;
  setEngine(labId: string, engine: EngineName, zookeeper: string | null): Promise<Lab>;
  files(labId: string, serverId: number): Promise<LabFiles>;
  start(labId: string): Promise<Lab>;
  stop(labId: string): Promise<Lab>;
  /** Does one thing to one server. */
  serverDo(action: ServerAction, labId: string, serverId: number): Promise<Lab>;
  remove(labId: string, typedName: string): Promise<void>;
  watch(on: boolean, caller: Caller): void;
  /** Stops every server that does not stay, for the end of the app. */
  stopAll(): Promise<void>;
  /** The profile of an ensemble one of whose servers started, ended or has another role. */
  readonly moved: Event<string>;
  setController(controller: EnsembleController): void;
  getRuntime(labId: string): Promise<EnsembleRuntime>;
  /** Updates the profile and its open connections after a controller has added or removed servers. */
  syncMembers(labId: string): Promise<void>;
  /** Whether the lab is open on it. */
  readonly isOnStage: (labId: string) => boolean;
  /** Whether none of its servers runs, and none failed. */
  readonly isStopped: (labId: string) => boolean;
}

export const LOCAL_ENSEMBLES = new ServiceKey<LocalEnsembles>('local ensembles');

export interface LabParts extends ClientParts {
  readonly ports: Ports & LocalEnsemblePorts;
  readonly askServer: AskServer;
  readonly profiles: ProfilesService;
  readonly notices: Notices;
  readonly tell: Tell;
  /** Called before the profile of an ensemble is removed. */
  readonly closeConnections: (profileId: string) => Promise<void>;
  /** Called when the lab may have changed the members of an ensemble, before its profile is saved with them. */
  readonly membersChanged: (profileId: string, connectString: string) => void;
}

/** The local servers of this app. */
export function createLab(parts: LabParts): LocalEnsembles {
  return new Labs(parts);
}

/** An ensemble of the document, and its servers. */
interface Held {
  stored: StoredEnsemble;
  readonly run: EnsembleRun;
  readonly clients: SampleLife;
}

class Labs implements LocalEnsembles {
  readonly #parts: LabParts;
  readonly #document: EnsembleDocument;
  readonly #held = new Map<string, Promise<Held>>();
  /** Those that have been read. */
  readonly #known = new Set<Held>();
  readonly #poll: RolePoll;
  readonly moved = new Emitter<string>();
  #controller = NO_CONTROLLER;
  readonly isOnStage = (labId: string): boolean => this.#controller.has(labId);
  readonly isStopped = (labId: string): boolean =>
    [...this.#known].some(({ stored, run }) => stored.labId === labId && run.state === 'stopped');

  constructor(parts: LabParts) {
    this.#parts = parts;
    this.#document = openEnsembleDocument(parts.ports, parts.notices);
    this.#poll = createRolePoll(parts.ports.clock, () => [...this.#known].map(({ run }) => run));
  }

  async list(): Promise<Lab[]> {
    return Promise.all(
      (await this.#document.get()).servers.map(async (stored) => this.#shown(await this.#hold(stored))),
    );
  }

  async create(options: LabOptions, seed?: (dir: string) => Promise<void>): Promise<Lab> {
    const { ports } = this.#parts;
    const { name, servers: voters, observers, clientPort, engine, stays, sampleTree } = options;
    if (voters === 1 && observers > 0)
      throw new UsageError('BadOptions', 'observers need at least two servers to observe');
    const { servers } = await this.#document.get();
    checkEnsembleLimit(servers);
    const zookeeper = await this.#checkedEngine(engine, options.zookeeper);
    const labId = newId(ports.random);
    const { dir } = await ports.localServers.create(labId, { servers: voters, observers, clientPort });
    await seed?.(dir).catch(async (error: unknown) => {
      await ports.localServers.remove(dir);
      throw error;
    });
    const stored = await saveNewEnsemble(this.#parts, this.#document, {
      labId,
      name: name ?? findFreeName(servers, voters),
      dir,
      profileId: '',
      engine,
      zookeeper,
      stays,
      ownPorts: clientPort !== null,
      clients: sampleTree,
    });
    const held = await this.#hold(stored);
    return this.#start(held, sampleTree ? (signal) => this.#fillIn(held.run, signal) : null);
  }

  findApache(zookeeper: string | null): Promise<ApacheFound> {
    return this.#parts.ports.localServers.findApache(zookeeper);
  }

  async setStays(labId: string, stays: boolean): Promise<Lab> {
    const held = await this.#find(labId);
    await this.#store(held, { stays });
    held.run.setStays(stays && !this.#controller.has(labId));
    return this.#told(held);
  }

  async setEngine(labId: string, engine: EngineName, zookeeper: string | null): Promise<Lab> {
    const held = await this.#find(labId);
    const chosen = await this.#checkedEngine(engine, zookeeper);
    if (held.run.isActive) throw new UsageError('LabRuns', 'its servers run: stop them first');
    await this.#store(held, { engine, zookeeper: chosen });
    return this.#told(held);
  }

  async files(labId: string, serverId: number): Promise<LabFiles> {
    return this.#parts.ports.localServers.files((await this.#find(labId)).stored.dir, serverId);
  }

  async start(labId: string): Promise<Lab> {
    return this.#start(await this.#find(labId), null);
  }

  async stop(labId: string): Promise<Lab> {
    const held = await this.#find(labId);
    await this.#stop(held);
    return this.#shown(held);
  }

  async serverDo(action: ServerAction, labId: string, serverId: number): Promise<Lab> {
    const held = await this.#find(labId);
    await held.run[action](serverId);
    await this.#followPorts(held);
    this.#enliven(held);
    return this.#shown(held);
  }

  async remove(labId: string, typedName: string): Promise<void> {
    const { ports, profiles, tell, closeConnections } = this.#parts;
    const held = await this.#find(labId);
    const {
      stored: { name, profileId, dir },
      run,
      clients,
    } = held;
    if (typedName !== name) throw new UsageError('NameMismatch', `the name is “${name}”, and another was typed`);
    await closeConnections(profileId);
    await clients.stop();
    await this.#controller.close(labId);
    await run.close();
    try {
      await ports.localServers.remove(dir);
    } catch (error) {
      run.reopen();
      throw error;
    }
    await this.#document.update(({ servers }) => ({ servers: servers.filter((each) => each.labId !== labId) }));
    this.#held.delete(labId);
    this.#known.delete(held);
    tell('localEnsemble.removed', { labId });
    await profiles.remove(profileId);
  }

  watch(on: boolean, caller: Caller): void {
    this.#poll.watch(on, caller);
  }

  setController(controller: EnsembleController): void {
    this.#controller = controller;
  }

  async getRuntime(labId: string): Promise<EnsembleRuntime> {
    const held = await this.#find(labId);
    return { run: held.run, dir: held.stored.dir, engine: () => held.stored.engine };
  }

  async syncMembers(labId: string): Promise<void> {
    await this.#followMembers(await this.#find(labId));
  }

  async stopAll(): Promise<void> {
    this.#poll.stop();
    // Servers that are to stay cannot stay behind the lab's proxy.
    await Promise.allSettled(
      [...this.#known].map(async ({ stored, run }) => {
        const ran = run.isActive;
        if ((await this.#controller.close(stored.labId)) && ran && stored.stays) await run.start();
      }),
    );
    const active = [...this.#known].filter(({ run }) => run.isActive);
    const { app, localServers } = this.#parts.ports;
    await Promise.all(
      active.map((held) => (held.stored.stays && app.serversMayStay ? this.#leave(held) : this.#stop(held))),
    );
    await localServers.close();
  }

  /** The clients first, so that what they hold ends with them and not with their sessions, at the next start. */
  async #stop({ run, clients }: Held): Promise<void> {
    await clients.stop();
    await run.stop();
  }

  async #leave({ run, clients }: Held): Promise<void> {
    await clients.stop();
    await run.leave();
  }

  /** Servers that serve have their clients, if they were made so. */
  #enliven({ stored, run: { state, connectString }, clients }: Held): void {
    // In the lanes they would drown what a person does.
    if (this.#controller.has(stored.labId)) return;
    if (stored.clients && state === 'running' && connectString !== null) clients.start(connectString);
  }

  async #find(labId: string): Promise<Held> {
    const found = (await this.#document.get()).servers.find((server) => server.labId === labId);
    if (found === undefined) throw new UsageError('UnknownLab', `there is no local ensemble ${labId}`);
    return this.#hold(found);
  }

  /** Reads its files when it is asked for first. */
  #hold(stored: StoredEnsemble): Promise<Held> {
    const present = this.#held.get(stored.labId);
    if (present !== undefined) return present;
    const { ports, openClient, askServer } = this.#parts;
    const run = new EnsembleRun({
      ports,
      openClient,
      askServer,
      dir: stored.dir,
      changed: (moved) => this.#changed(held, moved),
      how: () => ({ ...toStartOptions(held.stored), ...this.#controller.how(stored.labId) }),
    });
    const held: Held = { stored, run, clients: new SampleLife(ports.startSampleClients) };
    const loaded = run.load().then(() => {
      this.#known.add(held);
      this.#enliven(held);
      // Those that were found running have a role to tell.
      this.#poll.moved();
      return held;
    });
    this.#held.set(stored.labId, loaded);
    return loaded;
  }

  #changed(held: Held, moved: boolean): void {
    this.#parts.tell('localEnsemble.changed', this.#shown(held));
    if (!moved) return;
    if (!held.run.isActive) void held.clients.stop();
    this.#poll.moved();
    this.moved.emit(held.stored.profileId);
  }

  async #start(held: Held, fill: Fill | null): Promise<Lab> {
    await held.run.start(fill);
    this.#enliven(held);
    await this.#followPorts(held);
    return this.#shown(held);
  }

  async #followMembers(held: Held): Promise<void> {
    const {
      stored: { profileId },
      run: { connectString },
    } = held;
    if (connectString !== null) this.#parts.membersChanged(profileId, connectString);
    await this.#followPorts(held);
    this.moved.emit(profileId);
  }

  /** A port that somebody else had is another one now. */
  async #followPorts(held: Held): Promise<void> {
    const {
      stored,
      run: { connectString },
    } = held;
    if (connectString === null) return;
    const profileId = await keepProfile(this.#parts.profiles, stored, connectString);
    if (stored.profileId !== profileId) await this.#store(held, { profileId });
  }

  async #store(held: Held, change: Partial<StoredEnsemble>): Promise<void> {
    const { labId } = held.stored;
    await this.#document.update(({ servers }) => ({
      servers: servers.map((server) => (server.labId === labId ? { ...server, ...change } : server)),
    }));
    held.stored = { ...held.stored, ...change };
  }

  #shown(held: Held): Lab {
    return { ...shown(held), ...(this.#controller.has(held.stored.labId) && { onStage: true }) };
  }

  #told(held: Held): Lab {
    this.#changed(held, false);
    return this.#shown(held);
  }

  /** @returns the folder to keep @throws UsageError NoZooKeeper or NoJava, saying where it was looked for */
  async #checkedEngine(engine: EngineName, folder: string | null): Promise<string | null> {
    if (engine === 'embedded') return null;
    const { java, javaLooked, zookeeper, zookeeperLooked } = await this.findApache(folder);
    if (zookeeper === null)
      throw new UsageError('NoZooKeeper', `Apache ZooKeeper was not found: ${zookeeperLooked.join('; ')}`);
    if (java === null) throw new UsageError('NoJava', `Java was not found: ${javaLooked.join('; ')}`);
    return folder;
  }

  async #fillIn(run: EnsembleRun, signal: CancelSignal): Promise<void> {
    const { ports } = this.#parts;
    const text = await ports.readResource('sample-tree.json');
    const client = localClient(this.#parts, await run.look());
    // Servers that are being stopped would be waited for as long as a session lasts.
    const forget = onCancel(signal, () => void client.close());
    try {
      await plantSampleTree(client, text, ports.hash);
    } finally {
      forget();
      await client.close();
    }
  }
}

function shown({ stored: { labId, name, dir, profileId, engine, zookeeper, stays, clients }, run }: Held): Lab {
  return { labId, name, engine, zookeeper, stays, clients, dataDir: dir, profileId, ...run.shown() };
}
