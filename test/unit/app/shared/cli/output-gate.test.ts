/** The commands that print without end, when their reader stalls. */

import { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { flushOutput, MAX_UNREAD_OUTPUT_BYTES } from '#app/shared/cli/output-gate.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { createJsonEventPrinter, createTextEventPrinter } from '#features/backup/cli/print-run-events.ts';
import { TerminalOutput } from '#features/console/cli/terminal-output.ts';
import { repeatWithDelay } from '#features/console/service/commands/scripting.ts';
import type { CommandInvocation } from '#features/console/service/invocation.ts';
import { HealthMonitorOutput } from '#features/health/cli/monitor-output.ts';
import type { TopCommand } from '#features/traffic/cli/command.ts';
import { createLiveOutput } from '#features/traffic/cli/live-output.ts';
import { createSimulatedHealthMonitor, SimulatedHealthEnsemble } from '#test/support/health/simulated-servers.ts';

afterEach(() => void vi.restoreAllMocks());

/** Replaces standard output with a stream whose buffer is full until `resume` is called. */
function stallStdout() {
  const lines: string[] = [];
  let release: ((error?: Error) => void) | undefined;
  const stream = new Writable({
    write(chunk: Buffer, _encoding, done) {
      if (release === undefined) release = done;
      else
        setImmediate(() => {
          lines.push(...String(chunk).split('\n').filter(Boolean));
          done();
        });
    },
  }).on('error', () => undefined);
  stream.write(Buffer.alloc(MAX_UNREAD_OUTPUT_BYTES));
  vi.spyOn(process, 'stdout', 'get').mockReturnValue(stream as typeof process.stdout);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const resume = (error?: Error): Promise<void> => {
    const flushed = flushOutput(stream);
    release?.(error);
    return flushed;
  };
  return { stream, lines, stderr, resume };
}

const createConsoleOutput = (): TerminalOutput => new TerminalOutput({ isTty: false } as Terminal);
function createWatchPrinter(text: string): () => void {
  const output = createConsoleOutput();
  return () => output.line({ kind: 'event', parts: [{ text }] });
}
async function createMonitorPrinter(): Promise<() => void> {
  const { read, monitor } = createSimulatedHealthMonitor(new SimulatedHealthEnsemble(1), undefined, 0);
  const output = new HealthMonitorOutput(process.stdout, true, { name: '', requests: 0 });
  const reading = await read(10_000);
  return () => output.print(reading, monitor.alerts, false);
}
const REPAIRED = { event: 'repaired', path: 'log.1' } as const;

test.each<[string, () => (() => void) | Promise<() => void>, string[]]>([
  ['a watch', () => createWatchPrinter('12:00:00  NodeCreated  /a'), []],
  ['a watch with --json', () => createWatchPrinter('{"event":"NodeCreated"}'), ['event']],
  ['monitor --json', createMonitorPrinter, ['type']],
  ['backup run', () => createTextEventPrinter().print.bind(null, REPAIRED), []],
  ['backup run --json', () => createJsonEventPrinter().bind(null, REPAIRED), ['event']],
])('%s drops records while the buffer is full, reports the gap and continues', async (_name, createPrinter, keys) => {
  const { stream, lines, stderr, resume } = stallStdout();
  const print = await createPrinter();
  for (let count = 0; count < 3; count++) print();
  expect(stream.writableLength).toBe(MAX_UNREAD_OUTPUT_BYTES);
  await resume();
  expect(stderr).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/warning: dropped 3 (events|readings),/));
  const gaps = lines.splice(0).map((line): unknown => JSON.parse(line));
  expect(gaps).toMatchObject(keys.map((key) => ({ [key]: 'outputGap', dropped: 3 })));
  print();
  await flushOutput(stream);
  expect(lines).toHaveLength(1);
});

test('the progress of a backup does not present its total as the size of one file', () => {
  const { stderr } = stallStdout();
  const { print } = createTextEventPrinter();
  vi.spyOn(performance, 'now').mockReturnValueOnce(Infinity);
  print({ event: 'progress', file: 'export', bytes: 124e6 });
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining('Copying export (124 MB in total since the start)'));
});

test('top skips its periodic report while the buffer is full', async () => {
  const { stderr, resume } = stallStdout();
  const deps = { stdout: vi.fn(), getReport: vi.fn(), footer: [], stop: vi.fn() };
  createLiveOutput({ json: false } as TopCommand, deps)?.update();
  await resume();
  expect(deps.stdout).not.toHaveBeenCalled();
  expect(stderr).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('dropped 1 report,'));
});

test('a repeating console command waits for the reader, and loses no result', async () => {
  const { lines, resume } = stallStdout();
  const output = createConsoleOutput();
  const host = { tools: { yieldToEventLoop: () => Promise.resolve() } };
  const call = { output, host, state: {}, signal: new AbortController().signal } as unknown as CommandInvocation;
  const print = vi.fn(() => output.line({ kind: 'data', parts: [{ text: 'result' }] }));
  const repeated = repeatWithDelay(call, 3, 0, print);
  await nextTurn();
  expect(print).toHaveBeenCalledOnce();
  await Promise.all([resume(), repeated]);
  expect(lines).toHaveLength(3);
});

test('no gap is reported if the reader has closed the pipe', async () => {
  const { stderr, resume } = stallStdout();
  createWatchPrinter('event')();
  await resume(new Error('EPIPE'));
  expect(stderr).not.toHaveBeenCalled();
});
