/** Registers a service instance as an ephemeral znode, in the JSON format of Curator's service discovery. */

import { isKeeperError, UsageError } from '../../model/errors.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import type { WatchedEvent, ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { joinPath, getParentPath } from '../../model/znode-path.ts';
import {
  toRecipeAclOption,
  ensureRecipePath,
  createEphemeralOp,
  retryOnConnectionLoss,
  type RecipeDeps,
} from './retry.ts';

export interface ServiceInstanceOptions {
  /**
   * An id that is unique within the service. A restarted instance with the same id replaces its old registration. The
   * default is `address:port`.
   */
  readonly id?: string | undefined;
  readonly address: string;
  readonly port: number;
  /** Additional data for clients that discover the service. It must be serializable as JSON. */
  readonly payload?: unknown;
}

export interface ServiceRegistration {
  readonly path: string;
  /** Deregisters the instance. */
  close(): Promise<void>;
}

/**
 * Maps each client and znode path to the function that stops the current registration. If the client registers the same
 * path again, the new registration calls that function first.
 */
const ACTIVE_REGISTRATIONS = new WeakMap<ZooKeeper, Map<string, () => Promise<void>>>();

/**
 * Registers a service instance under `<base>/<service>`. While the session lives, the instance's znode is recreated
 * whenever it is deleted.
 *
 * An existing registration with the same id is replaced atomically. If it belonged to another session, that session
 * registers again after the new registration ends.
 *
 * @param atMs The registration time, as Unix time in milliseconds.
 * @throws UsageError BadArguments if the service name or the instance is invalid.
 */
export async function registerService(
  deps: RecipeDeps,
  base: string,
  service: string,
  instance: ServiceInstanceOptions,
  atMs: number,
  { signal }: { readonly signal?: CancelSignal | undefined } = {},
): Promise<ServiceRegistration> {
  const { client } = deps;
  const { path, data } = buildInstanceNode(base, service, instance, atMs);
  const latest = ACTIVE_REGISTRATIONS.get(client) ?? new Map<string, () => Promise<void>>();
  ACTIVE_REGISTRATIONS.set(client, latest);
  let stopped = false;

  const ensureRegistered = async (): Promise<void> => {
    while (
      !stopped &&
      (await retryOnConnectionLoss(deps, undefined, () => client.exists(path, { watch }))).stat === null
    )
      await tryCreate(deps, path, data);
  };
  const watch = (event: WatchedEvent): void => {
    if (!stopped && event.path !== null) pending = pending.then(ensureRegistered).catch(() => undefined);
  };
  /**
   * Stops recreating the znode, and waits for pending writes. Otherwise a retried create could run after the final
   * delete.
   */
  const stop = (): Promise<void> => {
    stopped = true;
    return pending;
  };
  const close = async (): Promise<void> => {
    await stop();
    if (latest.get(path) !== stop) return;
    await deleteIfOwned(deps, path, () => latest.get(path) === stop);
    if (latest.get(path) === stop) latest.delete(path);
  };

  const initialRegistration = Promise.resolve(latest.get(path)?.())
    .then(() => takeOver(deps, path, data, signal))
    .then(ensureRegistered);
  let pending = initialRegistration.catch(() => undefined);
  latest.set(path, stop);
  try {
    await initialRegistration;
  } catch (error) {
    void close().catch(() => undefined);
    throw error;
  }
  return { path, close };
}

/**
 * Returns the path and the data of an instance's znode.
 *
 * @throws UsageError BadArguments if the service name or the instance is invalid.
 */
function buildInstanceNode(
  base: string,
  service: string,
  instance: ServiceInstanceOptions,
  atMs: number,
): { readonly path: string; readonly data: Uint8Array } {
  const { address, port, id = `${address}:${port}`, payload = null } = instance;
  if (
    typeof address !== 'string' ||
    !Number.isInteger(port) ||
    [service, id].some((name) => typeof name !== 'string' || name === '' || name.includes('/'))
  ) {
    throw new UsageError(
      'BadArguments',
      "invalid service or instance. The service name and the optional id must be non-empty and must not contain a slash. The instance must look like { address: '10.0.0.1', port: 8080 }",
    );
  }
  const path = joinPath(joinPath(base, service), id);
  const data = encodeUtf8(
    JSON.stringify({
      name: service,
      id,
      address,
      port,
      sslPort: null,
      payload,
      registrationTimeUTC: atMs,
      serviceType: 'DYNAMIC',
      uriSpec: null,
    }),
  );
  return { path, data };
}

/** Creates the ephemeral znode and its missing parents. Returns false if the znode already exists. */
async function tryCreate(deps: RecipeDeps, path: string, data: Uint8Array, signal?: CancelSignal): Promise<boolean> {
  for (;;) {
    try {
      await retryOnConnectionLoss(deps, signal, () =>
        deps.client.create(path, data, { mode: CreateMode.EPHEMERAL, signal, ...toRecipeAclOption(deps) }),
      );
      return true;
    } catch (error) {
      if (isKeeperError(error, 'NodeExists')) return false;
      if (!isKeeperError(error, 'NoNode')) throw error;
      await ensureRecipePath(deps, getParentPath(path) ?? '/', signal);
    }
  }
}

/**
 * Creates the instance's znode, and replaces any existing znode at that path. Use this only for the first registration.
 * If re-registering did the same, two instances with the same id would replace each other forever.
 */
async function takeOver(deps: RecipeDeps, path: string, data: Uint8Array, signal?: CancelSignal): Promise<void> {
  const { client } = deps;
  while (!(await tryCreate(deps, path, data, signal))) {
    try {
      await retryOnConnectionLoss(deps, signal, () =>
        client.multi([Op.delete(path, -1), createEphemeralOp(deps, path, data)], { signal }),
      );
      return;
    } catch (error) {
      if (!isKeeperError(error, 'NoNode')) throw error;
    }
  }
}

/**
 * Deletes a registration's znode if this session owns it. The znode is kept if a newer registration of this session
 * uses the same path.
 */
async function deleteIfOwned(deps: RecipeDeps, path: string, isLatest: () => boolean): Promise<void> {
  const { client } = deps;
  try {
    await retryOnConnectionLoss(deps, undefined, async () => {
      const { stat } = await client.exists(path);
      if (stat?.ephemeralOwner === client.sessionId && isLatest()) await client.delete(path, -1);
    });
  } catch (error) {
    if (!isKeeperError(error, 'NoNode')) throw error;
  }
}
