import { mkdtempSync, readdirSync, rmSync, existsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseCliArguments } from '#test/support/command-line.ts';
import { runTransfer, type TransferCliRunOptions } from '#features/transfer/cli/run-transfer.ts';
import { pickFreePort } from '#test/support/ports.ts';
import { UsageError, KeeperError, type ZooError } from '#core/model/errors.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import type {
  JobCounts,
  TransferJobDeps,
  JobResult,
  JobNodeResult,
  JobOptions,
  JobProgress,
  JobSpec,
} from '#core/transfer/api.ts';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'zooscope-cli-'));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

const NO_COUNTS: JobCounts = { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 };
const progress = (overrides: Partial<JobProgress> = {}): JobProgress => ({
  state: 'running',
  phase: 'running',
  nodes: 1234,
  nodesTotal: 5000,
  bytes: 1_500_000,
  counts: NO_COUNTS,
  leftOut: {},
  nodesPerSecond: 800,
  remainingMs: 61_000,
  elapsedMs: 2000,
  requests: 9,
  inFlight: 0,
  latencyMs: 1,
  sessionsLost: 0,
  at: null,
  ...overrides,
});
const createJobResult = (overrides: Partial<JobResult> = {}): JobResult => ({
  state: 'done',
  failure: null,
  resumable: true,
  progress: progress({ state: 'done', phase: 'finished' }),
  zxidBefore: 1n,
  zxidAfter: 0x10n,
  changed: 0,
  ...overrides,
});
const item = (overrides: Partial<JobNodeResult>): JobNodeResult => ({
  path: 'a/b',
  action: 'create',
  differences: [],
  reason: null,
  message: null,
  kind: 'persistent',
  dataLength: 3,
  ...overrides,
});

interface RecordedRun {
  out: string;
  err: string;
  work: JobSpec | null;
  options: JobOptions | null;
  cancelled: number;
  exits: number[];
}
type FakeJobRun = (deps: TransferJobDeps, signal: (exitCode: number) => void) => JobResult | Promise<JobResult>;

