import { expect, test, vi } from 'vitest';
import type { CliEnsembleConnection } from '#app/ensemble/cli/ensemble-connection.ts';
import { findSessionAt, listSessions, type RunSessionsCommandOptions } from '#features/sessions/cli/run-query.ts';
import type { EnsembleSessionCollector } from '#features/sessions/service/client-registry.ts';

const SESSIONS = [{ session: 7n, address: '10.0.0.1:4000' }];

/** Lists the sessions of servers that do not allow `dump`. */
async function list(request: object, isScanDue: boolean, gap: string | null = null) {
  const findAllOwners = vi.fn(() => Promise.resolve());
  const listed = { nodesBy: 'reading', isScanDue, nodeCount: null, sessions: SESSIONS, gap, more: 0 };
  const report = await listSessions(
    { list: () => Promise.resolve(listed), findAllOwners } as unknown as EnsembleSessionCollector,
    { connect: 'zk1:2181', client: {} } as CliEnsembleConnection,
    { watches: false, ...request },
    { signal: new AbortController().signal } as RunSessionsCommandOptions,
  );
  return { report, scans: findAllOwners.mock.calls.length };
}

test.each([
  [{}, 0],
  [{ forceDump: true }, 0],
  [{ deepScan: true }, 1],
])('only --deep scans a very large tree: %j starts %i scans', async (flags, scans) => {
  expect((await list(flags, false)).scans).toBe(scans);
});

test.each([
  ['10.0.0.1:4000', 1],
  ['10.0.0.2:4000', 0],
])('who scans the tree only for a client that a server lists: %s starts %i scans', async (address, scans) => {
  expect((await list({ address }, true)).scans).toBe(scans);
});

test.each([
  [null, 'may have reconnected'],
  ['noList', 'not all connections could be listed'],
])('if the connection lists have the gap %s, who explains an unknown address with "%s"', async (gap, text) => {
  const reportError = vi.fn();
  findSessionAt('10.0.0.2:4000', (await list({}, false, gap)).report, reportError);
  expect(JSON.stringify(reportError.mock.calls)).toContain(text);
});
