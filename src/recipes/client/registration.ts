/** A service that says where it is: an ephemeral node with Curator's description of an instance. */

import { isAnswer } from '../../model/errors.ts';
import type { CancelSignal } from '../../base/signal.ts';
import { encodeUtf8 } from '../../base/text.ts';
import type { WatchedEvent } from '../../client/api.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { joinPath } from '../../model/zpath.ts';
import { aclOf, makeFolder, reading, remove, type Parts } from './steady.ts';

export interface Instance {
  /** Its own among those of the service; after a new start it takes the place that it had. */
  readonly id: string;
  readonly address: string;
  readonly port: number;
  /** For whoever looks for a service: JSON. */
  readonly payload?: unknown;
}

export interface Registration {
  readonly path: string;
  /** Takes the instance out. */
  close(): Promise<void>;
}

/**
 * Registers an instance below `<base>/<service>`, and again when its node is deleted, for as long as the session lives.
 *
 * @param atMs wall clock, ms
 */
export async function register(
  parts: Parts, base: string, service: string, instance: Instance, atMs: number, { signal }: { readonly signal?: CancelSignal | undefined } = {},
): Promise<Registration> {
  const { client } = parts;
  const folder = joinPath(base, service);
  const path = joinPath(folder, instance.id);
  const { id, address, port, payload = null } = instance;
  const data = encodeUtf8(JSON.stringify({ name: service, id, address, port, sslPort: null, payload, registrationTimeUTC: atMs, serviceType: 'DYNAMIC', uriSpec: null }));
  let closed = false;

  const make = async (): Promise<void> => {
    while (!closed) {
      try {
        await reading(parts, signal, () => client.create(path, data, { mode: CreateMode.EPHEMERAL, signal, ...aclOf(parts) }));
        return;
      } catch (error) {
        if (isAnswer(error, 'NoNode')) {
          await makeFolder(parts, folder, signal);
          continue;
        }
        if (!isAnswer(error, 'NodeExists')) throw error;
        const { stat } = await reading(parts, signal, () => client.exists(path, { signal }));
        if (stat?.ephemeralOwner === client.sessionId) return;
        // What an earlier start of this instance left, whose session has not ended yet.
        await remove(parts, path, signal);
      }
    }
  };
  const guard = async (): Promise<void> => {
    const watch = (event: WatchedEvent): void => {
      if (closed || event.path === null) return;
      make().then(guard).catch(() => undefined);
    };
    await reading(parts, undefined, () => client.exists(path, { watch }));
  };
  await make();
  await guard();
  return {
    path,
    async close() {
      closed = true;
      await remove(parts, path);
    },
  };
}
