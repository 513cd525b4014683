import { expect, test, vi } from 'vitest';
import type { CliEnsembleConnection } from '#app/shared/cli/ensemble-connection.ts';
import { listSessions, type RunSessionsCommandOptions } from '#features/sessions/cli/run-query.ts';
import type { EnsembleSessionCollector } from '#features/sessions/service/client-registry.ts';

test.each([
  [{}, 0],
  [{ forceDump: true }, 0],
  [{ deepScan: true }, 1],
])('without dump, only --deep scans a very large tree: %j starts %i scans', async (flags, scans) => {
  const findAllOwners = vi.fn(() => Promise.resolve());
  const list = () => Promise.resolve({ nodesBy: 'reading', isScanDue: false, nodeCount: 5_000_000 });
  await listSessions(
    { list, findAllOwners } as unknown as EnsembleSessionCollector,
    { connect: 'zk1:2181', client: {} } as CliEnsembleConnection,
    { watches: false, ...flags },
    { signal: new AbortController().signal } as RunSessionsCommandOptions,
  );
  expect(findAllOwners).toHaveBeenCalledTimes(scans);
});
