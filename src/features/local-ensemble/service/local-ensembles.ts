/**
 * Creates, starts, stops and removes local ensembles, each with its own saved connection. Servers start only on
 * request, and a server that exits unexpectedly is marked `failed`.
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

/** The actions on a single server, named after the methods of LocalEnsembleRunner. */
export type ServerAction =
  'startServer' | 'stopServer' | 'killServer' | 'restartServer' | 'pauseServer' | 'resumeServer';

export interface LocalEnsembles {
  list(): Promise<Lab[]>;
  /** @param seed Writes initial data into the ensemble's directory before its first start. */
  create(options: LabOptions, seed?: (dir: string) => Promise<void>): Promise<Lab>;
  findApache(zookeeper: string | null): Promise<ApacheFound>;
  setStays(labId: string, stays: boolean): Promise<Lab>;
  setEngine(labId: string, engine: EngineName, zookeeper: string | null): Promise<Lab>;
  files(labId: string, serverId: number): Promise<LabFiles>;
  start(labId: string): Promise<Lab>;
  stop(labId: string): Promise<Lab>;
  serverDo(action: ServerAction, labId: string, serverId: number): Promise<Lab>;
  remove(labId: string, typedName: string): Promise<void>;
  watch(on: boolean, caller: Caller): void;
  /** Stops all servers except those set to keep running. Called when the app exits. */
  stopAll(): Promise<void>;
  /** Emits an ensemble's profile id when one of its servers starts, exits or changes its role. */
  readonly moved: Event<string>;
  setController(controller: EnsembleController): void;
  getRuntime(labId: string): Promise<EnsembleRuntime>;
  /** Updates the profile and its open connections after a controller has added or removed servers. */
  syncMembers(labId: string): Promise<void>;
  /** Returns whether the ensemble has an open lab session. */
  readonly isOnStage: (labId: string) => boolean;
  /** Returns whether none of the ensemble's servers is running and none has failed. */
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
  /** Called when the Lab may have changed an ensemble's members, before its profile is updated. */
  readonly membersChanged: (profileId: string, connectString: string) => void;
}

export function createLab(parts: LabParts): LocalEnsembles {
  return new Labs(parts);
}

/** A stored ensemble, with its running servers and sample clients. */
interface Held {
  stored: StoredEnsemble;
  readonly run: EnsembleRun;
  readonly clients: SampleLife;
}

class Labs implements LocalEnsembles {
  readonly #parts: LabParts;
  readonly #document: EnsembleDocument;
  readonly #held = new Map<string, Promise<Held>>();
  /** The entries that have finished loading. */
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
    // Servers that should keep running are restarted without the Lab's proxy, which exits with the app.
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

  /** Stops the clients first. Otherwise their ephemeral znodes would linger after the next start. */
  async #stop({ run, clients }: Held): Promise<void> {
    await clients.stop();
    await run.stop();
  }

  async #leave({ run, clients }: Held): Promise<void> {
    await clients.stop();
    await run.leave();
  }

  /** Starts the sample clients if the ensemble is running and was created with the sample tree. */
  #enliven({ stored, run: { state, connectString }, clients }: Held): void {
    // In the Lab's timeline, their requests would hide the user's own actions.
    if (this.#controller.has(stored.labId)) return;
    if (stored.clients && state === 'running' && connectString !== null) clients.start(connectString);
  }

  async #find(labId: string): Promise<Held> {
    const found = (await this.#document.get()).servers.find((server) => server.labId === labId);
    if (found === undefined) throw new UsageError('UnknownLab', `there is no local ensemble ${labId}`);
    return this.#hold(found);
  }

  /** Returns the entry of an ensemble, and reads its files on first use. */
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
      // Poll the roles of any servers that were already running.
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

  /** Updates the saved connection, because a server moves to another port if its own is in use. */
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

  /** Returns the ZooKeeper folder to store. @throws UsageError (NoZooKeeper, NoJava) with the searched paths. */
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
    // Close the client on cancel, or it would wait for the stopping servers until its session times out.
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
