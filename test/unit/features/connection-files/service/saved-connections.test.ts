/** Tests the import of a data folder's own list of connections. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { runConnectionsCommand } from '#features/connection-files/cli/run-connections.ts';
import { planConnectionImport } from '#features/connection-files/service/import-plan.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createTempWorkspace } from '#test/tooling/workspace.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

const SAMPLES = join(import.meta.dirname, '../../../../vectors/stored');
const RENAMED_FILE = join(SAMPLES, 'bce83a69/profiles.json-1.bad');
const source = { bytes: new Uint8Array(readFileSync(RENAMED_FILE)) };
const [billing, orders] = (await readProfiles(createJsonFileStore(RENAMED_FILE))) as [
  ConnectionProfile,
  ConnectionProfile,
];

const plan = (document: object) => planConnectionImport(Buffer.from(JSON.stringify(document)), [], undefined).entries;

test('the window imports every setting once, but no ID, which would select saved passwords', async () => {
  const h = createServiceHarness();
  expect((await h.call('connectionFiles.preview', { source })).entries).toMatchObject([
    { state: 'new', notes: [{ text: expect.stringContaining('passwords are not in this file') }] },
    { state: 'new', notes: [] },
  ]);

  const request = { source, indexes: [0, 1], passwords: true };
  const added = await h.call('connectionFiles.import', request);
  const id = expect.any(String) as unknown;
  expect(added).toEqual([
    { ...billing, id, auth: [{ id, scheme: 'digest', user: 'ann', hasSecret: false }] },
    { ...orders, id },
  ]);
  for (const storedId of [billing.id, billing.auth[0]!.id, orders.id])
    expect(JSON.stringify(added)).not.toContain(storedId);

  expect(await h.call('connectionFiles.import', request)).toEqual([]);
});

test('the command imports the connections', async () => {
  const dataDirectory = createTempWorkspace({});
  const exitCode = await runConnectionsCommand({
    command: { kind: 'connections', task: { verb: 'import', file: RENAMED_FILE, dryRun: false, passwords: true } },
    dataDirectory,
    logger: silentLogger,
    terminal: {} as Terminal,
    stdout: () => undefined,
    stderr: () => undefined,
  });
  const saved = await readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json')));
  expect([exitCode, saved]).toMatchObject([0, [{ name: 'billing' }, { name: 'orders', access: orders.access }]]);
});

test.each(['9dc9b09', 'e4e35dc', 'bce83a69', '0900cde6'])(
  'the connections that commit %s saved can be imported',
  (commit) => {
    const { entries } = planConnectionImport(readFileSync(join(SAMPLES, commit, 'profiles.json')), [], undefined);
    expect(new Set(entries.map(({ state }) => state))).toEqual(new Set(['new']));
  },
);

test('a local ensemble is omitted, and a damaged entry does not affect the others', () => {
  const profiles = [{ ...billing, labId: 'local' }, { name: 'damaged' }, orders];
  expect(plan({ schema: 4, profiles })).toMatchObject([
    { name: 'damaged', state: 'unusable' },
    { name: 'orders', state: 'new' },
  ]);
});

test('a certificate exception is not imported', () => {
  const tls = { trustFile: '/ca.pem', certificateFile: null, keyFile: null, accepted: [] };
  const accepted = [{ server: '127.0.0.1:21877', fingerprint: 'ab' }];
  const profiles = [{ ...billing, access: { ...billing.access, tls: { ...tls, accepted } } }];
  expect(plan({ schema: 4, profiles })[0]?.draft?.access.tls).toEqual(tls);
});

test('a file of a newer release is refused', () => {
  expect(() => plan({ schema: 99, profiles: [orders] })).toThrow(/written by a newer release.*Update Zooscope/);
});
