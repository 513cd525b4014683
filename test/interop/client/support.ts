/**
 * Provides helpers for client tests: ZooKeeper clients that are closed after each test, watchers that record events,
 * and a polling function.
 */

import { existsSync } from 'node:fs';
import { afterEach, describe } from 'vitest';
import type { ClientOptions, WatchedEvent, Watcher, ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { ZooError } from '#core/model/errors.ts';
import { getWatchEventName } from '#core/model/watch.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createNodeTcpTransport } from '#platform/network/node-transport.ts';
import { getEmbeddedServerScriptPath, type ServerTopology } from '../../support/embedded.ts';
import { describeWithPrerequisites, arePrerequisitesMandatory } from '../../support/requirements.ts';

export const testTransport = createNodeTcpTransport({ random: cryptoRandomGenerator });
export { nodeJsClock, cryptoRandomGenerator };

const openClients = new Set<ZooKeeper>();

afterEach(async () => {
  await Promise.all([...openClients].map((client) => client.close()));
  openClients.clear();
});

/** Creates a client without waiting for its session. The client is closed after the test. */
export function openTestClient(connectString: string, options: Partial<ClientOptions> = {}): ZooKeeper {
  const client = connectZooKeeper({
    connectString,
    sessionTimeoutMs: 8_000,
    transport: testTransport,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    ...options,
  });
  openClients.add(client);
  return client;
}

/** Creates a client and waits until it has a session. The client is closed after the test. */
export async function connectTestClient(
  connectString: string,
  options: Partial<ClientOptions> = {},
): Promise<ZooKeeper> {
  const client = openTestClient(connectString, options);
  await client.ready();
  return client;
}

/** Polls until the condition is truthy. Throws if the timeout passes first. */
export async function waitForCondition(
  description: string,
  condition: () => unknown,
  timeoutMs = 20_000,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    if ((await condition()) as boolean) return;
    if (Date.now() > deadline) throw new Error(`not within ${timeoutMs} ms: ${description}`);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

export interface WatchRecorder {
  readonly watcher: Watcher;
  readonly events: WatchedEvent[];
  /** The events in order, each formatted like `NodeCreated /path`. */
  readonly lines: string[];
}

/** Creates a watcher that records every event it receives. */
export function createWatchRecorder(): WatchRecorder {
  const events: WatchedEvent[] = [];
  const lines: string[] = [];
  const watcher = (event: WatchedEvent): void => {
    events.push(event);
    lines.push(`${getWatchEventName(event.type)} ${event.path ?? '-'}`);
  };
  return { watcher, events, lines };
}

/** Returns the code of the ZooError that the promise rejects with, or `fulfilled` if it resolves. */
export async function getErrorCode(promise: Promise<unknown>): Promise<string> {
  try {
    await promise;
    return 'fulfilled';
  } catch (error) {
    if (error instanceof ZooError) return error.code;
    throw error;
  }
}

export const toUtf8Bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
export const fromUtf8Bytes = (data: Uint8Array | null): string | null =>
  data === null ? null : new TextDecoder().decode(data);

/**
 * Declares a test suite for one server topology. If the embedded server has not been built, its suite is skipped. The
 * suite is not skipped if the test run makes all prerequisites mandatory.
 */
export function defineSuiteForServerTopology(topology: ServerTopology, body: () => void): void {
  if (topology.kind === 'embedded' && !existsSync(getEmbeddedServerScriptPath()) && !arePrerequisitesMandatory()) {
    process.stderr.write(
      `skipped: client on the ${topology.name} server (no ${getEmbeddedServerScriptPath()}: npm run build)\n`,
    );
    describe.skip(topology.name, body);
    return;
  }
  describeWithPrerequisites(topology.prerequisites, topology.name, body);
}
