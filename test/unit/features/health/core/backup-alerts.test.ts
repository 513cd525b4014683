/** Tests the alerts about a backup archive, with the real monitor on simulated servers. */

import { expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE } from '#core/base/units.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { makeZxid } from '#core/model/zxid.ts';
import {
  createManifest,
  type ArchivedExport,
  type ArchivedSnapshot,
  type Manifest,
} from '#features/backup/core/manifest.ts';
import type { RunStatus } from '#features/backup/core/run-status.ts';
import type { VerificationResult } from '#features/backup/core/verification-record.ts';
import { formatHealthFinding } from '#features/health/core/messages/format-findings.ts';
import type { BackupDocuments } from '#features/health/core/rules/backup-findings.ts';
import { formatAlertRules, parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import { DEFAULT_ALERT_RULES } from '#features/health/core/rules/rules.ts';
import { BackupArchiveReader } from '#features/health/service/backup-reader.ts';
import { simulateHealthCheck } from '#test/support/health/simulated-checkup.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';
import { createFakeClock } from '../../../app/shared/service/fake-clock.ts';

const START_MS = Date.UTC(2026, 0, 1);

const createSnapshot = (counter: number, timeMs: number): ArchivedSnapshot =>
  ({ zxid: makeZxid(1, counter), exactZxid: makeZxid(1, counter), timeMs }) as ArchivedSnapshot;

const createResult = (outcome: VerificationResult['outcome']): VerificationResult => ({
  finishedMs: START_MS,
  outcome,
  replayed: { firstZxid: 0n, lastZxid: makeZxid(1, 1) },
  digestsCompared: 1,
  problem: outcome === 'failed' ? { file: null, message: 'log.1 is damaged' } : null,
});

/** Monitors a quiet ensemble whose verified, continuous backup has everything. Tests override parts of that state. */
function monitorBackup() {
  const servers = new SimulatedHealthEnsemble();
  const { monitor, target, clock, read } = createSimulatedHealthMonitor(servers, DEFAULT_ALERT_RULES, START_MS);
  const verified = createResult('verified');
  const archive = {
    manifest: {} as Partial<Manifest>,
    status: {} as Partial<RunStatus>,
    verification: { version: 1, results: [verified], lastVerified: verified } as BackupDocuments['verification'],
    read: (documents: BackupDocuments): Promise<BackupDocuments | null> => Promise.resolve(documents),
  };
  const readDocuments = (): Promise<BackupDocuments | null> => {
    const times = { startedMs: START_MS, heartbeatMs: clock.wallMs(), lastSuccessMs: clock.wallMs() };
    const run = { follow: true, state: 'running', intervalMs: null, error: null, hookError: null };
    const manifest = createManifest({ kind: 'local', label: '/data' }, [], START_MS);
    return archive.read({
      manifest: { ...manifest, snapshots: [createSnapshot(1, START_MS)], ...archive.manifest },
      status: { ...run, ...times, ...archive.status } as RunStatus,
      verification: archive.verification,
    });
  };
  Object.assign(target, { backup: { findArchive: async () => '/backups/orders', readDocuments } });
  /** Skips `afterMs`, polls for two minutes, and returns the notifications about the backup. */
  async function poll(afterMs = 0): Promise<string[]> {
    const notifications = [];
    for (const stepMs of [afterMs || 1, 30_000, MS_PER_MINUTE, 30_000])
      notifications.push(...(await read(stepMs)).notifications);
    return notifications
      .filter(({ alert }) => alert.rule.startsWith('backup'))
      .map(({ state, alert }) => `${state} ${alert.code}`);
  }
  return { servers, monitor, target, archive, poll };
}

test('a quiet ensemble is not a stale or unverified backup, even after an election', async () => {
  const { servers, poll } = monitorBackup();
  expect(await poll(9 * MS_PER_DAY)).toEqual([]);
  servers.elect(1);
  servers.all.forEach((server) => (server.counter = 0));
  expect(await poll()).toEqual([]);
});

test('a killed run raises an alert that fires and resolves while the ensemble is down', async () => {
  const { servers, archive, poll } = monitorBackup();
  servers.all.forEach((server) => (server.state = 'down'));
  archive.status = { heartbeatMs: START_MS, lastSuccessMs: START_MS };
  expect(await poll()).toEqual(['firing backupStopped']);
  archive.status = {};
  expect(await poll()).toEqual(['resolved backupStopped']);
});

test('a local ensemble that was stopped on purpose raises only backup alerts', async () => {
  const { servers, monitor, target, archive, poll } = monitorBackup();
  servers.all.forEach((server) => (server.state = 'down'));
  await poll();
  Object.assign(target, { stopped: true });
  archive.status = { state: 'stopped' };
  await poll();
  expect(monitor.alerts.firing.map(({ code }) => code)).toEqual(['backupStopped']);
});

test('a healthy run whose source server has fallen behind raises an alert until it catches up', async () => {
  const { servers, archive, poll } = monitorBackup();
  servers.at(3).counter = 9;
  expect(await poll()).toEqual(['firing backupBehind']);
  archive.manifest = { cursor: { zxid: makeZxid(1, 9), timeMs: START_MS, file: 'log.1', start: 0, end: 9 } };
  expect(await poll()).toEqual(['resolved backupBehind']);
});

test.each([
  ['a run from cron', 'local', { follow: false, state: 'finished' }, 25],
  ['a continuous run that exports every six hours', 'export', { intervalMs: 6 * MS_PER_HOUR }, 11],
] as const)('%s is stale only after it has missed its schedule', async (_name, kind, status, hours) => {
  const { servers, archive, poll } = monitorBackup();
  archive.manifest = { source: { kind, label: '' } };
  archive.status = { ...status, lastSuccessMs: START_MS };
  servers.at(3).counter = 9;
  expect([await poll(hours * MS_PER_HOUR), await poll(2 * MS_PER_HOUR)]).toEqual([[], ['firing backupStale']]);
});

test('an error, a failed hook and a failed verification are separate alerts, and escape their messages', async () => {
  const { monitor, archive, poll } = monitorBackup();
  const problem = { message: 'disk \u001b[2Jfull', sinceMs: START_MS };
  archive.status = { error: problem, hookError: problem };
  const results = [createResult('verified'), createResult('failed'), createResult('checksumsOnly')];
  archive.verification = { version: 1, results, lastVerified: createResult('verified') };
  expect(await poll()).toEqual(['firing backupFailed', 'firing backupHookFailed', 'firing backupVerificationFailed']);
  expect(formatHealthFinding(monitor.alerts.firing[0]!).why).toMatch(/orders failed: disk [ -~]+\[2Jfull\.$/);
});

test('checksums alone do not count as a verification, and a verification of older data expires', async () => {
  const unproven = monitorBackup();
  unproven.archive.verification = { version: 1, results: [createResult('checksumsOnly')], lastVerified: null };
  expect(await unproven.poll()).toEqual(['firing backupNeverVerified']);
  const { archive, poll } = monitorBackup();
  archive.manifest = { snapshots: [createSnapshot(5, START_MS)] };
  expect([await poll(MS_PER_DAY), await poll(MS_PER_DAY)]).toEqual([[], ['firing backupUnverified']]);
});

test('a gap raises an alert for a day', async () => {
  const { archive, poll } = monitorBackup();
  archive.manifest = {
    snapshots: [createSnapshot(1, START_MS - MS_PER_HOUR), createSnapshot(5, START_MS)],
    gaps: [{ afterZxid: makeZxid(1, 1), reason: 'purged', recordedMs: START_MS }],
  };
  expect([await poll(), await poll(MS_PER_DAY)]).toEqual([['firing backupGap'], ['resolved backupGap']]);
});

test.each([
  ['backupMissing', () => Promise.resolve(null)],
  ['backupUnreadable', () => Promise.reject(new Error('permission denied'))],
])('%s fires without resolving the alerts that can no longer be checked', async (code, read) => {
  const { archive, poll } = monitorBackup();
  archive.status = { state: 'stopped' };
  await poll();
  archive.read = read;
  expect(await poll()).toEqual([`firing ${code}`]);
});

test('rules of version 1 get the backup rules, and are written as version 3', () => {
  const { rules } = parseAlertRules('version 1\nwatches off\n');
  expect(rules.settings['backup-stale'].on).toBe(true);
  expect(formatAlertRules(rules, false)).toBe('version 3\nwatches off\n');
  expect(formatAlertRules(rules, true)).toMatch(/^version 3\n[^]*\nbackup-gap for 0 s\n$/);
  expect(formatAlertRules(parseAlertRules('Backup-Overdue > 2 h').rules, false)).toBe(
    'version 3\nbackup-overdue > 2 h for 0 s\n',
  );
});

test.each<[string, Partial<Manifest>, Partial<RunStatus>]>([
  ['backupSourceDown', {}, { sourceState: 'down' }],
  ['backupSourceDown', {}, { sourceState: 'down', follow: false, state: 'finished' }],
  ['backupDamaged', { snapshots: [{ ...createSnapshot(1, START_MS), path: 'a', damagedMs: START_MS }] }, {}],
  ['backupIncomplete', { exports: [{ znodes: 1, unreadable: 1 } as ArchivedExport] }, {}],
  ['backupOtherEnsemble', { committed: { zxid: makeZxid(7, 1), timeMs: 0, file: 'log.1', start: 0, end: 9 } }, {}],
])('%s fires although the last run and the last verification succeeded', async (code, manifest, status) => {
  const { archive, poll } = monitorBackup();
  Object.assign(archive, { manifest, status });
  expect(await poll()).toEqual([`firing ${code}`]);
});

function createCronBackup(sourceState: RunStatus['sourceState'], created: number | null) {
  const verified = createResult('verified');
  const snapshot = {
    ...createSnapshot(1, 0),
    oldestZnode: created === null ? null : { zxid: makeZxid(1, created), timeMs: 0 },
  };
  const run = { follow: false, state: 'finished', startedMs: 0, lastSuccessMs: 0, error: null, hookError: null };
  const documents: BackupDocuments = {
    manifest: { ...createManifest({ kind: 'local', label: '/data' }, [], 0), snapshots: [snapshot] },
    status: { ...run, sourceState } as RunStatus,
    verification: { version: 1, results: [verified], lastVerified: verified },
  };
  return { findArchive: async () => '/backups/orders', readDocuments: async () => documents };
}

test.each([
  ['its source has confirmed it', 'serving', 1, 'ok'],
  ['its source may have stopped', 'unknown', 1, 'unknown backupFreshness'],
  ['it shares no znode with the ensemble', 'serving', null, 'unknown backupUncompared'],
] as const)('the check of a verified backup from cron, if %s', async (_name, sourceState, created, result) => {
  const servers = new SimulatedHealthEnsemble();
  const backup = createCronBackup(sourceState, created);
  expect((await simulateHealthCheck(servers, { backup, czxid: makeZxid(1, 1) })).results['backup']).toBe(result);
});

test.each<[string, Partial<ZooKeeper>, string]>([
  ['fails', { getChildren: () => Promise.reject(new ConnectionLostError('reset', false)) }, 'a read failed: '],
  ['has no session', { state: 'connecting' }, 'znodes cannot be read without a session'],
])('if the comparison with the ensemble %s, the backup check gives that reason', async (_name, client, reason) => {
  const backup = createCronBackup('serving', 1);
  const { text } = await simulateHealthCheck(new SimulatedHealthEnsemble(), { backup, client });
  expect(text.split('\n').find((line) => /Cannot verify.*backup/.test(line))).toContain(reason);
});

test('a comparison with the ensemble that takes too long is reported as a timeout', async () => {
  const clock = createFakeClock();
  const { signal } = new AbortController();
  const hang = () => new Promise(() => undefined);
  const client = { state: 'connected', chroot: '', forPurpose: () => ({ exists: hang }) } as unknown as ZooKeeper;
  const reader = new BackupArchiveReader();
  const reading = await reader.read(createCronBackup('serving', 1), clock, signal);
  const identified = reader.identify(reading, client, clock, signal);
  await clock.advance(10_000);
  expect((await identified)?.comparisonFailure).toEqual({ kind: 'timeout', ms: 10_000 });
});

test.each([
  ['warning', [createSnapshot(1, START_MS)]],
  ['error', []],
])('a damaged archive is %s, depending on whether a recovery point is left', async (severity, intact) => {
  const { monitor, archive, poll } = monitorBackup();
  archive.manifest = { snapshots: [{ ...createSnapshot(0, START_MS), path: 'a', damagedMs: START_MS }, ...intact] };
  await poll();
  expect(monitor.alerts.firing.find(({ code }) => code === 'backupDamaged')?.severity).toBe(severity);
});