/** Runs a command line with a fake job whose behaviour the test defines. */
async function run(
  argv: readonly string[],
  runJob: FakeJobRun,
  overrides: Partial<TransferCliRunOptions> = {},
): Promise<RecordedRun & { code: number }> {
  const recorded: RecordedRun = { out: '', err: '', work: null, options: null, cancelled: 0, exits: [] };
  const command = parseCliArguments(argv, '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  let signal: (exitCode: number) => void = () => undefined;
  const output = {
    stdout: (text: string) => void (recorded.out += text),
    stderr: (text: string) => void (recorded.err += text),
  };
  const code = await runTransfer({
    command,
    dataDirectory: home,
    logger: { log: () => undefined },
    ...output,
    reportError: createErrorReporter(output, command.settings.json),
    columns: null,
    terminal: {
      isTty: false,
      prompt: () => Promise.resolve(null),
      askHidden: () => Promise.resolve(null),
      print: () => undefined,
    },
    env: {},
    onSignal: (fn) => {
      signal = fn;
      return () => undefined;
    },
    exitNow: (exitCode) => recorded.exits.push(exitCode),
    createJob: (work, options, deps) => {
      Object.assign(recorded, { work, options });
      return {
        progress: progress(),
        async run() {
          if ((await deps.log?.size()) === 0) await deps.log?.append(['job', 'progress']);
          return runJob(deps, (exitCode) => signal(exitCode));
        },
        pause: () => undefined,
        resume: () => undefined,
        cancel: () => (recorded.cancelled += 1),
        setNodesPerSecondMax: () => undefined,
      };
    },
    ...overrides,
  });
  return { ...recorded, code };
}
const COPY = ['copy', 'a:1', '/x', 'b:2', '/y'];
const failed = (failure: ZooError, overrides: Partial<JobResult> = {}): JobResult =>
  createJobResult({ state: 'stopped', failure, ...overrides });
const counts = (overrides: Partial<JobCounts>): Partial<JobResult> => ({
  progress: progress({ counts: { ...NO_COUNTS, ...overrides } }),
});

describe('the exit code', () => {
  test.each([
    ['all done', COPY, createJobResult(), 0],
    ['a node failed', COPY, createJobResult(counts({ create: 5, fail: 1 })), 1],
    [
      'a node was left for what it is',
      COPY,
      createJobResult({
        progress: progress({ counts: { ...NO_COUNTS, leave: 3 }, leftOut: { ephemeral: 2, unreadable: 1 } }),
      }),
      1,
    ],
    [
      'left by rule',
      COPY,
      createJobResult({
        progress: progress({ counts: { ...NO_COUNTS, leave: 3 }, leftOut: { ephemeral: 1, system: 1, vanished: 1 } }),
      }),
      0,
    ],
    ['diff: equal', ['diff', 'a', '/x', 'b', '/y'], createJobResult(counts({ same: 4 })), 0],
    ['diff: differs', ['diff', 'a', '/x', 'b', '/y'], createJobResult(counts({ same: 4, remove: 1 })), 1],
    ['a bad file', COPY, failed(new UsageError('BadExport', 'line 3: out of order'), { resumable: false }), 2],
    [
      'a file that was corrupted during the run',
      COPY,
      failed(new UsageError('BadExport', 'edited'), { resumable: false, ...counts({ create: 5 }) }),
      4,
    ],
    [
      'a file that is not there',
      ['import', 'no-such', 'a', '/x'],
      failed(new UsageError('FileFailed', 'no such file')),
      2,
    ],
    [
      'no room on the disk',
      ['export', 'a', '/x', '-o', 'f'],
      failed(new UsageError('FileFailed', 'the disk is full')),
      3,
    ],
    ['stopped and resumable', COPY, failed(new UsageError('Unreachable', 'a:1: not reached')), 3],
    ['stopped for good', COPY, failed(new KeeperError(-102, '/x'), { resumable: false }), 4],
    ['stopped at a node that differs', COPY, failed(new UsageError('Exists', '/y is there already')), 3],
    [
      'a dry run that finds that it would stop',
      [...COPY, '--dry-run'],
      failed(new UsageError('Exists', '/y is there already'), { resumable: false }),
      1,
    ],
    ['nothing there', COPY, failed(new KeeperError(-101, '/x')), 2],
  ] as const)('is correct for the case "%s"', async (_what, argv, result, code) => {
    expect((await run(argv, () => result)).code).toBe(code);
  });

  test('is 0 when --policy skip skips znodes', async () => {
    const leave = item({ action: 'leave', reason: 'exists', differences: ['data'] });
    const result = await run([...COPY, '--policy', 'skip'], ({ onItems }) => {
      onItems([leave, leave]);
      return createJobResult({ progress: progress({ counts: { ...NO_COUNTS, leave: 2 }, leftOut: { exists: 2 } }) });
    });
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining('skipped  /y/a/b  already exists') });
  });
});

test("the exit code is 1 if a znode's ACL was not transferred", async () => {
  for (const [reason, code] of [
    ['aclMasked', 1],
    ['aclNotSet', 1],
    ['changed', 0],
    [null, 0],
  ] as const) {
    const result = await run(COPY, ({ onItems }) => (onItems([item({ reason })]), createJobResult()));
    expect(result.code, String(reason)).toBe(code);
  }
});

describe('a recursive delete', () => {
  const DELETE = ['delete', 'a:1', '/app/old', '--recursive'];
  test('requires --yes or --dry-run without a terminal', async () => {
    expect(await run(DELETE, () => createJobResult())).toMatchObject({
      code: 2,
      work: null,
      err: expect.stringContaining('--yes'),
    });
    expect(await run([...DELETE, '--dry-run'], () => createJobResult())).toMatchObject({
      code: 0,
      options: { dryRun: true },
    });
    expect(await run([...DELETE, '--yes'], () => createJobResult())).toMatchObject({
      code: 0,
      work: { kind: 'delete', at: { path: '/app/old' } },
    });
  });
  test.each([
    ['old', 0],
    ['/app/old', 2],
    ['', 2],
    [null, 2],
  ])("prompts for the znode's name, and handles the answer %j", async (answer, code) => {
    let prompt = '';
    const terminal = {
      isTty: true,
      prompt: (question: string) => ((prompt = question), Promise.resolve(answer)),
      askHidden: () => Promise.resolve(null),
      print: () => undefined,
    };
    expect((await run(DELETE, () => createJobResult(), { terminal })).code).toBe(code);
    expect(prompt).toContain("Type the znode's name (old)");
  });
});

