/** Tests the ClickHouse lens on trees that ClickHouse wrote, and on variations of them. */

import { describe, expect, it } from 'vitest';
import {
  createEphemeralZnodeFixture,
  createSequentialZnodeFixtures,
  createPersistentZnodeFixture,
  FIXTURE_NOW_MS,
  loadProductRecording,
  omitSubtrees,
  type TreeFixture,
} from '#test/support/products/tree-fixture.ts';
import { readLensReportSummary } from './support.ts';

const TABLES = '/clickhouse/tables/01';
const EVENTS = `${TABLES}/events`;
const CH2 = `${EVENTS}/replicas/ch2`;
const HOUR_MS = 3_600_000;
const HEALTHY = loadProductRecording('clickhouse-healthy').scene;
const BROKEN = loadProductRecording('clickhouse-broken').scene;

const read = (...trees: TreeFixture[]) =>
  readLensReportSummary('clickhouse', Object.assign({}, ...trees) as TreeFixture);
const entry = (action: string, ageMs: number) =>
  createPersistentZnodeFixture(`format version: 4\nblock_id: \n${action}\n`, { ageMs });
const longActive = { [`${CH2}/is_active`]: createPersistentZnodeFixture('', { session: 1n, ageMs: HOUR_MS }) };

it.each(['healthy', 'queued', 'broken'])('agrees with system.replicas in the state "%s"', async (scenario) => {
  const { scene, says } = loadProductRecording(`clickhouse-${scenario}`);
  const rows = (await read(scene)).rows('replicas');
  expect(says.length).toBeGreaterThan(1);
  for (const expected of says) {
    const ofTable = rows.filter(({ table }) => table === `default.${expected['table']}`);
    const active = ofTable.filter(({ state }) => state === 'active' || state === 'lagging');
    expect([ofTable.length, active.length]).toEqual([expected['total_replicas'], expected['active_replicas']]);
    expect(ofTable.find(({ replica }) => replica === expected['replica_name'])).toMatchObject({
      queued: expected['queue_size'],
      toCopy: 0,
    });
  }
});

describe('an inactive replica', () => {
  const stopped = omitSubtrees(HEALTHY, `${CH2}/is_active`);
  const missed = (ageMs: number) => ({
    [`${EVENTS}/log/log-0000000002`]: entry('get\nall_2_2_0', ageMs),
    [`${EVENTS}/replicas/ch1/log_pointer`]: createPersistentZnodeFixture('3'),
  });

  it('is a note until it has missed a write for 5 minutes', async () => {
    const info = [{ code: 'maybeRestarting', severity: 'info', confidence: 'unknown' }];
    expect((await read(stopped)).findings).toMatchObject(info);
    expect((await read(stopped, missed(240_000))).findings).toMatchObject(info);
    expect((await read(stopped, missed(360_000))).findings).toMatchObject([{ code: 'inactive', severity: 'error' }]);
  });

  it('is dropped on an active replica, by the name that the table has there', async () => {
    const renamed = {
      [`${EVENTS}/replicas/ch1/host`]: createPersistentZnodeFixture('host: ch1\ndatabase: shop\ntable: all events\n'),
    };
    expect((await read(stopped, missed(HOUR_MS), renamed)).findings[0]?.steps).toMatchObject([
      { command: 'SYSTEM RESTART REPLICA default.events', destructive: false },
      { command: "SYSTEM DROP REPLICA 'ch2' FROM TABLE shop.`all events`", destructive: true },
    ]);
  });

  it('is an outage if it is the last replica, and dropping it is then never suggested', async () => {
    const { findings, says } = await read(omitSubtrees(BROKEN, `${TABLES}/visits/replicas/ch1/is_active`));
    expect(findings.find(({ code }) => code === 'abandoned')).toMatchObject({
      severity: 'error',
      paths: [`${TABLES}/drafts`, `${TABLES}/visits`],
      steps: [{ command: 'SYSTEM RESTART REPLICA default.drafts' }],
    });
    expect(says['lost']).not.toContain('DROP REPLICA');
  });
});

it('does not mistake a new replica, which ClickHouse marks as lost, for a stale one', async () => {
  const marked = {
    [`${CH2}/is_lost`]: createPersistentZnodeFixture('1'),
    [`${CH2}/log_pointer`]: createPersistentZnodeFixture(''),
  };
  expect((await read(HEALTHY, marked)).codes).toEqual(['cloning']);
  const created = {
    [CH2]: createPersistentZnodeFixture('', { ageMs: 500 }),
    [`${CH2}/host`]: createPersistentZnodeFixture(''),
  };
  expect((await read(omitSubtrees(HEALTHY, `${CH2}/is_active`), marked, created)).codes).toEqual(['cloning']);
});

