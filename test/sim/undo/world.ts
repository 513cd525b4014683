/** Runs the app's services and a second client against the embedded server in simulated time, and logs every change. */

import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { ConsoleLine } from '#features/console/contract.ts';
import type { CommandName, EventPayload, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import type { StandaloneServer } from '#server/standalone-server.ts';
import { createCallDispatcher, type CallDispatcher } from '#app/backend/node/dispatcher.ts';
import { formatAcl } from '#core/model/acl.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { FakeClock, flushPromises } from '../../unit/core/client/fake-clock.ts';
import { createServiceHarness, createProfileDraft } from '../../unit/app/shared/service/service-harness.ts';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import { SimDisk } from '../sim-disk.ts';
import { SimFile } from '../sim-file.ts';
import { InMemoryNetwork, type WritingClient, type InMemoryConnection, type WriteRequest } from './network.ts';
import { createTestServices, type TestBackendPorts } from '../../support/features.ts';

const TIMEOUT_MS = 300_000;

export interface ZnodeState {
  readonly czxid: bigint;
  readonly version: number;
  readonly aversion: number;
  readonly data: string | null;
  /** The ACL entries as comma-separated text. */
  readonly acl: string;
  readonly ephemeral: boolean;
}
export type ZnodeStatesByPath = ReadonlyMap<string, ZnodeState>;

/** What one request did to one znode. */
export interface ZnodeChange {
  readonly author: WritingClient;
  readonly path: string;
  readonly before: ZnodeState | undefined;
  readonly after: ZnodeState | undefined;
}

export type InjectedWriteFault = 'none' | 'loseRequest' | 'loseReply';

/** Thrown when the services reject a call or cannot complete it. */
export class CallFailed extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(`${failure.code}: ${failure.message}`);
    this.failure = failure;
  }
}

/** Everything that a simulation has on disk. Bytes are in base64. */
export interface StoredSimulation {
  readonly server: Record<string, string>;
  readonly exports: Record<string, string>;
  readonly history: Record<string, string[]>;
  readonly jobs: Record<string, string[]>;
}

export class UndoSimulation {
  readonly clock = new FakeClock();
  readonly transfer = createInMemoryTransferStorage();
  readonly changes: ZnodeChange[] = [];
  /** Called for each write request of the app, before the request reaches the server. Returns the fault to inject. */
  beforeWrite: (request: WriteRequest) => InjectedWriteFault | Promise<InjectedWriteFault> = () => 'none';
  tree: ZnodeStatesByPath = new Map();
  connectionId = '';
  /** The second client, logged in as bob. The app is logged in as alice. */
  readonly other: ZooKeeper;
  readonly #network = new InMemoryNetwork();
  readonly #disk = new SimDisk(createSeededRandom(1));
  readonly #random = createSeededRandom(1);
  readonly #dispatcher: CallDispatcher;
  readonly #jobs = new Map<string, TransferJob>();
  #consoleLines: ConsoleLine[] = [];
  #beforeAnswer = (): Promise<unknown> => Promise.resolve();
  #server: StandaloneServer | null = null;
  #calls = 0;

