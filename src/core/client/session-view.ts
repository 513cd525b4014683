/** The part of `ZooKeeper` that is about the session itself: its state, its lifecycle and the way to its queues. */

import type { Event } from '../base/emitter.ts';
import { clientMessages } from '../messages/client.ts';
import type { Feature, ServerCapabilities } from '../model/capabilities.ts';
import { UsageError, type ZooError } from '../model/errors.ts';
import type { ReadPurpose } from '../model/read-cost.ts';
import { addAuth } from './add-auth.ts';
import type {
  BulkScheduler,
  CallOptions,
  ClientState,
  CompletedRequestRecord,
  StateChange,
  WatchedEvent,
  ZooKeeper,
} from './api.ts';
import type { ClientCall } from './call.ts';
import type { ClientEngine } from './engine.ts';
import type { LargeReadLoss } from './large-read-loss.ts';
import type { ReadAccount, ReadPolicy } from './read-policy.ts';
import { estimateRequestSize } from './request-size.ts';
import type { ServerAddress } from './transport.ts';

export const NO_OPTIONS: CallOptions = {};

export type GetSessionViewFn = (payer: ReadPurpose | ReadAccount, isBulk: boolean) => ZooKeeper;

interface SessionViewOptions {
  readonly account: ReadAccount;
  readonly isBulk: boolean;
  readonly getView: GetSessionViewFn;
}

export abstract class SessionView {
  readonly #engine: ClientEngine;
  readonly #options: SessionViewOptions;
  #bulk: ZooKeeper | undefined;
  readonly scheduler: BulkScheduler;
  readonly readPolicy: ReadPolicy;
  readonly chroot: string;
  readonly stateChanges: Event<StateChange>;
  readonly requests: Event<CompletedRequestRecord>;
  readonly watchEvents: Event<WatchedEvent>;

  constructor(engine: ClientEngine, options: SessionViewOptions) {
    this.#engine = engine;
    this.#options = options;
    this.scheduler = engine.scheduler;
    this.readPolicy = engine.scheduler.readPolicy;
    this.chroot = engine.chroot;
    this.stateChanges = engine.deliveries.guardListeners(engine.announcer.changes);
    this.requests = engine.deliveries.guardListeners(engine.exchange.requests);
    this.watchEvents = engine.deliveries.guardListeners(engine.exchange.watchEvents);
  }

  get bulk(): ZooKeeper {
    const { account, getView } = this.#options;
    return (this.#bulk ??= getView(account.purpose === 'interactive' ? 'job' : account, true));
  }

  forPurpose(purpose: ReadPurpose | ReadAccount): ZooKeeper {
    return this.#options.getView(purpose, this.#options.isBulk);
  }

  get largeReadLoss(): LargeReadLoss | null {
    return this.#engine.exchange.largeReadLoss;
  }
  get state(): ClientState {
    return this.#engine.session.state;
  }
  get sessionId(): bigint {
    return this.#engine.session.sessionId;
  }
  get sessionPassword(): Uint8Array {
    return this.#engine.session.password.slice();
  }
  get sessionTimeoutMs(): number {
    return this.#engine.session.timeoutMs;
  }
  get server(): ServerAddress | null {
    return this.#engine.session.server;
  }
  get servers(): readonly ServerAddress[] {
    return this.#engine.session.servers;
  }
  get lastZxid(): bigint {
    return this.#engine.exchange.lastZxid;
  }
  get failure(): ZooError | null {
    return this.#engine.failure;
  }
  get load(): { readonly inFlight: number; readonly queued: number; readonly watches: number } {
    const { pending, watches } = this.#engine.exchange;
    return { inFlight: pending.inFlight, queued: pending.queued, watches: watches.size };
  }

  get isSettingWatch(): boolean {
    return this.#engine.exchange.pending.hasWatch;
  }

  get capabilities(): ServerCapabilities {
    return this.#engine.identifier.capabilities;
  }

  identifyServer(expected?: Feature): Promise<ServerCapabilities> {
    return this.#engine.connected ? this.#engine.identifier.identify(expected) : Promise.resolve(this.capabilities);
  }

  readServerZnodeCount(): Promise<number | null> {
    return this.#engine.identifier.readZnodeCount();
  }

  ready(options: CallOptions = NO_OPTIONS): Promise<void> {
    return this.#engine.whenReady(options);
  }

  updateServerList(servers: readonly ServerAddress[]): void {
    if (servers.length === 0) throw new UsageError('NoServers', 'the server list must not be empty');
    this.#engine.updateServers(servers);
  }

  addAuth(scheme: string, auth: Uint8Array, options: CallOptions = NO_OPTIONS): Promise<void> {
    return addAuth(this.#engine, { scheme, auth }, options);
  }

  close(): Promise<void> {
    return this.#engine.close();
  }

  reconnect(): void {
    if (this.#engine.connected) this.#engine.handleConnectionLoss(clientMessages.droppedByCaller());
  }

  abandon(): void {
    this.#engine.abandon();
  }

  protected get purpose(): ReadPurpose {
    return this.#options.account.purpose;
  }

  protected get engine(): ClientEngine {
    return this.#engine;
  }

  protected submit(call: ClientCall, options: CallOptions): void {
    const { account, isBulk } = this.#options;
    const size = estimateRequestSize(call.kind.code, call.bytesOut, Math.max(1, call.partPaths?.length ?? 1), options);
    const read = { account, path: call.path, size };
    call.isWithdrawn = options.isWithdrawn;
    call.read = read;
    if (isBulk) call.bulk = size;
    this.readPolicy.admit(read, (refusal) => {
      if (refusal === null) this.#engine.submit(call, options.signal);
      else call.reject(refusal);
      if (call.settled) this.readPolicy.release(read);
    });
  }
}
