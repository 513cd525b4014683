/** Tests that `severity` agrees with the released field `tone` in the command line's output and input. */

import { expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { runHealthCommand } from '../../../../src/features/health/cli/run-health.ts';
import { createHealthFinding } from '../../../../src/features/health/core/rules/violations.ts';
import { toAlertEnvironmentVariables, toAlertMessage } from '../../../../src/features/health/service/alert-outbox.ts';
import { toLensReportJson } from '../../../../src/features/lenses/cli/format-lens.ts';
import { createCustomLens } from '../../../../src/features/lenses/core/custom/custom-lens.ts';
import {
  parseCustomLensFile,
  type CustomLensDefinition,
} from '../../../../src/features/lenses/core/custom/lens-file.ts';
import { LENS_READ_BUDGETS, LensReader } from '../../../../src/features/lenses/core/kit/reader.ts';
import { readLensReport } from '../../../../src/features/lenses/core/read-report.ts';
import { parseCliArguments } from '../../../../src/hosts/cli/command-line.ts';
import { startFakeKeeper } from '../../../support/keeper.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../support/process-guard.ts';
import { createFixtureLensSource } from '../../../support/products/tree-fixture.ts';
import { CANAL_TREE } from '../../../support/products/trees.ts';

const LEVELS = [
  ['wrong', 'error'],
  ['risky', 'warning'],
  ['note', 'info'],
] as const;

const parseLens = (level: object) =>
  parseCustomLensFile(
    JSON.stringify({
      version: 1,
      name: 'Mine',
      recognise: { children: ['destinations'] },
      findings: [{ ...level, title: 'Found', path: 'destinations' }],
    }),
  );

test.each(LEVELS)('a lens file with the tone %s equals one with the severity %s', async (tone, severity) => {
  const definition = parseLens({ severity });
  expect(parseLens({ tone })).toEqual(definition);
  const reader = new LensReader(createFixtureLensSource(CANAL_TREE), LENS_READ_BUDGETS.first);
  const lens = createCustomLens('mine', definition as CustomLensDefinition);
  const report = await readLensReport(reader, lens, '/otter/canal');
  expect(toLensReportJson(report!).findings).toMatchObject([{ tone, severity }]);
});

test.each([{}, { tone: 'wrong', severity: 'info' }, { severity: 'risky' }])(
  'a lens finding with %j is rejected',
  (level) => {
    expect(JSON.stringify(parseLens(level))).toMatch(/findings\[0\].*severity/);
  },
);

test.each(LEVELS)('an alert with the tone %s has the severity %s, also in the environment', (tone, severity) => {
  const alarm = { ...createHealthFinding('test', tone, [], {}), key: 'test', rule: 'test', sinceMs: 0 };
  const message = toAlertMessage('orders', { state: 'firing', atMs: 0, alarm });
  expect(message).toMatchObject({ tone, severity });
  expect(toAlertEnvironmentVariables(message)).toMatchObject({
    ZOOSCOPE_ALERT_SEVERITY: severity,
    ZOOSCOPE_ALARM_TONE: tone,
    ZOOSCOPE_ALERT_TEXT: message.text,
    ZOOSCOPE_ALARM_TEXT: message.text,
  });
});

interface CheckJson {
  readonly point: string;
  readonly state: string;
  readonly severity: string | null;
  readonly findings: readonly { readonly tone: string; readonly severity: string }[];
}

async function runCheck(...args: string[]): Promise<{ exitCode: number; checks: CheckJson[] }> {
  const command = parseCliArguments(['check', ...args, '--json'], '0');
  if (command.kind !== 'monitoring') throw new TypeError(JSON.stringify(command));
  const dataDirectory = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(dataDirectory));
  const decline = () => Promise.resolve(null);
  let output = '';
  const exitCode = await runHealthCommand({
    command,
    dataDirectory,
    env: {},
    terminal: { isTty: false, prompt: decline, askHidden: decline, print: () => undefined },
    logger: silentLogger,
    signal: new AbortController().signal,
    stdout: { write: (text: string) => (output += text) } as unknown as NodeJS.WriteStream,
    stderr: () => undefined,
  });
  return {
    exitCode,
    checks: output
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as CheckJson),
  };
}

test('check prints the severity of each result, and --fail-on sets the lowest severity that fails', async () => {
  // A server that allows only some four-letter commands causes an info finding.
  await using keeper = await startFakeKeeper('new', { commands: ['srvr', 'mntr', 'ruok'] });
  const { checks } = await runCheck(keeper.connectString);
  const severities = new Map<string, string>(LEVELS);
  for (const { state, severity, findings } of checks) {
    expect(severity).toBe(severities.get(state) ?? null);
    for (const finding of findings) expect(finding.severity).toBe(severities.get(finding.tone));
  }
  for (const [remaining, expected] of [
    ['warning', [0, 1, 1]],
    ['info', [0, 0, 1]],
  ] as const) {
    expect(checks.map(({ severity }) => severity)).toContain(remaining);
    const skipped = checks.filter(({ severity }) => severity !== remaining).map(({ point }) => point);
    const results = await Promise.all(
      ['error', 'warning', 'info'].map((level) =>
        runCheck(keeper.connectString, '--skip', skipped.join(), '--fail-on', level),
      ),
    );
    expect(results.map(({ exitCode }) => exitCode)).toEqual(expected);
  }
});
