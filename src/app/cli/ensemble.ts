/** One ensemble of a command: sessions of its own, with the credentials that were given for it. */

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
/** A transfer keeps up to this many requests under way, and a few of its own besides. */
const IN_FLIGHT_MAX = 512;

export interface EnsembleOptions {
  /** As it was typed, or saved. */
  readonly connect: string;
  readonly auth: readonly AuthText[];
  readonly sessionTimeoutMs: number;
  /** How long the command waits for a session, if it has a limit of its own. */
  readonly waitMs?: number;
  readonly requestBytesMax: number;
  /** To its servers, opened by these settings; whoever opened it closes it. */
  readonly way: Way;
  readonly settings: WaySettings;
  /** Whether these are options of the command; else they are of a saved connection. */
  readonly typed: boolean;
}

export interface EnsembleSource extends EndpointSource {
  /** Why it is not reached just now, in one line; null where the way to it gave no reason. */
  trouble(): string | null;
  /** What no patience mends, such as a port that speaks HTTP, with what helps; null where nothing of the kind was found. */
  misfit(): string | null;
  /** The chroot of its connect string where there is no such node; null where it is there, or there is none. */
  missingChroot(): Promise<string | null>;
}

/** What a job opens for one of its sides. */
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
    // What no patience mends is said by `open`.
    trouble: () => (misfit === null ? first.trouble() : null),
    misfit: () => misfit,
    async open() {
      if (misfit !== null) throw new UsageError('Unreachable', misfit);
      const client = connectZooKeeper({ ...clientOptions, requestBytesMax, inFlightMax: IN_FLIGHT_MAX });
      // Waiting helps against weather, not against an option that is missing: then the next call refuses.
      void first.misfit.then(async (found) => {
        misfit = found;
        if (found !== null) await client.close().catch(() => undefined);
      });
      // A person may take longer to answer than an ensemble is waited for.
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

/** Those that follow from the credentials; what a server adds (an address, a certificate) is not known here. */
export async function identitiesOf(auth: readonly AuthText[]): Promise<Id[]> {
  const digests = auth.filter(({ scheme, credentials }) => scheme === 'digest' && credentials.includes(':'));
  return Promise.all(
    digests.map(async ({ scheme, credentials }) => {
      const colon = credentials.indexOf(':');
      return { scheme, id: await digestId(nodeHash, credentials.slice(0, colon), credentials.slice(colon + 1)) };
    }),
  );
}
