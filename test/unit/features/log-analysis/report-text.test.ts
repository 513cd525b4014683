/** Tests that a report says each thing once and unambiguously. The messages are those of the embedded server. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatDiagnosis } from '#features/log-analysis/cli/format-diagnosis.ts';
import { analyseLogs } from '#features/log-analysis/node/analyse-logs.ts';
import { labelLogs } from '#features/log-analysis/view/log-labels.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

const logLine = (second: number, entry: string): string =>
  `${new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString()} zooscope: ${entry}\n`;
const analyse = (...lines: string[]) => analyseLogs([{ kind: 'text', name: 'server.log', text: lines.join('') }]);
const failToConnect = (reason: string): string =>
  logLine(43, `warn: cannot open channel to the election address of a member sid=2 reason="${reason}" seconds=13`);

const START =
  logLine(0, 'info: Starting quorum peer, myid=3') + logLine(1, 'info: Peer state changed: leading - broadcast');
const LOSS = logLine(30, 'info: stopped leading or following reason="too few followers are in sync to form a quorum"');

test('an ongoing outage is given no duration', async () => {
  expect(formatDiagnosis(await analyse(START, LOSS))).toContain('Impact: no quorum, the logs end without a leader\n');
});

test('a line of the evidence is not also unexplained, but the same message with another reason is', async () => {
  const stop = logLine(29, 'info: Connection broken for id 2, my id = 3');
  const report = await analyse(START, stop, LOSS, failToConnect('connection refused'), failToConnect('no buffers'));
  expect(report.incidents[0]?.evidence.at(-1)?.message).toContain('connection refused');
  expect(report.unexplainedErrors.map(({ cause }) => cause)).toEqual([expect.stringContaining('no buffers')]);
});

test('skipped data files are summarised right after a healthy result', async () => {
  const path = createTemporaryDirectory();
  for (const name of ['log.1', 'log.2']) writeFileSync(join(path, name), 'ZKLG\0\0\0\x02'.padEnd(64, '\0'));
  for (const name of ['myid', 'acceptedEpoch', 'currentEpoch']) writeFileSync(join(path, name), '1');
  writeFileSync(join(path, 'zk.log'), '[main] INFO org.apache.zookeeper.server.ZKDatabase - Snapshot taken\n');
  const result = await analyseLogs([{ kind: 'path', path }]);
  expect(result.problems).toHaveLength(2);
  expect(formatDiagnosis(result)).toMatch(
    /^No incident was found.\n\nProblems.*\n.*log\.1 was skipped.*\n.*skipped: 1\n/,
  );
});

test('a healthy result is not an all-clear if a log could not be read', async () => {
  const path = createTemporaryDirectory();
  writeFileSync(join(path, 'zk.log'), '[main] INFO org.apache.zookeeper.server.ZKDatabase - Snapshot taken\n');
  expect(formatDiagnosis(await analyseLogs([{ kind: 'path', path }]))).toMatch(/^No incident was found\.\n/);
  writeFileSync(join(path, 'zk.log.1.xz'), Buffer.from('fd377a585a000004', 'hex'));
  const result = await analyseLogs([{ kind: 'path', path }]);
  expect(formatDiagnosis(result)).toMatch(/^No incident was found in the part that could be read\.\n/);
});

test('added logs with the same name get different labels', () => {
  expect(labelLogs(['zk.log', 'zk.log'])).toEqual(['zk.log', 'zk.log (2)']);
  expect(labelLogs(['/x/a/logs/zk.log', 'C:\\b\\logs\\zk.log'])).toEqual(['a/logs/zk.log', 'b/logs/zk.log']);
});
