/** The console commands for scripting, most of which run or repeat other commands. */

import { parseDuration } from '#core/base/units.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { cancellableSleep, throwIfCancelled } from '#core/tasks/cancel.ts';
import { maskCommandPasswords } from '../../core/mask-command.ts';
import { createUsageError } from '../console-error.ts';
import type { ConsoleCommandGroup, CommandInvocation } from '../invocation.ts';
import type { ConsoleOutput } from '../ports.ts';
import { QUOTING_MODES } from '../../contract.ts';

/** The longest allowed delay in seconds. It stays well below the maximum that a timer supports. */
const MAX_SECONDS = 1_000_000;
const MAX_HISTORY_LINES_SHOWN = 50;

function parseDelayMs(call: CommandInvocation, name: string): number {
  const word = call.args.text(name);
  const ms = parseDuration(word, 's');
  if (ms === null || ms > MAX_SECONDS * 1_000) throw createUsageError('notSeconds', { word, most: MAX_SECONDS });
  return ms;
}

/**
 * Runs `action` repeatedly, with a pause between runs.
 *
 * @param times The number of runs, or 0 to repeat until the command is cancelled.
 */
export async function repeatWithDelay(
  call: CommandInvocation,
  times: number,
  pauseMs: number,
  action: () => Promise<void> | void,
): Promise<void> {
  for (let done = 0; (times === 0 || done < times) && !call.state.ended; done++) {
    if (done > 0)
      await (pauseMs > 0
        ? cancellableSleep(call.host.clock, pauseMs, call.signal)
        : call.host.tools.yieldToEventLoop());
    throwIfCancelled(call.signal);
    await action();
    await call.output.drain();
  }
}

/**
 * Runs each quoted argument as a separate command, as zk_shell does. Unquoted arguments form a single command, as in
 * `time ls /`.
 */
async function runNestedCommands(call: CommandInvocation): Promise<void> {
  const texts = call.args.texts('command');
  const isSingleCommand = call.args.words('command')[0]?.plain === true && !/\s/.test(texts[0] ?? '');
  if (isSingleCommand) return call.shell.runCommand(call.args.words('command'), call.scope);
  for (const text of texts) await call.shell.execute(text, call.scope);
}

async function time(call: CommandInvocation): Promise<void> {
  const startMs = call.host.clock.monotonicMs();
  await runNestedCommands(call);
  call.note('took', { seconds: ((call.host.clock.monotonicMs() - startMs) / 1_000).toFixed(3) });
}

/** Runs a command and returns its result lines as text instead of printing them. */
async function captureOutput(call: CommandInvocation, text: string): Promise<string> {
  const lines: string[] = [];
  const { output: outer } = call;
  const output: ConsoleOutput = {
    piped: true,
    canAsk: outer.canAsk,
    line: (line) =>
      line.kind === 'data' ? void lines.push(line.parts.map((part) => part.text).join('')) : outer.line(line),
    bytes: (data) => void lines.push(decodeUtf8(data)),
    progress: (message) => outer.progress(message),
    ask: (question, signal) => outer.ask(question, signal),
    drain: () => outer.drain(),
    clear: () => outer.clear(),
  };
  await call.shell.execute(text, { ...call.scope, output, flags: { ...call.scope.flags, json: false } });
  return lines.join('\n');
}

async function echo(call: CommandInvocation): Promise<void> {
  const words = call.args.texts('command');
  const [first = '', ...pieces] = call.args.text('text').split('%s');
  let text = first;
  for (const piece of pieces) text += (await captureOutput(call, words.shift() ?? '')) + piece;
  text = [text, ...words].join(' ');
  call.printResult(text, { text });
}

function history(call: CommandInvocation): void {
  const { lines, first } = call.state.history;
  const found = lines
    .map((line, at) => ({ number: first + at, line: maskCommandPasswords(line) }))
    .filter(({ line }) => line.includes(call.args.text('match')));
  for (const each of found.slice(-MAX_HISTORY_LINES_SHOWN)) call.printResult(`${each.number} - ${each.line}`, each);
}

function redo(call: CommandInvocation): Promise<void> {
  const { lines, first } = call.state.history;
  const line = lines[(call.args.integer(0, 'number') ?? 0) - first];
  if (line === undefined) throw createUsageError('noSuchLine');
  call.print('note', maskCommandPasswords(line));
  return call.shell.execute(line, call.scope);
}

function selectQuoting(call: CommandInvocation): void {
  const { args, state } = call;
  if (!args.has('mode')) return call.printResult(state.quoting, { quoting: state.quoting });
  const mode = QUOTING_MODES.find((each) => each === args.text('mode').toLowerCase());
  if (mode === undefined) throw createUsageError('oneOf', { flags: QUOTING_MODES.join(', ') });
  state.quoting = mode;
}

export const scriptingCommands: ConsoleCommandGroup = {
  quoting: { usage: '[mode]', needs: 'nothing', run: selectQuoting },
  history: { usage: '[match]', needs: 'nothing', run: history },
  redo: { usage: 'number', needs: 'nothing', run: redo },
  loop: {
    usage: 'repeat pause command...',
    needs: 'nothing',
    run: (call) =>
      repeatWithDelay(call, call.args.integer(0, 'repeat') ?? 1, parseDelayMs(call, 'pause'), () =>
        runNestedCommands(call),
      ),
  },
  time: { usage: 'command...', needs: 'nothing', run: time },
  sleep: {
    usage: 'seconds',
    needs: 'nothing',
    run: (call) => cancellableSleep(call.host.clock, parseDelayMs(call, 'seconds'), call.signal),
  },
  echo: { usage: '[text] [command...]', needs: 'nothing', run: echo },
  clear: { usage: '', needs: 'nothing', run: ({ output }) => output.clear() },
};
