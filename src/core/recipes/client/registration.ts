/** Registers a service instance as an ephemeral znode, in the JSON format of Curator's service discovery. */

import { isAnswer, UsageError } from '../../model/errors.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { encodeUtf8 } from '../../base/text.ts';
import type { WatchedEvent, ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { joinPath, parentPath } from '../../model/zpath.ts';
import { aclOf, makeFolder, makesEphemeral, reading, type Parts } from './steady.ts';

export interface Instance {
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

export interface Registration {
  readonly path: string;
  /** Deregisters the instance. */
  close(): Promise<void>;
}

/**
 * For each session and path, the function that stops the current registration. A later registration calls it to take
 * over.
 */
const LATEST = new WeakMap<ZooKeeper, Map<string, () => Promise<void>>>();

/**
 * Registers an instance under `<base>/<service>`, and recreates its znode whenever it is deleted, for as long as the
 * session lives. An existing registration with the same id is replaced atomically. If that registration belongs to
 * another session, it comes back when this one ends.
 *
 * @param atMs The registration time, as Unix time in milliseconds.
 * @throws UsageError BadArguments if the service name or the instance is invalid.
 */
export async function register(
  parts: Parts,
  base: string,
  service: string,
  instance: Instance,
  atMs: number,
  { signal }: { readonly signal?: CancelSignal | undefined } = {},
): Promise<Registration> {
  const { client } = parts;
  const { address, port, id = `${address}:${port}`, payload = null } = instance;
  if (
    typeof address !== 'string' ||
    !Number.isInteger(port) ||
    [service, id].some((name) => typeof name !== 'string' || name === '' || name.includes('/'))
  ) {
    throw new UsageError(
      'BadArguments',
      "a service has a name without a slash, and an instance is as { address: '10.0.0.1', port: 8080 }, with an id without a slash if you like",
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
  const latest = LATEST.get(client) ?? new Map<string, () => Promise<void>>();
  LATEST.set(client, latest);
  let silent = false;

  const guard = async (): Promise<void> => {
    while (!silent && (await reading(parts, undefined, () => client.exists(path, { watch }))).stat === null)
      await make(parts, path, data);
  };
  const watch = (event: WatchedEvent): void => {
    if (!silent && event.path !== null) busy = busy.then(guard).catch(() => undefined);
  };
  /**
   * Resolves when no more writes are pending. A create that is retried after a connection loss must not run after the
   * delete.
   */
  const silence = (): Promise<void> => {
    silent = true;
    return busy;
  };
  const close = async (): Promise<void> => {
    await silence();
    if (latest.get(path) !== silence) return;
    await withdraw(parts, path, () => latest.get(path) === silence);
    if (latest.get(path) === silence) latest.delete(path);
  };

  const first = Promise.resolve(latest.get(path)?.())
    .then(() => takeOver(parts, path, data, signal))
    .then(guard);
  let busy = first.catch(() => undefined);
  latest.set(path, silence);
  try {
    await first;
  } catch (error) {
    void close().catch(() => undefined);
    throw error;
  }
  return { path, close };
}

/** @returns False if the znode already exists. */
async function make(parts: Parts, path: string, data: Uint8Array, signal?: CancelSignal): Promise<boolean> {
  for (;;) {
    try {
      await reading(parts, signal, () =>
        parts.client.create(path, data, { mode: CreateMode.EPHEMERAL, signal, ...aclOf(parts) }),
      );
      return true;
    } catch (error) {
      if (isAnswer(error, 'NodeExists')) return false;
      if (!isAnswer(error, 'NoNode')) throw error;
      await makeFolder(parts, parentPath(path) ?? '/', signal);
    }
  }
}

/**
 * Replaces an existing znode. This happens only on the first registration, because two instances would otherwise keep
 * replacing each other forever.
 */
async function takeOver(parts: Parts, path: string, data: Uint8Array, signal?: CancelSignal): Promise<void> {
  const { client } = parts;
  while (!(await make(parts, path, data, signal))) {
    try {
      await reading(parts, signal, () =>
        client.multi([Op.delete(path, -1), makesEphemeral(parts, path, data)], { signal }),
      );
      return;
    } catch (error) {
      if (!isAnswer(error, 'NoNode')) throw error;
    }
  }
}

/** Deletes the znode if this session owns it and has not registered the same path again since. */
async function withdraw(parts: Parts, path: string, isLatest: () => boolean): Promise<void> {
  const { client } = parts;
  try {
    await reading(parts, undefined, async () => {
      const { stat } = await client.exists(path);
      if (stat?.ephemeralOwner === client.sessionId && isLatest()) await client.delete(path, -1);
    });
  } catch (error) {
    if (!isAnswer(error, 'NoNode')) throw error;
  }
}