describe('an interrupted run', () => {
  const stop: FakeJobRun = async ({ log }) => {
    await log?.append(['begun']);
    return failed(new UsageError('Unreachable', 'gone'));
  };
  const readLogLines = async (deps: TransferJobDeps): Promise<string[]> => {
    const lines: string[] = [];
    for await (const line of deps.log?.read() ?? []) lines.push(line);
    return lines;
  };

  test('is resumed or restarted only with the matching flag', async () => {
    expect(await run(COPY, stop)).toMatchObject({
      code: 3,
      out: expect.stringContaining('run the same command with --resume'),
    });
    expect(await run(COPY, () => createJobResult())).toMatchObject({
      code: 2,
      work: null,
      err: expect.stringContaining('--resume'),
    });
    expect(await run(COPY, () => createJobResult())).toMatchObject({ code: 2, work: null });
    let lines: string[] = [];
    const captureLog: FakeJobRun = async (deps) => (
      (lines = await readLogLines(deps)),
      failed(new UsageError('Unreachable', 'again'))
    );
    await run([...COPY, '--resume', '--rate', '5'], captureLog);
    expect(lines).toStrictEqual(['job', 'progress', 'begun']);
    await run([...COPY, '--restart'], captureLog);
    expect(lines).toStrictEqual(['job', 'progress']);
    await run(COPY, stop);
    expect((await run([...COPY, '--resume'], () => createJobResult())).code).toBe(0);
    expect(readdirSync(join(home, 'transfers'))).toStrictEqual([]);
    expect(await run(COPY, () => createJobResult())).toMatchObject({ code: 0 });
  });

  test('leaves nothing to resume if it had not started work', async () => {
    const refused: FakeJobRun = async ({ log }) => {
      await log?.replace(['job']);
      return failed(new UsageError('Unreachable', 'a:1: not reached'));
    };
    expect(await run(COPY, refused)).toMatchObject({ code: 3, out: expect.not.stringContaining('--resume') });
    expect((await run(COPY, () => createJobResult())).code).toBe(0);
  });

  test('does not affect a different command', async () => {
    await run(COPY, stop);
    expect((await run(['copy', 'a:1', '/x', 'b:2', '/z'], () => createJobResult())).code).toBe(0);
    expect(await run([...COPY, '--no-acl'], () => createJobResult())).toMatchObject({ code: 0 });
    expect(await run(['move', 'a:1', '/x', 'b:2', '/y', '--resume'], () => createJobResult())).toMatchObject({
      code: 0,
      err: expect.stringContaining('Starting from the beginning'),
    });
  });

  test('--no-acl creates open znodes and warns; --inherit-acl does neither', async () => {
    const open = await run([...COPY, '--no-acl'], () => createJobResult());
    expect(open).toMatchObject({
      options: { acl: false, openAcl: true },
      err: expect.stringContaining('open to everyone'),
    });
    const inherited = await run([...COPY, '--inherit-acl'], () => createJobResult());
    expect(inherited.options).toMatchObject({ acl: false });
    expect(inherited.options).not.toHaveProperty('openAcl');
    expect(inherited.err).not.toContain('open to everyone');
  });

  test('does not apply after the input file has changed', async () => {
    const file = join(home, 'f');
    writeFileSync(file, 'one');
    const argv = ['import', file, 'a:1', '/x'];
    await run(argv, stop);
    writeFileSync(file, 'other');
    expect((await run(argv, () => createJobResult())).code).toBe(0);
  });

  test('is locked, so the same command cannot run twice concurrently', async () => {
    const result = await run(COPY, async () => {
      expect(await run(COPY, () => createJobResult())).toMatchObject({
        code: 2,
        err: expect.stringContaining('already running'),
      });
      return createJobResult();
    });
    expect(result.code).toBe(0);
  });

  test('is never recorded for a dry run or a diff', async () => {
    const runJob: FakeJobRun = (deps) => (expect(deps.log).toBeNull(), createJobResult());
    await run([...COPY, '--dry-run'], runJob);
    await run(['diff', 'a', '/x', 'b', '/y'], runJob);
    expect(existsSync(join(home, 'transfers'))).toBe(false);
  });
});

