/** The handlers of `comparisons.*`. They send requests only to ensembles that are marked as local. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { LockComparisonResult } from '../contract.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import { ConnectionLostError, UsageError, ZooError } from '#core/model/errors.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { comparisonErrors } from '../core/messages.ts';
import { simulateProtocolUnderFault } from '../core/run-protocol.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import type { ConnectionsService } from '#app/connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import { listDigestIds } from '#app/connections/service/own-digests.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '#app/shared/service/context.ts';
import { readInheritedAcl } from '#app/shared/service/znodes/ancestors.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { createJobSessionProvider, type JobSessionDeps } from '#app/connections/service/job-sessions.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { runLockComparison, type LockComparisonDeps } from './lock-race.ts';
import {
  createInMemoryLockStore,
  type DatabaseLockStore,
  type DatabaseLockStoreKind,
  type DatabaseLockStoreFactory,
} from './lock-store.ts';

/**
 * The requested session timeout. It is deliberately too short, so that the servers grant their minimum timeout instead.
 */
const SESSION_TIMEOUT_MS = 1_000;
const REPLY_TIMEOUT_MS = 5_000;

interface ComparisonDeps extends JobSessionDeps {
  readonly ports: PlatformAdapters;
  readonly openLockStore: DatabaseLockStoreFactory | undefined;
  readonly connections: ConnectionsService;
  readonly emit: ServiceEventEmitFn;
}

/**
 * Deletes the lock's znode and all its children. Children can still exist because the session of the lock holder may
 * not have expired yet. ZooKeeper errors are ignored, because the lock's znode is a container, which the server
 * eventually removes.
 */
async function removeLock({ client }: ActiveEnsembleConnection, clock: Clock, path: string): Promise<void> {
  await withTimeout(
    clock,
    REPLY_TIMEOUT_MS,
    undefined,
    async (signal) => {
      for (const name of (await client.bulk.getChildren(path, { signal })).children)
        await client.delete(joinPath(path, name), -1, { signal });
      await client.delete(path, -1, { signal });
    },
    undefined,
  ).catch((error: unknown) => {
    if (!(error instanceof ZooError)) throw error;
  });
}

async function compareLocks(
  deps: ComparisonDeps,
  { connectionId, raceId, holderFault }: CommandParams<'comparisons.locks'>,
  signal: CancelSignal,
): Promise<LockComparisonResult> {
  const {
    ports: { clock, random },
    openLockStore,
    connections,
    emit,
  } = deps;
  const connection = connections.get(connectionId);
  if (connection.profile.environment !== 'local') throw new UsageError('NotLocal', comparisonErrors.notLocal());
  if (connection.client.state !== 'connected') throw new ConnectionLostError(comparisonErrors.notConnected(), false);
  const toClose: (() => Promise<void>)[] = [];
  const openStore = async (kind: DatabaseLockStoreKind): Promise<DatabaseLockStore> => {
    const store = (await openLockStore?.(kind)) ?? createInMemoryLockStore(kind, clock);
    toClose.push(() => store.close());
    return store;
  };
  const openSession: LockComparisonDeps['openSession'] = async (session) => {
    const sessionOptions = { sessionTimeoutMs: SESSION_TIMEOUT_MS, ...(session === undefined ? {} : { session }) };
    const source = await createJobSessionProvider(
      { ...deps, openClient: (options) => deps.openClient({ ...options, ...sessionOptions }) },
      connection,
    );
    const client = await source.open();
    toClose.push(() => source.close(client));
    return client;
  };
  const path = `/compared-lock-${createRandomId(random).slice(0, 8)}`;
  const identities = await listDigestIds(deps.ports.hash, connection.credentials);
  const acl = await readInheritedAcl(connection.client, '/', identities, signal);
  try {
    const stores = { table: await openStore('table'), redis: await openStore('redis') };
    return await runLockComparison(
      {
        clock,
        random,
        openSession,
        stores,
        path,
        acl,
        onProgress: (race) => emit('comparisons.race', { raceId, race }),
      },
      holderFault,
      signal,
    );
  } finally {
    await Promise.all(toClose.map((close) => close()));
    await removeLock(connection, clock, path);
  }
}

export const createComparisonHandlers = (
  deps: ComparisonDeps,
): CommandHandlersFor<'comparisons.protocol' | 'comparisons.locks'> => ({
  'comparisons.protocol': ({ protocol, fault, moment }) => simulateProtocolUnderFault(protocol, fault, moment),
  'comparisons.locks': (params, { signal }) => compareLocks(deps, params, signal),
});
