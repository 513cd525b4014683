/** Lets a test type commands into the app's console and read the output. */

import type { ConsoleLine } from '#features/console/contract.ts';
import type { InteropTestApp } from '../services/app.ts';

export interface ConsoleOutput {
  /** The result lines that the commands printed. */
  readonly data: string[];
  /** The notes, diffs and prompts, joined by line breaks. */
  readonly notes: string;
  readonly error: string | null;
}

/** The answer to a prompt, or a function that runs while the prompt is open and returns the answer. */
type PromptAnswer = string | (() => Promise<string>);

export interface TestConsole {
  /** Runs the command text, and answers its prompts with `answers` in order. Any further prompt is declined. */
  type(text: string, ...answers: PromptAnswer[]): Promise<ConsoleOutput>;
  /** Runs the command text, confirms every prompt and returns the result lines. Throws if a command fails. */
  ok(text: string): Promise<string[]>;
  complete(text: string): Promise<string[]>;
  /** Returns the notes that the running command has printed so far. */
  readNotes(): string;
  readonly events: string[];
  readonly ids: { readonly consoleId: string; readonly connectionId: string };
}

let consoleCount = 0;

export function openTestConsole(app: InteropTestApp, connectionId: string): TestConsole {
  const ids = { consoleId: `console-${++consoleCount}`, connectionId };
  const events: string[] = [];
  let lines: ConsoleLine[] = [];
  let pendingAnswers: PromptAnswer[] = [];
  let answering = false;
  const getLineTexts = (all: readonly ConsoleLine[], ...kinds: string[]): string[] =>
    all
      .filter(({ kind }) => kinds.includes(kind))
      .flatMap(({ parts }) =>
        parts
          .map(({ text }) => text)
          .join('')
          .split('\n'),
      );
  async function answer(next: PromptAnswer = ''): Promise<void> {
    answering = true;
    const resolved = await (typeof next === 'string' ? Promise.resolve(next) : next());
    answering = false;
    await app.call('console.answer', { ...ids, answer: resolved });
  }
  app.services.events.on((event) => {
    if (event.name !== 'console.output' || event.payload.consoleId !== ids.consoleId) return;
    lines.push(...event.payload.lines);
    events.push(...getLineTexts(event.payload.lines, 'event'));
    if (event.payload.question !== null && !answering) void answer(pendingAnswers.shift());
  });
  const readNotes = (): string => getLineTexts(lines, 'note', 'removed', 'added').join('\n');
  async function type(text: string, ...answers: PromptAnswer[]): Promise<ConsoleOutput> {
    lines = [];
    pendingAnswers = answers;
    await app.call('console.run', { ...ids, text, language: 'en' });
    return {
      data: getLineTexts(lines, 'data'),
      notes: readNotes(),
      error: getLineTexts(lines, 'error').join('\n') || null,
    };
  }
  return {
    type,
    readNotes,
    events,
    ids,
    async ok(text) {
      const { data, error, notes } = await type(text, ...Array<string>(10).fill('y'));
      if (error !== null) throw new Error(`${text}\n${notes}\n${error}`);
      return data;
    },
    complete: async (text) => (await app.call('console.complete', { ...ids, text })).words,
  };
}
