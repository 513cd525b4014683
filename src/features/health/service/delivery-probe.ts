/**
 * Measures how long each server takes to deliver a watch notification. For each server, a dedicated session writes to
 * its own znode and waits for the notification. The znode is ephemeral, so nothing is left behind even if this process
 * crashes.
 */

import { healthErrors } from '../core/messages/errors.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { WORLD_ANYONE_ID, Perms } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { AuthFailedError, CancelledError, isKeeperError, ZooError } from '#core/model/errors.ts';
import { EventType } from '#core/model/watch.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { WriteProbeResult } from '../core/rules/violations.ts';
import { throwIfCancelled, withTimeout } from '#core/tasks/cancel.ts';
import type { HealthMonitorTarget } from './monitor-target.ts';

/** The name prefix of the probe's ephemeral znodes. */
export const PROBE_NODE_PREFIX = 'zooscope-probe-';
const TIMEOUT_MS = 10_000;
const FAILED: WriteProbeResult = { kind: 'failed' };
const ACL = [{ perms: Perms.READ | Perms.WRITE, id: WORLD_ANYONE_ID }];
const EMPTY = new Uint8Array(0);

/**
 * Measures how long servers take to deliver a watch notification. It keeps one session per server open between
 * measurements.
 */
export class WatchDeliveryProbe {
  readonly #target: () => HealthMonitorTarget;
  readonly #sessions = new Map<string, Promise<ZooKeeper>>();

  constructor(target: () => HealthMonitorTarget) {
    this.#target = target;
  }

  /**
   * Probes one server. This takes two requests once the probe's znode exists.
   *
   * @throws CancelledError if `signal` aborts.
   */
  async run(address: ServerAddress, parent: string, signal: CancelSignal): Promise<WriteProbeResult> {
    throwIfCancelled(signal);
    const server = formatServer(address);
    const session = this.#sessions.get(server) ?? this.#target().openSession(address);
    this.#sessions.set(server, session);
    const work = async (timeoutSignal: CancelSignal): Promise<WriteProbeResult> =>
      this.#writeAndWait(await session, parent, timeoutSignal);
    const result = await withTimeout(this.#target().serverQueries.clock, TIMEOUT_MS, signal, work, FAILED).catch(
      (error: unknown): WriteProbeResult => {
        if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
        if (isKeeperError(error, 'NoNode'))
          return { kind: 'refused', reason: healthErrors.probeParentMissing({ path: parent }) };
        const isRefusal = error.category === 'server' || error instanceof AuthFailedError;
        return isRefusal
          ? { kind: 'refused', reason: healthErrors.probeRejected({ path: parent, code: error.code }) }
          : FAILED;
      },
    );
    if (result.kind === 'failed') await this.#closeSession(server);
    return result;
  }

  /** Closes the probe's sessions on all servers that are not listed. Closing a session also deletes its znode. */
  async closeAllExcept(servers: readonly string[]): Promise<void> {
    await Promise.all(
      [...this.#sessions.keys()]
        .filter((server) => !servers.includes(server))
        .map((server) => this.#closeSession(server)),
    );
  }

  async #closeSession(server: string): Promise<void> {
    const session = this.#sessions.get(server);
    this.#sessions.delete(server);
    // Ignore a session that failed to open, because `run` has already reported that failure.
    await session?.then(
      (client) => client.close(),
      () => undefined,
    );
  }

  async #writeAndWait(client: ZooKeeper, parent: string, signal: CancelSignal): Promise<WriteProbeResult> {
    const { clock } = this.#target().serverQueries;
    await client.ready({ signal });
    const path = joinPath(parent, PROBE_NODE_PREFIX + formatHexId(client.sessionId));
    let notify = (): void => undefined;
    const notified = new Promise<void>((resolve) => (notify = resolve));
    const watch = (): Promise<unknown> =>
      client.getData(path, { signal, watch: ({ type }) => type === EventType.NodeDataChanged && notify() });
    await watch().catch(async (error: unknown) => {
      if (!isKeeperError(error, 'NoNode')) throw error;
      await client.create(path, EMPTY, { mode: CreateMode.EPHEMERAL, acl: ACL, signal });
      await watch();
    });
    const startedMs = clock.monotonicMs();
    await Promise.all([client.setData(path, EMPTY, -1, { signal }), notified]);
    return { kind: 'delivered', ms: clock.monotonicMs() - startedMs };
  }
}
