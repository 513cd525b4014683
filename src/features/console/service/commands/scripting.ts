/** The console commands for scripting, most of which run or repeat other commands. */

import { decodeUtf8 } from '../../../../core/base/text.ts';
import { pause, throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import { misuse } from '../console-error.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import type { ConsoleOutput } from '../ports.ts';
import { QUOTING_MODES } from '../quoting.ts';

/** The longest delay, chosen to stay well below the maximum that a timer supports. */
const SECONDS_MAX = 1_000_000;
const HISTORY_SHOWN_MAX = 50;

function millisecondsOf(call: Invocation, name: string): number {
  const word = call.args.text(name);
  if (!/^\d*\.?\d+$/.test(word) || Number(word) > SECONDS_MAX) throw misuse('notSeconds', { word, most: SECONDS_MAX });
  return Number(word) * 1_000;
}

/**
 * Runs `action` repeatedly, with a pause between runs.
 *
 * @param times The number of runs, or 0 to repeat until the command is cancelled.
 */
export async function repeat(
  call: Invocation,
  times: number,
  pauseMs: number,
  round: () => Promise<void> | void,
): Promise<void> {
  for (let done = 0; (times === 0 || done < times) && !call.state.ended; done++) {
    if (done > 0) await (pauseMs > 0 ? pause(call.host.clock, pauseMs, call.signal) : call.host.tools.breathe());
    throwIfCancelled(call.signal);
    await round();
  }
}

/**
 * Runs each quoted argument as a separate command, as zk_shell does. Unquoted arguments form a single command, as in
 * `time ls /`.
 */
async function runNamed(call: Invocation): Promise<void> {
  const texts = call.args.texts('command');
  const isOne = call.args.words('command')[0]?.plain === true && !/\s/.test(texts[0] ?? '');
  if (isOne) return call.shell.runCommand(call.args.words('command'), call.scope);
  for (const text of texts) await call.shell.execute(text, call.scope);
}

async function time(call: Invocation): Promise<void> {
  const startMs = call.host.clock.monotonicMs();
  await runNamed(call);
  call.note('took', { seconds: ((call.host.clock.monotonicMs() - startMs) / 1_000).toFixed(3) });
}

/** Runs a command and returns its result lines as text instead of printing them. */
async function resultOf(call: Invocation, text: string): Promise<string> {
  const lines: string[] = [];
  const { output: outer } = call;
  const output: ConsoleOutput = {
    piped: true,
    canAsk: outer.canAsk,
    line: (line) =>
      line.kind === 'data' ? void lines.push(line.parts.map((part) => part.text).join('')) : outer.line(line),
    bytes: (data) => void lines.push(decodeUtf8(data)),
    progress: (how) => outer.progress(how),
    ask: (question, signal) => outer.ask(question, signal),
    drain: () => outer.drain(),
    clear: () => outer.clear(),
  };
  await call.shell.execute(text, { ...call.scope, output, flags: { ...call.scope.flags, json: false } });
  return lines.join('\n');
}

async function echo(call: Invocation): Promise<void> {
  const words = call.args.texts('command');
  const [first = '', ...pieces] = call.args.text('text').split('%s');
  let text = first;
  for (const piece of pieces) text += (await resultOf(call, words.shift() ?? '')) + piece;
  text = [text, ...words].join(' ');
  call.result(text, { text });
}

function history(call: Invocation): void {
  const { lines, first } = call.state.history;
  const found = lines
    .map((line, at) => ({ number: first + at, line }))
    .filter(({ line }) => line.includes(call.args.text('match')));
  for (const each of found.slice(-HISTORY_SHOWN_MAX)) call.result(`${each.number} - ${each.line}`, each);
}

function redo(call: Invocation): Promise<void> {
  const { lines, first } = call.state.history;
  const line = lines[(call.args.integer(0, 'number') ?? 0) - first];
  if (line === undefined) throw misuse('noSuchLine');
  call.print('note', line);
  return call.shell.execute(line, call.scope);
}

function selectQuoting(call: Invocation): void {
  const { args, state } = call;
  if (!args.has('mode')) return call.result(state.quoting, { quoting: state.quoting });
  const mode = QUOTING_MODES.find((each) => each === args.text('mode').toLowerCase());
  if (mode === undefined) throw misuse('oneOf', { flags: QUOTING_MODES.join(', ') });
  state.quoting = mode;
}

export const scriptingCommands: CommandGroup = {
  quoting: { usage: '[mode]', needs: 'nothing', run: selectQuoting },
  history: { usage: '[match]', needs: 'nothing', run: history },
  redo: { usage: 'number', needs: 'nothing', run: redo },
  loop: {
    usage: 'repeat pause command...',
    needs: 'nothing',
    run: (call) =>
      repeat(call, call.args.integer(0, 'repeat') ?? 1, millisecondsOf(call, 'pause'), () => runNamed(call)),
  },
  time: { usage: 'command...', needs: 'nothing', run: time },
  sleep: {
    usage: 'seconds',
    needs: 'nothing',
    run: (call) => pause(call.host.clock, millisecondsOf(call, 'seconds'), call.signal),
  },
  echo: { usage: '[text] [command...]', needs: 'nothing', run: echo },
  clear: { usage: '', needs: 'nothing', run: ({ output }) => output.clear() },
};