describe('a queue', () => {
  const merging = { ...longActive, [`${CH2}/queue/queue-0000000007`]: entry('merge\na\nb\ninto\nc', HOUR_MS) };

  it('is only a note while it is long but recent', async () => {
    expect((await read(HEALTHY, longActive, createSequentialZnodeFixtures(`${CH2}/queue/queue-`, 150))).codes).toEqual([
      'catchingUp',
    ]);
  });

  it('may hold a merge for hours, but not an insert behind that merge', async () => {
    expect((await read(HEALTHY, merging)).codes).toEqual([]);
    const waiting = {
      [`${CH2}/min_unprocessed_insert_time`]: createPersistentZnodeFixture('1799990000', { ageMs: HOUR_MS }),
    };
    expect((await read(HEALTHY, merging, waiting)).codes).toEqual(['behind']);
  });

  it('is described by its oldest entry', async () => {
    expect((await read(loadProductRecording('clickhouse-queued').scene)).says['behind']).toContain(
      '“get all_2_2_0”, has been waiting for 5 min',
    );
  });
});

describe('missing metadata (ClickHouse/ClickHouse#7972)', () => {
  it('is restored by two destructive steps', async () => {
    const { findings } = await read(omitSubtrees(HEALTHY, `${TABLES}/drafts/metadata`));
    expect(findings).toMatchObject([{ code: 'metadataMissing', confidence: 'confirmed' }]);
    expect(findings[0]?.steps).toMatchObject([
      {
        destructive: true,
        command: `DETACH TABLE default.drafts; SYSTEM DROP REPLICA 'ch2' FROM ZKPATH '${TABLES}/drafts'`,
      },
      { destructive: true, command: 'ATTACH TABLE default.drafts; SYSTEM RESTORE REPLICA default.drafts' },
    ]);
  });

  it('has no steps while the replica may be in the middle of a drop', async () => {
    const { findings } = await read(omitSubtrees(HEALTHY, `${CH2}/is_active`, `${CH2}/host`), {
      [`${CH2}/is_lost`]: createPersistentZnodeFixture('1'),
    });
    expect(findings).toMatchObject([{ code: 'metadataMissing', confidence: 'inferred', steps: [] }]);
  });

  it('is not reported for a table that is being dropped', async () => {
    const dropping = { [`${EVENTS}/dropped/lock`]: createEphemeralZnodeFixture() };
    expect((await read(omitSubtrees(HEALTHY, `${EVENTS}/replicas`), dropping)).codes).toEqual([]);
  });

  it('is mentioned as a possible cause if there is no table at all', async () => {
    expect((await read(omitSubtrees(HEALTHY, '/clickhouse/tables'))).says['noTables']).toContain(
      'SYSTEM RESTORE REPLICA',
    );
  });
});

it('measures a log that is too long to list without its cversion (ClickHouse/ClickHouse#56505)', async () => {
  const { says, rows, whole } = await read(BROKEN, createSequentialZnodeFixtures(`${EVENTS}/log/log-`, 21_000), {
    // In ClickHouse Keeper, cversion also counts writes to the children, so it says nothing about the length of the
    // log.
    [`${EVENTS}/log`]: createPersistentZnodeFixture('', { cversion: 90_000 }),
    [`${EVENTS}/replicas/ch1/log_pointer`]: createPersistentZnodeFixture('21000'),
    [`${CH2}/log_pointer`]: createPersistentZnodeFixture('6'),
  });
  expect(says['longLog']).toMatch(/has 21,000 entries.*replica ch2, which has the largest lag/);
  const replicas = rows('replicas').filter(({ table }) => table === 'default.events');
  expect([whole, Object.fromEntries(replicas.map((row) => [row['replica'], row['toCopy']]))]).toEqual([
    true,
    { ch1: 0, ch2: 20_994 },
  ]);
});

it('shows what accounts for the znodes (ClickHouse/ClickHouse#54968)', async () => {
  const { says, answers } = await read(
    HEALTHY,
    createSequentialZnodeFixtures(`${EVENTS}/replicas/ch1/parts/all_`, 10_000),
    createSequentialZnodeFixtures(`${EVENTS}/block_numbers/`, 1_100),
  );
  expect(says['manyPartitions']).toMatch(/has 1,101 partitions.*per month/);
  expect(says['manyParts']).toContain('default.events (ch1) has 10,002 data parts');
  expect(answers[2]).toMatchObject({
    answer: expect.stringContaining('default.events, with 11,109 znodes'),
    path: EVENTS,
  });
});