  private constructor() {
    const fakes: { -readonly [Name in keyof TestBackendPorts]: TestBackendPorts[Name] } = {
      ...createServiceHarness().ports,
    };
    delete fakes.openClient;
    delete fakes.askServer;
    const { clock, transfer } = this;
    const services = createTestServices({
      ...fakes,
      clock,
      transfer,
      random: this.#random,
      transport: this.#network.transportFor('app'),
    });
    this.#dispatcher = createCallDispatcher(services);
    this.#dispatcher.onEvent((name, payload) => {
      if (name === 'jobs.changed') this.#jobs.set((payload as TransferJob).jobId, payload as TransferJob);
      if (name === 'console.output') this.#onConsoleOutput(payload as EventPayload<'console.output'>);
    });
    this.other = connectZooKeeper({
      connectString: 'zk:2181',
      clock,
      random: createSeededRandom(2),
      transport: this.#network.transportFor('other'),
      auth: [{ scheme: 'digest', auth: encodeUtf8('bob:secret') }],
      connectTimeoutMs: 1_000,
    });
  }

  static async start(stored?: StoredSimulation): Promise<UndoSimulation> {
    const simulation = new UndoSimulation();
    if (stored !== undefined) simulation.#load(stored);
    simulation.#server = await simulation.run(simulation.#network.startServer(simulation.clock, simulation.#disk));
    const auth = [{ id: null, scheme: 'digest', user: 'alice', secret: 'secret' }];
    const profile = await simulation.call('profiles.save', createProfileDraft({ connectString: 'zk:2181', auth }));
    // The same seed gives the profile its stored ID, but new jobs and operations must not repeat the stored ones.
    if (stored !== undefined) for (let count = 0; count < 10_000; count++) randomIntBelow(simulation.#random, 2);
    simulation.connectionId = (await simulation.call('connections.open', { profileId: profile.id })).connectionId;
    await simulation.run(simulation.other.ready());
    simulation.tree = simulation.#readTree();
    return simulation;
  }

  #load({ server, exports, history, jobs }: StoredSimulation): void {
    const decode = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'));
    for (const [name, text] of Object.entries(server)) this.#disk.files.set(name, SimFile.of(decode(text)));
    for (const [name, text] of Object.entries(exports)) this.transfer.files.contents.set(name, decode(text));
    for (const [name, lines] of Object.entries(history)) this.transfer.history.files.set(name, lines);
    for (const [name, lines] of Object.entries(jobs)) this.transfer.jobs.files.set(name, lines);
  }

  store(): StoredSimulation {
    const encode = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');
    return {
      server: Object.fromEntries([...this.#disk.files].map(([name, { view }]) => [name, encode(view)])),
      exports: Object.fromEntries([...this.transfer.files.contents].map(([name, bytes]) => [name, encode(bytes)])),
      history: Object.fromEntries(this.transfer.history.files),
      jobs: Object.fromEntries(this.transfer.jobs.files),
    };
  }

  /**
   * Calls the services as the UI does.
   *
   * @throws CallFailed if the call fails.
   */
  call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>> {
    return this.run(this.callImmediately(name, params));
  }

  /** Calls the services without advancing the simulation, as `beforeWrite` must. */
  async callImmediately<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>> {
    const outcome = await this.#dispatcher.call(`call-${++this.#calls}`, name, params);
    if (!outcome.ok) throw new CallFailed(outcome.failure);
    return outcome.value as CommandResult<N>;
  }

  /** Runs a command in the UI's console, and answers every prompt with yes. */
  async runConsole(
    text: string,
    beforeAnswer = (): Promise<unknown> => Promise.resolve(),
  ): Promise<{ readonly failed: boolean; readonly output: string }> {
    this.#consoleLines = [];
    this.#beforeAnswer = beforeAnswer;
    await this.call('console.run', { consoleId: 'console', connectionId: this.connectionId, text, language: 'en' });
    const lines = this.#consoleLines;
    const output = lines.map(({ parts }) => parts.map((part) => part.text).join('')).join('\n');
    return { failed: lines.some(({ kind }) => kind === 'error'), output };
  }

  async awaitJob({ jobId }: TransferJob): Promise<TransferJob> {
    await this.#runUntil(() => (this.#jobs.get(jobId)?.endedAtMs ?? null) !== null);
    return this.#jobs.get(jobId) as TransferJob;
  }

  /**
   * Advances the network and the clock until `work` settles.
   *
   * @param author If given, only this client's requests are delivered in the meantime.
   */
  async run<T>(work: Promise<T>, author?: WritingClient): Promise<T> {
    let done = false;
    void Promise.allSettled([work]).then(() => (done = true));
    await this.#runUntil(() => done, author);
    return work;
  }

  async #runUntil(isDone: () => boolean, author?: WritingClient): Promise<void> {
    const deadlineMs = this.clock.nowMs + TIMEOUT_MS;
    for (await this.#drainDisk(); !isDone(); await this.#drainDisk()) {
      if (this.clock.nowMs > deadlineMs) throw new Error(`not finished within ${TIMEOUT_MS} ms`);
      const link = this.#network.findPending(author);
      if (link === undefined) await this.clock.advance(50);
      else await this.#deliver(link);
    }
  }

  async #drainDisk(): Promise<void> {
    for (await flushPromises(); this.#disk.waiting > 0; await flushPromises()) this.#disk.step();
  }

  async #deliver(link: InMemoryConnection): Promise<void> {
    const request = link.peekWrite();
    if (request === null) {
      while (link.frames.length > 0 && link.peekWrite() === null) link.deliverNext();
    } else {
      const fault = link.author === 'app' ? await this.beforeWrite(request) : 'none';
      if (fault === 'loseRequest') return link.close();
      // The connection now loses all replies. Requests that are already in flight still reach the server.
      if (fault === 'loseReply') link.losesReplies = true;
      const { replies } = link;
      link.deliverNext();
      await this.#drainDisk();
      if (link.replies === replies && !link.closed) throw new Error(`no reply to ${request.type} ${request.path}`);
      this.#logChanges(link.author);
    }
    if (link.losesReplies && link.frames.length === 0) link.close();
  }

  #logChanges(author: WritingClient): void {
    const tree = this.#readTree();
    for (const path of new Set([...this.tree.keys(), ...tree.keys()])) {
      const before = this.tree.get(path);
      const after = tree.get(path);
      const isSame = before?.czxid === after?.czxid && before?.version === after?.version;
      if (!isSame || before?.aversion !== after?.aversion) this.changes.push({ author, path, before, after });
    }
    this.tree = tree;
  }

  #readTree(): ZnodeStatesByPath {
    const reader = (this.#server as StandaloneServer).view.tree;
    const tree = new Map<string, ZnodeState>();
    const paths = ['/'];
    for (const path of paths) {
      const node = reader.getNodeForReply(path);
      if (node === undefined) continue;
      const { czxid, version, aversion, ephemeralOwner } = node.stat;
      // Ignore the data of a quota's zookeeper_stats znode, because the server updates it without a request.
      const data = node.data === null || path.endsWith('/zookeeper_stats') ? null : decodeUtf8(node.data);
      const acl = node.acl.map(formatAcl).join(',');
      tree.set(path, { czxid, version, aversion, data, acl, ephemeral: ephemeralOwner !== 0n });
      paths.push(...(reader.children(path) ?? []).toSorted().map((name) => joinPath(path, name)));
    }
    return tree;
  }

  #onConsoleOutput({ consoleId, lines, question }: EventPayload<'console.output'>): void {
    this.#consoleLines.push(...lines);
    if (question === null) return;
    const params = { consoleId, connectionId: this.connectionId, answer: 'y' };
    void this.#beforeAnswer().then(() => this.#dispatcher.call(`call-${++this.#calls}`, 'console.answer', params));
  }
}