test('the first signal cancels the job cleanly, and the second exits immediately', async () => {
  const result = await run(COPY, (_deps, signal) => {
    signal(130);
    signal(130);
    return createJobResult({ state: 'cancelled' });
  });
  expect(result).toMatchObject({
    code: 130,
    cancelled: 1,
    exits: [130],
    err: expect.stringContaining('stopping after the outstanding requests complete'),
  });
  expect(readdirSync(join(home, 'transfers'))).toHaveLength(1);
});

test('the report lists the failures and a summary', async () => {
  const result = await run(COPY, ({ onItems, onProgress }) => {
    onProgress(progress());
    onItems([
      item({ action: 'fail', reason: 'NoAuth', message: 'not authorised\nat all' }),
      item({ action: 'leave', reason: 'ephemeral' }),
      item({ action: 'create' }),
      item({ action: 'create', reason: 'aclMasked' }),
    ]);
    return createJobResult({
      changed: 2,
      failure: new UsageError('X' as never, 'why'),
      state: 'stopped',
      progress: progress({
        nodes: 12_345,
        bytes: 2_500_000,
        elapsedMs: 61_000,
        counts: { ...NO_COUNTS, create: 12_000, fail: 1, leave: 344 },
        leftOut: { ephemeral: 344 },
        sessionsLost: 1,
      }),
    });
  });
  expect(result.out).toBe(`failed   /y/a/b  NoAuth: not authorised | at all
create   /y/a/b  reading the digest hashes of the ACL requires ADMIN permission
copy a:1 /x to b:2 /y: stopped (12,000 created, 344 skipped, 1 failed)
  skipped: 344 ephemeral
  2 znodes changed during the run, so the result is not a consistent snapshot
  sessions expired during the run: 1
  to continue, run the same command with --resume
`);
});

test('a dry run and a diff list every znode that differs', async () => {
  const runJob: FakeJobRun = ({ onItems }) => {
    onItems([
      item({}),
      item({ action: 'change', path: 'c', differences: ['data', 'acl'] }),
      item({ action: 'remove', path: '', kind: 'ttl' }),
      item({ action: 'same' }),
    ]);
    return createJobResult();
  };
  expect((await run([...COPY, '--dry-run'], runJob)).out).toContain(
    'create   /y/a/b  3 B\nupdate   /y/c  3 B  data, acl\ndelete   /y  3 B  ttl\ncopy',
  );
  expect((await run(['diff', 'f', 'a', '/x'], runJob)).out).toContain(
    'only in B  /a/b\ndiffers    /c  data, acl\nonly in A  /  ttl\ndiff A f, B a /x: done',
  );
});

test('--json prints one object per line', async () => {
  const result = await run([...COPY, '--json', '--quiet'], ({ onItems, onProgress }) => {
    onProgress(progress());
    onItems([item({}), item({ path: 'of\u2028two\u2029ends' })]);
    return failed(new UsageError('Unreachable', 'gone'));
  });
  // Also split at U+2028 and U+2029, because Node's readline treats them as line endings. They must not appear
  // unescaped.
  expect(result.out.trimEnd().split(/[\n\u2028\u2029]/)).toHaveLength(3);
  const lines = result.out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(lines).toMatchObject([
    { type: 'item', path: 'a/b', action: 'create' },
    { type: 'item', path: 'of\u2028two\u2029ends' },
    {
      type: 'end',
      state: 'stopped',
      resumable: true,
      zxidBefore: '0x1',
      zxidAfter: '0x10',
      failure: { code: 'Unreachable', message: 'gone' },
    },
  ]);
  expect(result.err).toBe('zooscope: gone\n');
  const refused = await run(['delete', 'a', '/x', '--recursive', '--json'], () => createJobResult());
  expect(JSON.parse(refused.out)).toMatchObject({ type: 'end', state: 'refused', failure: { code: 'NotConfirmed' } });
});

