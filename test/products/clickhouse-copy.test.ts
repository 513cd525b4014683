/** Copies the znodes of a replicated ClickHouse table with the command line, and checks that the table still works. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect, type ZooKeeper } from '../../src/hosts/library/client.ts';
import { runCliExpectingSuccess } from '../interop/transfer/support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { ClickHouseCluster, CLICKHOUSE_REPLICAS, type ClickHouseReplicaName } from './clickhouse/cluster.ts';
import { waitFor } from './support/processes.ts';

const TABLES = '/clickhouse/tables';
const ORIGINAL_ROWS = 6;
const QUICK_CLEANUP = 'SETTINGS old_parts_lifetime = 1, cleanup_delay_period = 1, cleanup_delay_period_random_add = 0';

let servers: ServerGroupHandle;
let cluster: ClickHouseCluster;
let client: ZooKeeper;
const cliOptions = { home: createTemporaryDirectory(), auth: null };
const zooscope = (...args: string[]) => runCliExpectingSuccess(cliOptions, ...args);

beforeAll(async () => {
  servers = await startApacheStandalone({ config: { maxSessionTimeout: '60000', forceSync: 'no' } });
  client = await connect(servers.connectString);
  cluster = await ClickHouseCluster.prepare(servers.connectString);
  await Promise.all(CLICKHOUSE_REPLICAS.map((name) => cluster.start(name)));
});

afterAll(async () => {
  await cluster?.close();
  await client?.close();
  await servers?.stopAll();
});

const onAllReplicas = (statement: string) =>
  Promise.all(CLICKHOUSE_REPLICAS.map((name) => cluster.sql(name, statement)));
const countRows = async (name: ClickHouseReplicaName, table: string): Promise<number> =>
  Number(await cluster.sql(name, `SELECT count() FROM ${table}`));
const waitForRows = (table: string, rows: number) =>
  waitFor(`${rows} rows in ${table}`, async () =>
    (await onAllReplicas(`SELECT count() FROM ${table}`)).every((count) => Number(count) === rows),
  );

/** Creates a table with merged parts and an altered column list, and replaces its znodes with a copy. */
async function createAndCopyTable(table: string, ...options: string[]): Promise<string> {
  const path = `${TABLES}/${table}`;
  for (const name of CLICKHOUSE_REPLICAS)
    await cluster.sql(
      name,
      `CREATE TABLE ${table} (id UInt32) ENGINE = ReplicatedMergeTree('${path}', '{replica}') ORDER BY id ${QUICK_CLEANUP}`,
    );
  for (let id = 0; id < ORIGINAL_ROWS; id++) await cluster.sql('ch1', `INSERT INTO ${table} (id) VALUES (${id})`);
  await cluster.sql('ch1', `ALTER TABLE ${table} ADD COLUMN first UInt8`);
  // During a background merge, OPTIMIZE does nothing. Unless it names the partition, ClickHouse 18 then throws an error.
  await waitFor('one merged part', async () => {
    await cluster.sql('ch1', `OPTIMIZE TABLE ${table} PARTITION tuple() FINAL`);
    return (await cluster.sql('ch1', `SELECT count() FROM system.parts WHERE table = '${table}' AND active`)) === '1';
  });
  await waitForRows(table, ORIGINAL_ROWS);
  // While the merged parts still exist, ClickHouse rejects an insert that reuses a block number instead of losing it.
  await waitFor('the removal of the merged parts', async () =>
    (await onAllReplicas(`SELECT count() FROM system.parts WHERE table = '${table}'`)).every((row) => row === '1'),
  );
  await onAllReplicas(`DETACH TABLE ${table}`);
  const hosts = servers.connectString;
  await zooscope('move', hosts, path, hosts, `/${table}`, '--keep-counters');
  const { err } = await zooscope('copy', hosts, `/${table}`, hosts, path, ...options);
  await onAllReplicas(`ATTACH TABLE ${table}`);
  await waitFor(`${table} to be writable`, async () =>
    (await onAllReplicas(`SELECT is_readonly FROM system.replicas WHERE table = '${table}'`)).every(
      (flag) => flag === '0',
    ),
  );
  return err;
}

test('by default, the table accepts and replicates a new row', async () => {
  await createAndCopyTable('plain');
  await cluster.sql('ch1', 'INSERT INTO plain (id) VALUES (100)');
  await waitForRows('plain', ORIGINAL_ROWS + 1);
});

test('with --no-keep-counters, the copy warns, and an acknowledged insert is lost', async () => {
  expect(await createAndCopyTable('reset', '--no-keep-counters')).toContain('sequence counter');
  await cluster.sql('ch1', 'INSERT INTO reset (id) VALUES (100)');
  expect(await countRows('ch1', 'reset')).toBe(ORIGINAL_ROWS);
});

test('with --keep-counters, the table accepts and replicates new rows', async () => {
  expect(await createAndCopyTable('kept', '--keep-counters')).not.toContain('sequence counter');
  await cluster.sql('ch1', 'INSERT INTO kept (id) VALUES (100)');
  await cluster.sql('ch2', 'INSERT INTO kept (id) VALUES (101)');
  await waitForRows('kept', ORIGINAL_ROWS + 2);
});

test('this release does not depend on the znode versions, which a copy resets', async () => {
  expect((await client.getData(`${TABLES}/kept/columns`)).stat.version).toBe(0);
  await cluster.sql('ch1', 'ALTER TABLE kept ADD COLUMN second UInt8');
  await cluster.sql('ch2', 'INSERT INTO kept (id, second) VALUES (102, 1)');
  await waitForRows('kept', ORIGINAL_ROWS + 3);
});

test('delete --where keeps the log entries that a stopped replica needs', async () => {
  await cluster.stop('ch2');
  for (const id of [200, 201]) await cluster.sql('ch1', `INSERT INTO kept (id) VALUES (${id})`);
  const command = ['delete', servers.connectString, `${TABLES}/kept/log`, '--where', 'name log-*', '--yes'];
  const { out, err } = await zooscope(...command);
  expect([out, err]).toEqual([expect.stringMatching(/\d+ deleted/), expect.stringContaining('still needs them')]);
  await cluster.start('ch2');
  await waitForRows('kept', ORIGINAL_ROWS + 5);
});