it('reports a mutation that is unfinished after a day, without advising to kill it', async () => {
  const { findings } = await readLensReportSummary('clickhouse', BROKEN, { atMs: FIXTURE_NOW_MS + 48 * HOUR_MS });
  expect(findings.find(({ code }) => code === 'oldMutation')).toMatchObject({
    confidence: 'inferred',
    text: expect.stringContaining('has not finished on ch2'),
    steps: [{ command: 'SELECT * FROM system.mutations WHERE NOT is_done' }],
  });
});

it('reports a failed ON CLUSTER query only if it succeeded on another host', async () => {
  const [first = '', second = ''] = Object.keys(HEALTHY).filter((path) => path.includes('/finished/'));
  const failed = { [first]: createPersistentZnodeFixture('57\nTable exists') };
  expect((await read(HEALTHY, failed)).says['ddlFailed']).toMatch(/failed on 127\.0\.0\.1:\d+ \(57\)/);
  expect((await read(omitSubtrees(HEALTHY, second), failed)).codes).not.toContain('ddlFailed');
});

describe('metadata that differs from the table’s', () => {
  const base = new TextDecoder().decode(HEALTHY[`${EVENTS}/metadata`]?.data);
  const altered = `${base}ttl: day + toIntervalDay(30)\n`;
  const ofReplica = (name: string, text: string, version: number) => ({
    [`${EVENTS}/replicas/${name}/metadata`]: createPersistentZnodeFixture(text),
    [`${EVENTS}/replicas/${name}/metadata_version`]: createPersistentZnodeFixture(`${version}`),
  });
  const readAfterAlter = (...trees: TreeFixture[]) =>
    read(
      HEALTHY,
      { [`${EVENTS}/metadata`]: createPersistentZnodeFixture(altered, { version: 1, ageMs: HOUR_MS }) },
      ofReplica('ch1', altered, 1),
      ofReplica('ch2', base, 0),
      ...trees,
    );
  const alter = entry(`alter\nalter_version\n1\nhave_mutation\n0\nmetadata_str_size:\n9\n${altered}`, 1_000);

  it('is reported with each difference', async () => {
    const { findings, says } = await readAfterAlter();
    expect(findings).toMatchObject([{ code: 'metadataDiffers', confidence: 'inferred', paths: [CH2] }]);
    expect(says['metadataDiffers']).toContain(
      'metadata_version is 0 on the replica, but 1 on the table; ttl is none on the replica, but day + toIntervalDay(30) on the table.',
    );
  });

  it.each([
    ['the version', ofReplica('ch2', altered, 7), 'metadata_version is 7 on the replica, but 1 on the table.'],
    ['the text', ofReplica('ch2', altered.replace('30', '7'), 1), 'metadata: ttl is day + toIntervalDay(7) on'],
  ])('is reported if only %s differs', async (_, replica, text) => {
    expect((await readAfterAlter(replica)).says['metadataDiffers']).toContain(text);
  });

  it.each([
    ['in its queue', `${CH2}/queue/queue-0000000007`],
    ['in the log at its pointer', `${EVENTS}/log/log-0000000002`],
  ])('is not reported while the replica has an ALTER %s', async (_, path) => {
    expect((await readAfterAlter({ [path]: alter })).codes).toEqual([]);
  });

  it.each([
    ['an ALTER that it has passed', { [`${EVENTS}/log/log-0000000001`]: alter }],
    ['a pending insert', { [`${CH2}/queue/queue-0000000007`]: entry('get\nall_2_2_0', 1_000) }],
  ])('is reported despite %s', async (_, entries) => {
    expect((await readAfterAlter(entries)).codes).toEqual(['metadataDiffers']);
  });

  it('is unknown if there are too many pending entries to search', async () => {
    const { codes } = await readAfterAlter(createSequentialZnodeFixtures(`${CH2}/queue/queue-`, 501));
    expect(codes).toEqual(['metadataUnchecked', 'catchingUp']);
  });

  it('is not reported for the formatting and the fields of a newer release, or for a cloning replica', async () => {
    const newer = `${altered.replace(' + ', '+')}granularity bytes: 10485760\nmerge parameters format version: 2\n`;
    expect((await readAfterAlter(ofReplica('ch2', newer, 1))).codes).toEqual([]);
    expect((await readAfterAlter({ [`${CH2}/is_lost`]: createPersistentZnodeFixture('1') })).codes).toEqual([
      'cloning',
    ]);
  });
});
