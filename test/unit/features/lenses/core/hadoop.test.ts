/** Tests the HDFS and YARN lenses on trees recorded from Hadoop, and on variations of them. */

import { describe, expect, test } from 'vitest';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import {
  createEphemeralZnodeFixture,
  createSequentialZnodeFixtures,
  createPersistentZnodeFixture,
  loadProductRecording,
  omitSubtrees,
  type TreeFixture,
  type ZnodeFixture,
} from '#test/support/products/tree-fixture.ts';
import { YARN_APP_ROOT, BROKEN_PRODUCT_TREES, encodeProtobufMessage } from '#test/support/products/trees.ts';
import { findTransientLensFindings } from './changing-tree.ts';
import { readFixtureReport, readLensReportSummary } from './support.ts';

const withFields = (scene: TreeFixture, path: string, fields: Partial<ZnodeFixture>): TreeFixture => ({
  ...scene,
  [path]: { ...scene[path]!, ...fields },
});

describe('HDFS', () => {
  const LOCK = '/hadoop-ha/lake/ActiveStandbyElectorLock';
  const CRUMB = '/hadoop-ha/lake/ActiveBreadCrumb';

  test('the active NameNode is the one that haadmin reports', async () => {
    const { scene, says } = loadProductRecording<string[]>('hdfs-healthy');
    expect((await readLensReportSummary('hdfs', scene)).headline).toBe(
      `nn${says.indexOf('active') + 1} is the active NameNode`,
    );
  });

  test.each([
    ['hdfs-controllers-stopped', ['active', 'standby']],
    ['hdfs-active-down', ['Failed', 'standby']],
  ])('without a lock, the lens does not say whether a NameNode is active (%s)', async (name, states) => {
    const { scene, says } = loadProductRecording<string[]>(name);
    expect(says).toEqual(states);
    expect(await readLensReportSummary('hdfs', scene)).toMatchObject({
      headline: 'Automatic failover is not working in lake',
      answers: [{ answer: 'unknown' }],
      says: {
        noSuccessor: expect.stringMatching(/was nn1 \(localhost:\d+\)\. If only .* that NameNode is still active/),
      },
    });
  });

  test('a persistent lock has no active holder, and is not a failover', async () => {
    const { scene } = loadProductRecording('hdfs-persistent-lock');
    const copied = withFields(scene, CRUMB, { data: encodeProtobufMessage('lake', 'nn2', 'b', 8020, 8019) });
    for (const options of [{}, { hasEphemerals: false }]) {
      expect(await readLensReportSummary('hdfs', copied, options)).toMatchObject({
        headline: 'Automatic failover is not working in lake',
        codes: ['persistentLock'],
        findings: [{ confidence: 'confirmed', steps: [{ command: `delete ${LOCK}`, destructive: true }] }],
      });
    }
  });

  test('skipping the fencing is marked as destructive', async () => {
    const [finding] = (await readLensReportSummary('hdfs', loadProductRecording('hdfs-fencing').scene)).findings;
    expect(finding?.title).toMatch(/^nn2 .* holds the lock of nameservice lake, but has not fenced nn1/);
    expect(finding?.steps.filter(({ destructive }) => destructive)).toMatchObject([
      { text: expect.stringMatching(/only if the edit log is stored on JournalNodes/) },
    ]);
  });

  test('a NameNode with a new address must fence its old address', async () => {
    const moved = withFields(loadProductRecording('hdfs-healthy').scene, LOCK, {
      data: encodeProtobufMessage('lake', 'nn1', 'new', 8020, 8019),
    });
    expect((await readLensReportSummary('hdfs', moved)).codes).toEqual(['fencing']);
  });

  test('fencing that ends before the last request of a read is not reported', async () => {
    const { scene } = loadProductRecording('hdfs-fencing');
    const finished = withFields(scene, CRUMB, { data: scene[LOCK]!.data });
    expect(await findTransientLensFindings('hdfs', scene, finished)).toEqual([]);
  });

  test('each nameservice is assessed separately', async () => {
    expect((await readLensReportSummary('hdfs', BROKEN_PRODUCT_TREES.hdfs)).findings).toMatchObject([
      { code: 'noSuccessor', paths: ['/hadoop-ha/lake'] },
      { code: 'noCandidate', paths: ['/hadoop-ha/new'] },
      { code: 'fencing', paths: ['/hadoop-ha/logs'] },
    ]);
  });
});

