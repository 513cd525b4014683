/** The console in the window: lines go in, and what they print comes as events. */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import { Count } from '../../app/contract/shapes.ts';

/** Characters of what is typed or pasted at once. */
export const CONSOLE_INPUT_MAX = 2_000_000;

/** A piece of a line; one with a path opens that node. */
export const ConsolePart = v.object({
  text: v.string(),
  path: v.optional(v.string()),
  strong: v.optional(v.literal(true)),
});
export type ConsolePart = v.InferOutput<typeof ConsolePart>;

export const ConsoleLine = v.object({
  kind: v.picklist(['data', 'event', 'note', 'error', 'removed', 'added', 'typed']),
  parts: v.array(ConsolePart),
});
export type ConsoleLine = v.InferOutput<typeof ConsoleLine>;

/** What may stand in the place of the last word, which begins at `start`. */
export const ConsoleOffers = v.object({ start: Count, words: v.array(v.string()) });
export type ConsoleOffers = v.InferOutput<typeof ConsoleOffers>;

/** Of lines that are shown, counted by `lineWeight`; older ones go. */
export const CONSOLE_LINES_MAX = 2_000;
/** What a line costs the window, in short lines. */
export const lineWeight = ({ parts }: ConsoleLine): number =>
  Math.ceil(parts.reduce((sum, { text }) => sum + 20 + text.length, 1) / 200);

/** The view chooses the id; the console lives until that view goes, or its connection is closed. */
const of = { consoleId: v.pipe(v.string(), v.maxLength(100)), connectionId: v.string() };
const Input = v.pipe(v.string(), v.maxLength(CONSOLE_INPUT_MAX));

export const consoleCommands = {
  /** Whether it writes depends on the text: the console itself refuses that on a read-only connection. Cancellable. */
  'console.run': command(
    'admin',
    v.object({ ...of, text: Input, language: v.picklist(['en', 'zh-CN']) }),
    v.object({ directory: v.string() }),
  ),
  'console.answer': command('admin', v.object({ ...of, answer: Input }), v.null()),
  'console.complete': command('read', v.object({ ...of, text: Input }), ConsoleOffers),
  /** What was typed on this connection, oldest first. */
  'console.history': command('read', v.object(of), v.array(v.string())),
};

export const consoleEvents = {
  /** `dropped`: lines before these that were too many to be shown. */
  'console.output': v.object({
    consoleId: v.string(),
    cleared: v.boolean(),
    dropped: Count,
    lines: v.array(ConsoleLine),
    progress: v.nullable(v.string()),
    question: v.nullable(v.string()),
  }),
};

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof consoleCommands> {}
  interface Events extends Readonly<typeof consoleEvents> {}
}