test('progress overwrites one line on a terminal, is sparse elsewhere, and is off with --quiet', async () => {
  const runJob: FakeJobRun = ({ onProgress, onItems }) => {
    onProgress(progress());
    onItems([]);
    onProgress(progress({ state: 'waiting', phase: 'verifying' }));
    return createJobResult();
  };
  const onTerminal = await run(COPY, runJob, { columns: 60 });
  expect(onTerminal.err.startsWith('\r1,234 znodes of 5,000 (24%), 800/s, 1.5 MB, 1:01 remaining\u001b[K')).toBe(true);
  expect(onTerminal.err).toContain('verifying');
  expect(onTerminal.err.endsWith('\r\u001b[K')).toBe(true);
  expect((await run([...COPY, '--no-archive'], runJob)).err).toBe(
    "zooscope: this copy is not recorded in the app's Activity view and cannot be undone\n" +
      'zooscope: verifying, 1,234 znodes of 5,000 (24%), 800/s, 1.5 MB, 1:01 remaining, waiting for the ensemble\n',
  );
  expect((await run([...COPY, '--quiet'], runJob, { columns: 80 })).err).not.toContain('nodes');
});

test('an import says that it cannot be undone only if its file exists', async () => {
  const file = join(home, 'app.jsonl');
  const runImport = () => run(['import', file, 'zk:2181', '/app', '--no-archive'], () => createJobResult());
  expect((await runImport()).err).not.toContain('cannot be undone');
  writeFileSync(file, '');
  expect((await runImport()).err).toContain('cannot be undone');
});

describe('an unreachable ensemble', () => {
  /** Uses the real job with a shorter connection timeout. */
  const shortTimeout: Partial<TransferCliRunOptions> = {
    createJob: (work, options, deps) => createTransferJob(work, options, { ...deps, patienceMs: 3_500 }),
  };
  const unusedJob: FakeJobRun = () => createJobResult();

  test('is reported with its reason once while waiting, and again at the end', async () => {
    const server = `127.0.0.1:${await pickFreePort()}`;
    const refused = `${server}: connection refused`;
    const { code, err, out } = await run(['export', server, '/x', '-o', join(home, 'f')], unusedJob, shortTimeout);
    expect(code).toBe(3);
    expect(err).toBe(
      `zooscope: waiting: ${refused}\nzooscope: cannot connect to ${server} within 4 s: no server responded. Last error: connection refused\n`,
    );
    expect(out).toContain('no znodes were processed');
    expect(out).not.toContain('cannot connect');
  });

  test('is identified as the first or the second ensemble', async () => {
    const one = `127.0.0.1:${await pickFreePort()}`;
    const other = `127.0.0.1:${await pickFreePort()}`;
    const { err } = await run(['diff', one, '/x', other, '/x'], unusedJob, { ...shortTimeout, columns: 200 });
    expect(err).toMatch(
      new RegExp(`\\rwaiting: (?:first ensemble: ${one}|second ensemble: ${other}): connection refused`),
    );
  });
});

test.each([
  [true, [], 10_000],
  [true, ['--timeout', '40'], 40_000],
  [false, [], undefined],
])('with a terminal (%s) and %j, the first connection has the limit %s ms', async (isTty, options, limit) => {
  const decline = () => Promise.resolve(null);
  const terminal = { isTty, prompt: decline, askHidden: decline, print: () => undefined };
  const { work } = await run([...COPY, ...options], () => createJobResult(), { terminal });
  expect(work).toMatchObject({ to: { source: { firstConnectTimeoutMs: limit } } });
});