describe('YARN', () => {
  const LOCK = '/yarn-leader-election/batch/ActiveStandbyElectorLock';
  const CRUMB = '/yarn-leader-election/batch/ActiveBreadCrumb';
  const EPOCH = '/rmstore/ZKRMStateRoot/EpochNode';
  const healthy = loadProductRecording('yarn-healthy').scene;
  /**
   * Returns a YARN tree in which a ResourceManager took the lock `ms` milliseconds ago and is still loading its state
   * store. The newest master key is a day old.
   */
  const loadingFor = (ms: number): TreeFixture => {
    const aged = Object.entries(healthy).map(([path, each]) => [path, { ...each, ageMs: 24 * 60 * MS_PER_MINUTE }]);
    return withFields(withFields(Object.fromEntries(aged) as TreeFixture, EPOCH, { unchangedMs: ms }), LOCK, {
      ageMs: ms,
    });
  };

  test.each(['yarn-healthy', 'yarn-curator'])(
    'the active ResourceManager is the one that rmadmin reports (%s)',
    async (name) => {
      const { scene, says } = loadProductRecording<string[]>(name);
      expect(await readLensReportSummary('yarn', scene)).toMatchObject({
        headline: `rm${says.indexOf('active') + 1} is the active ResourceManager`,
        codes: [],
      });
    },
  );

  test('a lock holder that cannot load the store is not called active', async () => {
    const { scene } = loadProductRecording('yarn-recovery-fails');
    const report = await readLensReportSummary('yarn', {
      ...scene,
      [LOCK]: { ...scene[CRUMB]!, session: 1n, ageMs: 100 },
    });
    expect(report.findings).toMatchObject([{ code: 'recoveryFails', confidence: 'confirmed' }]);
    expect(report.findings[0]?.steps.at(-1)).toMatchObject({ destructive: true });
    expect([report.headline, report.answers[0]?.answer]).toEqual(
      Array(2).fill('No ResourceManager has loaded the state store'),
    );
  });

  test('a lock holder with an invalid scheduler configuration is not called active', async () => {
    const { scene } = loadProductRecording('yarn-activation-fails');
    expect(
      await readLensReportSummary('yarn', { ...scene, [LOCK]: { ...scene[CRUMB]!, session: 1n, ageMs: 100 } }),
    ).toMatchObject({
      headline: 'No ResourceManager has become active',
      findings: [{ code: 'activationFails', confidence: 'inferred' }],
    });
  });

  test('earlier takeovers are no problem once a ResourceManager is active', async () => {
    expect((await readLensReportSummary('yarn', withFields(healthy, CRUMB, { version: 7 }))).codes).toEqual([]);
  });

  test('loading the store is a note, until it has taken ten minutes', async () => {
    expect((await readLensReportSummary('yarn', loadingFor(5_000))).findings).toMatchObject([
      { code: 'recovering', severity: 'info' },
    ]);
    expect((await readLensReportSummary('yarn', loadingFor(11 * MS_PER_MINUTE))).findings).toMatchObject([
      { code: 'recoveryFails', severity: 'error', confidence: 'inferred' },
    ]);
  });

  test('takeovers that may have succeeded do not justify removing an application', async () => {
    const report = await readLensReportSummary('yarn', withFields(loadingFor(5_000), CRUMB, { version: 7 }));
    expect(report.findings).toMatchObject([{ code: 'recoveryFails', confidence: 'inferred' }]);
    expect(report.says['recoveryFails']).not.toContain('-remove-application');
  });

  test('an old failure in a store that is no longer used is ignored', async () => {
    expect(
      (await readLensReportSummary('yarn', withFields(loadingFor(60 * MS_PER_MINUTE), LOCK, { ageMs: 1_000 }))).codes,
    ).toEqual([]);
  });

  test('a breadcrumb of another ResourceManager is only a note', async () => {
    const report = await readLensReportSummary(
      'yarn',
      withFields(healthy, CRUMB, { data: encodeProtobufMessage('batch', 'rm2') }),
    );
    expect(report.findings).toMatchObject([{ code: 'takingOver', severity: 'info' }]);
  });

  test('a store without an election leaves the state unknown', async () => {
    const report = await readLensReportSummary('yarn', omitSubtrees(healthy, '/yarn-leader-election'));
    expect(report.findings).toMatchObject([{ code: 'noElection', severity: 'info', confidence: 'unknown' }]);
  });

  test('fields of later releases do not make the lock malformed', async () => {
    expect(
      (
        await readLensReportSummary('yarn', {
          ...healthy,
          [LOCK]: createEphemeralZnodeFixture(encodeProtobufMessage('batch', 'rm1', 'more')),
        })
      ).codes,
    ).toEqual([]);
  });

  test('a large application is a note, without advice to remove it', async () => {
    const report = await readLensReportSummary('yarn', {
      ...healthy,
      [`${YARN_APP_ROOT}/application_9_0001`]: createPersistentZnodeFixture('x'.repeat(950_000)),
    });
    expect(report.findings).toMatchObject([{ code: 'largeApplication', severity: 'info', steps: [{ command: null }] }]);
  });

  test(
    'the old default retention of 10,000 applications is fine, and 24,000 are a warning',
    { tags: 'slow' },
    async () => {
      expect(
        (
          await readLensReportSummary('yarn', {
            ...healthy,
            ...createSequentialZnodeFixtures(`${YARN_APP_ROOT}/application_1_`, 10_100),
          })
        ).codes,
      ).toEqual([]);
      const { says } = await readLensReportSummary('yarn', {
        ...healthy,
        ...createSequentialZnodeFixtures(`${YARN_APP_ROOT}/application_1_`, 24_000),
      });
      expect(says['manyApplications']).toContain('holds 24,004 applications');
    },
  );

  test('a split store is counted, unless a part of it is unreadable', async () => {
    const { scene } = loadProductRecording('yarn-split-index');
    const report = await readLensReportSummary('yarn', scene);
    expect(report.answers.at(-1)?.answer).toBe('2 applications');
    expect(report.rows('applications').map((row) => row['application'])).toEqual(
      Array(2).fill(expect.stringMatching(/^application_\d{13}_\d{4}$/)),
    );
    const partial = await readFixtureReport('yarn', scene, {
      denied: (path) => path === `${YARN_APP_ROOT}/HIERARCHIES/2`,
    });
    expect(partial?.answers.at(-1)?.answer).toMatchObject({ text: 'unknown' });
  });
});
