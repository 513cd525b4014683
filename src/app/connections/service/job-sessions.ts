/**
 * Opens dedicated sessions for jobs, with the settings of the user's connection, so that a job's requests do not slow
 * down browsing.
 */

import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { compareWithFingerprint, readEnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import type { Id } from '#core/model/acl.ts';
import { computeDigestId } from '../../shared/service/znodes/digest.ts';
import type { ActiveEnsembleConnection } from './open-connection.ts';
import { getNetworkKey } from '../contract/access.ts';
import { openProfileRoute } from './route.ts';
import type { MonitoringCommandSender, PlatformAdapters, ConnectionRoute } from '../../shared/service/ports.ts';
import type { AuthCredentials } from './profiles/credentials.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { openConnectionSession } from './sessions.ts';
import { formatTarget } from '../contract/target.ts';

export interface JobSessionDeps {
  readonly ports: Pick<
    PlatformAdapters,
    'transport' | 'openRoute' | 'digests' | 'clock' | 'random' | 'logger' | 'hash'
  > &
    Partial<Pick<PlatformAdapters, 'app'>>;
  readonly openClient: (options: ClientOptions) => ZooKeeper;
  readonly askServer: MonitoringCommandSender;
}

/**
 * Creates the object that opens a job's sessions to its source or destination ensemble. It can still open sessions
 * after the user has closed `connection`.
 */
export async function createJobSessionProvider(
  deps: JobSessionDeps,
  connection: ActiveEnsembleConnection,
): Promise<JobSessionProvider> {
  const { ports } = deps;
  const { profile, credentials, checkWrite, scheduler, ownWrites } = connection;
  // Capture the settings now, because the connection may be closed or reopened with different settings while the job
  // runs.
  const settings = connection.routeSettings;
  const routes = new Map<ZooKeeper, ConnectionRoute>();
  const open = (): ZooKeeper => {
    const route = openProfileRoute(ports, settings);
    const session = {
      transport: route.transport,
      profile,
      credentials,
      routeSettings: settings,
      checkWrite,
      scheduler,
      ownWrites,
    };
    const client = openConnectionSession(deps, session);
    routes.set(client, route);
    return client;
  };
  // Viewers share one session.
  const isShared = ports.app?.isViewer === true;
  return {
    name: profile.name,
    network: getNetworkKey(settings.access),
    juteMaxBuffer: profile.juteMaxBuffer,
    identities: await computeDigestIdentities(ports, credentials),
    open: () => Promise.resolve(isShared ? connection.client : open()),
    verify: createSessionVerifier(connection),
    async close(client) {
      if (!isShared) await client.close();
      routes.get(client)?.close();
      routes.delete(client);
    },
  };
}

/** Returns a function that throws unless a job's session is on the ensemble that the connection is on now. */
function createSessionVerifier({ binding }: ActiveEnsembleConnection): (client: ZooKeeper) => Promise<void> {
  let started = binding.pendingCheck === null ? binding.target : null;
  return async (client) => {
    await binding.pendingCheck;
    const target = (started ??= binding.target);
    // The job may have started before the connection's first session.
    let match = target.fingerprint ? await compareWithFingerprint(client, target.fingerprint) : null;
    if (match === 'plausible' || match === 'doubtful') {
      // The connection's session may have survived, and know newer znodes. If it has none either, there is no conflict.
      const isAlive = await binding.refresh();
      const { lineage, fingerprint } = binding.target;
      if (lineage === target.lineage) match = await compareWithFingerprint(client, fingerprint);
      if (lineage === target.lineage && isAlive && match === 'plausible') match = null;
    }
    const now = formatTarget(target);
    if (match === null) started = { ...target, fingerprint: await readEnsembleFingerprint(client) };
    else if (match === 'other') throw new UsageError('OtherEnsemble', jobMessages.targetReplaced({ now }));
    else if (match !== 'same') throw new UsageError('TargetUnconfirmed', jobMessages.targetUnproven({ now }));
  };
}

/**
 * Returns the ACL identities that the digest credentials produce. Identities that a server adds (IP address,
 * certificate) are not included.
 */
function computeDigestIdentities(
  { hash }: JobSessionDeps['ports'],
  credentials: readonly AuthCredentials[],
): Promise<Id[]> {
  const digests = credentials.filter(({ scheme }) => scheme === 'digest');
  return Promise.all(
    digests.map(async ({ scheme, user, secret }) => ({ scheme, id: await computeDigestId(hash, user, secret) })),
  );
}
