/** Opens dedicated sessions to one ensemble of a command, with the credentials that were given for that ensemble. */

import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { formatServer, parseConnectString } from '../../core/client/connect-string.ts';
import { isThere } from '../../core/client/presence.ts';
import type { AuthInfo } from '../../core/client/api.ts';
import { encodeUtf8 } from '../../core/base/text.ts';
import type { Logger } from '../../core/base/logger.ts';
import { isTunnelled, networkOf } from '../contract/access.ts';
import type { Id } from '../../core/model/acl.ts';
import { UsageError } from '../../core/model/errors.ts';
import { nodeKerberos } from '../../platform/kerberos/node-kerberos.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { nodeHash } from '../../platform/runtime/node-hash.ts';
import { nodeRandom } from '../../platform/runtime/node-random.ts';
import { nodeDigests } from '../../platform/runtime/node-digests.ts';
import { digestId } from '../service/acl/digest.ts';
import { saslLoginOf } from '../service/connections/way.ts';
import type { Way, WaySettings } from '../service/ports.ts';
import type { EndpointSource } from '../../core/transfer/endpoint.ts';
import { appFiles } from '../node/app-files.ts';
import { computeAttemptTimeoutMs } from './access/attempt-timeout.ts';
import { listening } from './access/help.ts';
import { withTimeout } from '../../core/tasks/cancel.ts';
import type { AuthText } from './arguments.ts';

const CHROOT_TIMEOUT_MS = 5_000;
/** The client's limit on outstanding requests. It covers a transfer's pipelined requests plus a few additional ones. */
const IN_FLIGHT_MAX = 512;

export interface EnsembleOptions {
  /** The connect string, from the command line or from the saved connection. */
  readonly connect: string;
  readonly auth: readonly AuthText[];
  readonly sessionTimeoutMs: number;
  /** How long the command waits for a session. Omitted if the command has no limit of its own. */
  readonly waitMs?: number;
  readonly requestBytesMax: number;
  /** The route to the servers, opened with `settings`. The caller must close it. */
  readonly way: Way;
  readonly settings: WaySettings;
  /** Whether the settings come from command-line options, not from a saved connection. */
  readonly typed: boolean;
}

export interface EnsembleSource extends EndpointSource {
  /** Returns one line that says why the ensemble is currently unreachable, or null if no reason is known. */
  trouble(): string | null;
  /**
   * Describes a failure that retrying cannot fix, such as a port that serves HTTP, and how to fix it. Returns null if
   * there is no such failure.
   */
  misfit(): string | null;
  /**
   * Returns the chroot of the connect string if that znode does not exist. Returns null if it exists or there is no
   * chroot.
   */
  missingChroot(): Promise<string | null>;
}

/** Creates the session factory that a job uses for its source or target ensemble. */
export async function ensembleSource(options: EnsembleOptions, logger: Logger): Promise<EnsembleSource> {
  const { connect, auth, sessionTimeoutMs, requestBytesMax, way, settings, typed } = options;
  const { servers } = parseConnectString(connect);
  const first = listening(way.transport, new Set(servers.map(formatServer)).size, typed);
  const { transport } = first;
  let misfit: string | null = null;
  const sasl = saslLoginOf(
    { digests: nodeDigests, random: nodeRandom, kerberos: nodeKerberos(appFiles(import.meta.dirname).root) },
    settings,
  );
  const packets: AuthInfo[] = auth.map(({ scheme, credentials }) => ({ scheme, auth: encodeUtf8(credentials) }));
  const clientOptions = {
    connectString: connect,
    sessionTimeoutMs,
    ...limitAttempts(servers, options.waitMs, sessionTimeoutMs),
    auth: packets,
    sasl,
    transport,
    clock: nodeClock,
    random: nodeRandom,
    logger,
  };
  return {
    name: connect,
    network: networkOf(settings.access),
    requestBytesMax,
    identities: await identitiesOf(auth),
    // A permanent failure is not included here, because `open` throws it.
    trouble: () => (misfit === null ? first.trouble() : null),
    misfit: () => misfit,
    async open() {
      if (misfit !== null) throw new UsageError('Unreachable', misfit);
      const client = connectZooKeeper({ ...clientOptions, requestBytesMax, inFlightMax: IN_FLIGHT_MAX });
      // Retrying only helps with transient errors. After a permanent failure, close the client so that the next `open`
      // throws.
      void first.misfit.then(async (found) => {
        misfit = found;
        if (found !== null) await client.close().catch(() => undefined);
      });
      // Wait for SSH prompts first, because the user may need longer to answer them than the connection timeout allows.
      if (isTunnelled(settings.access)) await first.asked;
      return client;
    },
    close: (client) => client.close(),
    missingChroot: () => findMissingChroot(clientOptions),
  };
}

/** A single server keeps the client's default, because there is no other server to try. */
function limitAttempts(
  servers: readonly unknown[],
  waitMs: number | undefined,
  sessionTimeoutMs: number,
): { connectTimeoutMs?: number } {
  if (waitMs === undefined || servers.length === 1) return {};
  return { connectTimeoutMs: computeAttemptTimeoutMs(servers, waitMs, sessionTimeoutMs) };
}

/** Returns the chroot if that znode does not exist. An error or a timeout counts as present. */
async function findMissingChroot(options: Parameters<typeof connectZooKeeper>[0]): Promise<string | null> {
  const { chroot, servers } = parseConnectString(options.connectString);
  if (chroot === '') return null;
  const client = connectZooKeeper({ ...options, ...limitAttempts(servers, CHROOT_TIMEOUT_MS, CHROOT_TIMEOUT_MS) });
  const probe = withTimeout(
    nodeClock,
    CHROOT_TIMEOUT_MS,
    undefined,
    (signal) => isThere(client, '/', { signal }),
    true,
  );
  const exists = await probe.catch(() => true).finally(() => client.close());
  return exists ? null : chroot;
}

/**
 * Returns the ACL identities that the digest credentials produce. Identities that a server adds (IP address,
 * certificate) are not included.
 */
export async function identitiesOf(auth: readonly AuthText[]): Promise<Id[]> {
  const digests = auth.filter(({ scheme, credentials }) => scheme === 'digest' && credentials.includes(':'));
  return Promise.all(
    digests.map(async ({ scheme, credentials }) => {
      const colon = credentials.indexOf(':');
      return { scheme, id: await digestId(nodeHash, credentials.slice(0, colon), credentials.slice(colon + 1)) };
    }),
  );
}
