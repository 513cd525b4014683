/** A console of the window, as a test types into it. */

import type { ConsoleLine } from '../../src/features/console/contract.ts';
import type { RealApp } from './services-app.ts';

export interface Printed {
  /** Results, a line each. */
  readonly data: string[];
  /** Notes, differences and questions. */
  readonly notes: string;
  readonly error: string | null;
}

/** An answer, or what happens while the question stands and gives one. */
type Answer = string | (() => Promise<string>);

export interface TestConsole {
  /** A question without an answer is declined. */
  type(text: string, ...answers: Answer[]): Promise<Printed>;
  /** The results of what must succeed; every question gets a yes. */
  ok(text: string): Promise<string[]>;
  complete(text: string): Promise<string[]>;
  readonly events: string[];
  readonly ids: { readonly consoleId: string; readonly connectionId: string };
}

let consoles = 0;

export function openConsole(app: RealApp, connectionId: string): TestConsole {
  const ids = { consoleId: `console-${++consoles}`, connectionId };
  const events: string[] = [];
  let lines: ConsoleLine[] = [];
  let waiting: Answer[] = [];
  let answering = false;
  const texts = (all: readonly ConsoleLine[], ...kinds: string[]): string[] =>
    all
      .filter(({ kind }) => kinds.includes(kind))
      .flatMap(({ parts }) =>
        parts
          .map(({ text }) => text)
          .join('')
          .split('\n'),
      );
  async function answer(next: Answer = ''): Promise<void> {
    answering = true;
    const given = await (typeof next === 'string' ? Promise.resolve(next) : next());
    answering = false;
    await app.call('console.answer', { ...ids, answer: given });
  }
  app.services.events.on((event) => {
    if (event.name !== 'console.output' || event.payload.consoleId !== ids.consoleId) return;
    lines.push(...event.payload.lines);
    events.push(...texts(event.payload.lines, 'event'));
    if (event.payload.question !== null && !answering) void answer(waiting.shift());
  });
  async function type(text: string, ...answers: Answer[]): Promise<Printed> {
    lines = [];
    waiting = answers;
    await app.call('console.run', { ...ids, text, language: 'en' });
    return {
      data: texts(lines, 'data'),
      notes: texts(lines, 'note', 'removed', 'added').join('\n'),
      error: texts(lines, 'error').join('\n') || null,
    };
  }
  return {
    type,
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
