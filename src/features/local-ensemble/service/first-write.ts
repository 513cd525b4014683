/** Verifies that local servers work by having them commit a transaction that does not change the tree. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { KeeperError, ZooError } from '#core/model/errors.ts';
import { toClientOptions, type ZooKeeperClientPlatformDeps } from '#app/connections/service/sessions.ts';
import { cancellableSleep, throwIfCancelled, withTimeout } from '#core/tasks/cancel.ts';
import { OpCode } from '#core/wire/op-code.ts';

const POLL_MS = 40;
const ATTEMPT_TIMEOUT_MS = 5_000;
/** How long to wait after the first write for the remaining servers to sync with the leader. */
const CATCH_UP_TIMEOUT_MS = 3_000;

export interface LocalClientDeps {
  readonly ports: ZooKeeperClientPlatformDeps;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
}

export interface WaitForFirstWriteOptions {
  readonly withinMs: number;
  readonly signal: CancelSignal;
  /**
   * The number of servers that should be serving before the call returns, so that a client can connect to any of them.
   * After the first write, the call waits briefly for that. Defaults to 0.
   */
  readonly servers?: number;
}

export interface FirstWriteResult {
  /** False if no write succeeded before the timeout. */
  readonly written: boolean;
  /** The number of servers that were serving at the last poll. */
  readonly serving: number;
}

/** Formats client ports as a connect string such as `127.0.0.1:20001,127.0.0.1:20002`. */
export const formatLocalConnectString = (clientPorts: readonly number[]): string =>
  clientPorts.map((port) => `127.0.0.1:${port}`).join(',');

/** Opens a session on the local servers with these client ports. */
export function openLocalClient({ ports, openClient }: LocalClientDeps, clientPorts: readonly number[]): ZooKeeper {
  return openClient(
    toClientOptions(ports, { ...PROFILE_DEFAULTS, connectString: formatLocalConnectString(clientPorts) }, []),
  );
}

/**
 * Waits until the servers commit a transaction.
 *
 * @param serving Returns the client ports of the servers that are serving now.
 * @throws CancelledError if `signal` aborts.
 */
export async function waitForFirstWrite(
  deps: LocalClientDeps,
  serving: () => Promise<readonly number[]>,
  { withinMs, signal, servers = 0 }: WaitForFirstWriteOptions,
): Promise<FirstWriteResult> {
  const { clock } = deps.ports;
  let deadlineMs = clock.monotonicMs() + withinMs;
  for (let written = false; ;) {
    throwIfCancelled(signal);
    const clientPorts = await serving();
    if (!written && clientPorts.length > 0 && (await tryCommit(deps, clientPorts, signal))) {
      written = true;
      deadlineMs = clock.monotonicMs() + CATCH_UP_TIMEOUT_MS;
    }
    const enough = written && clientPorts.length >= servers;
    if (enough || clock.monotonicMs() >= deadlineMs) return { written, serving: clientPorts.length };
    await cancellableSleep(clock, POLL_MS, signal);
  }
}

/**
 * Sends a multi with a single check. Like any write it passes through the leader, the transaction logs and a quorum,
 * but it changes nothing.
 */
async function tryCommit(
  deps: LocalClientDeps,
  clientPorts: readonly number[],
  signal: CancelSignal,
): Promise<boolean> {
  const client = openLocalClient(deps, clientPorts);
  try {
    return await withTimeout(
      deps.ports.clock,
      ATTEMPT_TIMEOUT_MS,
      signal,
      async (timeoutSignal) => {
        await client.ready({ signal: timeoutSignal });
        await client.multi([{ type: OpCode.check, request: { path: '/', version: -1 } }], { signal: timeoutSignal });
        return true;
      },
      false,
    );
  } catch (error) {
    throwIfCancelled(signal);
    // The server may reject the multi, for example because the root's ACL denies the check. A rejected multi is still
    // committed as a transaction, so it also proves that writes work.
    if (error instanceof KeeperError) return true;
    // The next attempt may succeed, possibly on another server.
    if (error instanceof ZooError) return false;
    throw error;
  } finally {
    await client.close();
  }
}
