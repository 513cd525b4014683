/** Runs the app's services against a `DistantServer`. */

import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import type { CommandName, CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { createCallDispatcher, type CallDispatcher } from '#app/backend/node/dispatcher.ts';
import type { AppServices } from '#app/backend/service/services.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { createTestServices, type TestBackendPorts } from '../../support/features.ts';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import { createProfileDraft, createServiceHarness } from '../../unit/app/shared/service/service-harness.ts';
import { CallFailed } from '../undo/world.ts';
import { DistantServer } from './server.ts';

const ROUND_TRIP_MS = 100;

export class DistantApp {
  readonly server: DistantServer;
  readonly dispatcher: CallDispatcher;
  readonly services: AppServices;
  connectionId = '';
  readonly #jobs = new Map<string, TransferJob>();
  #calls = 0;

  private constructor(server: DistantServer, version: string | undefined) {
    this.server = server;
    const { clock, transport } = server;
    const fakes: { -readonly [Name in keyof TestBackendPorts]: TestBackendPorts[Name] } = {
      ...createServiceHarness().ports,
    };
    const knownServer = version === undefined ? undefined : ({ product: 'zookeeper', version } as const);
    fakes.openClient = (options) => connectZooKeeper({ ...options, ...(knownServer && { knownServer }) });
    delete fakes.askServer;
    const transfer = createInMemoryTransferStorage();
    this.services = createTestServices({ ...fakes, clock, transfer, transport });
    this.dispatcher = createCallDispatcher(this.services);
    this.dispatcher.onEvent((name, payload) => {
      if (name === 'jobs.changed') this.#jobs.set((payload as TransferJob).jobId, payload as TransferJob);
    });
  }

  /** Starts the server with the given znodes, which must list parents first, and connects the app. It may pose as an older version. */
  static async start(paths: readonly string[], roundTripMs = ROUND_TRIP_MS, version?: string): Promise<DistantApp> {
    const app = new DistantApp(await DistantServer.start({ roundTripMs }), version);
    await app.server.populate(paths);
    const profile = await app.call('profiles.save', createProfileDraft({ connectString: 'zk:2181' }));
    app.connectionId = (await app.call('connections.open', { profileId: profile.id })).connectionId;
    await app.call('node.stat', { connectionId: app.connectionId, path: '/' });
    return app;
  }

  /** @throws CallFailed if the call fails. */
  async call<N extends CommandName>(name: N, params: CommandParams<N>, callId?: string): Promise<CommandResult<N>> {
    const outcome = await this.server.run(this.dispatcher.call(callId ?? `call-${++this.#calls}`, name, params));
    if (!outcome.ok) throw new CallFailed(outcome.failure);
    return outcome.value as CommandResult<N>;
  }

  async awaitJob({ jobId }: TransferJob): Promise<TransferJob> {
    await this.server.runUntil(() => (this.#jobs.get(jobId)?.endedAtMs ?? null) !== null);
    return this.#jobs.get(jobId) as TransferJob;
  }

  sleep(durationMs: number): Promise<void> {
    return this.server.run(this.server.sleep(durationMs));
  }

  /** Returns the result of an action, and its duration in round trips. */
  async measure<T>(action: () => Promise<T>): Promise<T & { readonly roundTrips: number }> {
    const { clock } = this.server;
    const startMs = clock.nowMs;
    const result = await action();
    return { ...result, roundTrips: Math.round((clock.nowMs - startMs) / ROUND_TRIP_MS) };
  }
}
