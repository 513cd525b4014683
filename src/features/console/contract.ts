/** Defines the calls of the UI console. The UI sends command lines and receives their output as events. */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { KeyedMessageSchema, CountSchema, TranslationSchema } from '../../app/shared/contract/shapes.ts';

/** The maximum number of characters in one typed or pasted input. */
export const MAX_CONSOLE_INPUT_LENGTH = 2_000_000;

export const QUOTING_MODES = ['default', 'shell', 'zkcli'] as const;

/** A segment of an output line. A segment with a `path` is a link to that znode. */
export const ConsoleLineSegment = v.object({
  text: v.string(),
  /** Present if `text` is a backend message in English, which the view must translate. */
  textKeyed: v.optional(KeyedMessageSchema),
  path: v.optional(v.string()),
  strong: v.optional(v.literal(true)),
  /** Set if `text` is a znode's data, which is shown unmasked because the user has asked for it. */
  isValue: v.optional(v.literal(true)),
});
export type ConsoleLineSegment = v.InferOutput<typeof ConsoleLineSegment>;

export const ConsoleLine = v.object({
  kind: v.picklist(['data', 'event', 'note', 'error', 'removed', 'added', 'typed']),
  parts: v.array(ConsoleLineSegment),
});
export type ConsoleLine = v.InferOutput<typeof ConsoleLine>;

/** The completions for the last word of the input, which begins at offset `start`. */
export const ConsoleCompletions = v.object({ start: CountSchema, words: v.array(v.string()) });
export type ConsoleCompletions = v.InferOutput<typeof ConsoleCompletions>;

/**
 * The maximum number of output lines shown. A long line counts as several lines (see `estimateConsoleLineRenderCost`). Older
 * lines are dropped.
 */
export const MAX_CONSOLE_LINES = 2_000;
/** Estimates the cost of rendering a line, as an equivalent number of short lines. */
export const estimateConsoleLineRenderCost = ({ parts }: ConsoleLine): number =>
  Math.ceil(parts.reduce((sum, { text }) => sum + 20 + text.length, 1) / 200);

/**
 * The fields that identify a console. The UI chooses `consoleId`. The console exists until that UI disconnects or the
 * connection is closed.
 */
const consoleRefFields = { consoleId: v.pipe(v.string(), v.maxLength(100)), connectionId: v.string() };
/** What decides the meaning of a command. The UI sends it back, because it outlives a console whose link has dropped. */
const ConsoleContext = v.object({ directory: v.string(), quoting: v.picklist(QUOTING_MODES) });
export type ConsoleContext = v.InferOutput<typeof ConsoleContext>;
const consoleInputFields = { ...consoleRefFields, context: v.optional(ConsoleContext) };
const InputSchema = v.pipe(v.string(), v.maxLength(MAX_CONSOLE_INPUT_LENGTH));

export const consoleCommands = {
  /**
   * Runs the commands that the user entered. The call can be cancelled. It is also allowed on a read-only connection,
   * because the console checks each command itself and rejects those that write.
   */
  'console.run': defineCommand(
    'admin',
    v.object({
      ...consoleInputFields,
      text: InputSchema,
      ...TranslationSchema.entries,
      templates: v.optional(TranslationSchema.entries.templates),
    }),
    ConsoleContext,
  ),
  'console.answer': defineCommand('admin', v.object({ ...consoleRefFields, answer: InputSchema }), v.null()),
  'console.complete': defineCommand('read', v.object({ ...consoleInputFields, text: InputSchema }), ConsoleCompletions),
  /** Returns the command history of this connection, oldest first. */
  'console.history': defineCommand('read', v.object(consoleRefFields), v.array(v.string())),
};

export const consoleEvents = {
  /** Delivers new output. `dropped` is the number of earlier lines that were discarded because of the line limit. */
  'console.output': v.object({
    consoleId: v.string(),
    cleared: v.boolean(),
    dropped: CountSchema,
    lines: v.array(ConsoleLine),
    progress: v.nullable(v.string()),
    question: v.nullable(v.string()),
  }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof consoleCommands> {}
  interface Events extends Readonly<typeof consoleEvents> {}
}
