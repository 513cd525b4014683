/**
 * Starts the app's services on real sockets and the real clock, and calls them through the dispatcher as the UI does.
 */

import * as v from 'valibot';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import type {
  CommandName,
  EventName,
  EventPayload,
  CommandParams,
  CommandResult,
} from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { silentLogger } from '#core/base/logger.ts';
import { CONFIG_NODE_PATH } from '#core/model/znode-path.ts';
import { createCallDispatcher, type CallDispatcher } from '#app/backend/node/dispatcher.ts';
import { createFilterRunner } from '#app/values/node/filter-runner.ts';
import { createNodeJsConsoleEnvironment } from '#features/console/node/console-machine.ts';
import { openExternalLockStore } from '#features/comparisons/node/lock-stores.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createSystemDnsResolver } from '#platform/network/node-resolver.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import type { LocalServerManager } from '#features/local-ensemble/service/ports.ts';
import type { DocumentStore, TransferStorageAdapters } from '#app/shared/service/ports.ts';
import type { AppServices } from '#app/backend/service/services.ts';
import { readFile } from 'node:fs/promises';
import { createInMemoryTransferStorage } from '../../unit/app/shared/service/memory-logs.ts';
import {
  createFakeLocalServers,
  createMemorySecretStore,
  createMemoryDocumentStore,
} from '../../unit/app/shared/service/service-harness.ts';
import { createTestServices, type TestBackendPorts } from '../../support/features.ts';

export interface InteropTestApp {
  readonly services: AppServices;
  readonly dispatcher: CallDispatcher;
  readonly ports: TestBackendPorts;
  call<N extends CommandName>(name: N, params: CommandParams<N>): Promise<CommandResult<N>>;
  callExpectingFailure<N extends CommandName>(name: N, params: CommandParams<N>): Promise<Failure>;
  getEvents<N extends EventName>(name: N): EventPayload<N>[];
  /** Saves and opens a new profile, waits until it is connected, and returns the connection id. */
  open(connectString: string, draft?: Partial<ProfileDraft>): Promise<string>;
  /** Returns the operation name of each request that a connection has sent since `open`, except for the config znode. */
  listOperations(connectionId: string): Promise<string[]>;
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export function createProfileDraft(connectString: string, draft: Partial<ProfileDraft> = {}): ProfileDraft {
  return { ...PROFILE_DEFAULTS, auth: [], id: null, name: 'interop', sessionTimeoutMs: 8_000, connectString, ...draft };
}

/** Polls until the function returns something other than null, undefined or false, and returns that value. */
export async function pollUntilValueAvailable<T>(
  description: string,
  read: () => T | Promise<T>,
  timeoutMs = 20_000,
): Promise<NonNullable<T>> {
  const deadline = Date.now() + timeoutMs;
  // Poll less often as the wait grows longer, because most conditions query the servers and use their CPU time.
  for (let pauseMs = 20; ; pauseMs = Math.min(pauseMs * 1.1, 100)) {
    const value = await read();
    if (value !== null && value !== undefined && value !== false) return value;
    if (Date.now() > deadline) throw new Error(`${description}: not within ${timeoutMs} ms`);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/**
 * Starts the app's services. Any platform dependency that is not passed in is replaced by a default or a fake.
 *
 * @param openStore Opens a document store. Pass an earlier app's function to reuse its data. By default, the stores are
 *   empty.
 */
export function startInteropApp(
  localServers: LocalServerManager = createFakeLocalServers(),
  transfer: TransferStorageAdapters = createInMemoryTransferStorage(),
  openStore?: TestBackendPorts['openStore'],
  openRoute?: TestBackendPorts['openRoute'],
  monitoring?: TestBackendPorts['monitoring'],
  dataDisk?: TestBackendPorts['dataDisk'],
  features: Pick<TestBackendPorts, 'backup' | 'snapshotFolder'> = {},
): InteropTestApp {
  const stores: Record<string, DocumentStore> = {};
  const ports: TestBackendPorts = {
    app: { version: '0.0.0', host: 'web', platform: process.platform, serversMayStay: true },
    openStore: openStore ?? ((name) => (stores[name] ??= createMemoryDocumentStore())),
    secrets: createMemorySecretStore(),
    localServers,
    transport: createNodeTcpTransport({ random: cryptoRandomGenerator }),
    openRoute: openRoute ?? createNodeJsRouteFactory({ random: cryptoRandomGenerator }),
    openLockStore: openExternalLockStore,
    consoleMachine: {
      ...createNodeJsConsoleEnvironment({ dataDirectory: '.', folder: '.' }),
      histories: createInMemoryTransferStorage().history,
    },
    resolver: createSystemDnsResolver(),
    hash: nodeSha1Hasher,
    digests: nodeJsMessageDigests,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger: silentLogger,
    transfer,
    sessionsFolder: createInMemoryTransferStorage().sessions,
    ...features,
    ...(dataDisk && { dataDisk }),
    ...(monitoring && { monitoring }),
    runFilter: createFilterRunner('resources'),
    prepareSeed: () => Promise.reject(new Error('this test has no seeds')),
    readResource: (name) => readFile(new URL(`../../../resources/${name}`, import.meta.url), 'utf8'),
  };
  const services = createTestServices(ports);
  const dispatcher = createCallDispatcher(services);
  const events: { name: string; payload: unknown }[] = [];
  dispatcher.onEvent((name, payload) => events.push({ name, payload }));
  let calls = 0;
  const openingRequests = new Map<string, number>();
  const close = async (): Promise<void> => {
    dispatcher.close();
    await services.close();
  };
  const app: InteropTestApp = {
    services,
    dispatcher,
    ports,
    async call<N extends CommandName>(name: N, params: CommandParams<N>) {
      const outcome = await dispatcher.call(`call-${++calls}`, name, params);
      if (!outcome.ok) throw new Error(`${name} failed: ${outcome.failure.code}: ${outcome.failure.message}`);
      return v.parse(services.commands[name].result as never, outcome.value) as CommandResult<N>;
    },
    async callExpectingFailure(name, params) {
      const outcome = await dispatcher.call(`call-${++calls}`, name, params);
      if (outcome.ok) throw new Error(`${name} should have failed`);
      return outcome.failure;
    },
    getEvents: <N extends EventName>(name: N) =>
      events.filter((event) => event.name === name).map((event) => event.payload as EventPayload<N>),
    async open(connectString, draft = {}) {
      const { id } = await app.call('profiles.save', createProfileDraft(connectString, draft));
      const { connectionId } = await app.call('connections.open', { profileId: id });
      await pollUntilValueAvailable('connected', async () =>
        (await app.call('connections.list', {})).some(
          (each) => each.connectionId === connectionId && each.state.startsWith('connected'),
        ),
      );
      // The fingerprint takes three round trips. Requests are answered in order, so it is complete after three more.
      for (let trip = 0; trip < 3; trip++)
        await dispatcher.call(`call-${++calls}`, 'node.stat', { connectionId, path: '/' });
      openingRequests.set(connectionId, (await app.call('requests.history', { connectionId, afterSeq: 0 })).length);
      return connectionId;
    },
    async listOperations(connectionId) {
      return (
        await app.call('requests.history', { connectionId, afterSeq: openingRequests.get(connectionId) ?? 0 })
      ).flatMap(({ operation, path }) => (path === CONFIG_NODE_PATH ? [] : operation));
    },
    close,
    [Symbol.asyncDispose]: close,
  };
  return app;
}
