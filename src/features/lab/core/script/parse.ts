/**
 * Parses a Lab script into steps. Every error that can be detected statically is reported with its line number before
 * the script runs.
 */

import { decodeTextFile, findGarbledLines } from '../../../../core/base/text-file.ts';
import { splitCommands, type CommandWord } from '../../../../core/model/command-words.ts';
import { UsageError } from '../../../../core/model/errors.ts';
import { isWindowsPath, toFileName } from '../../../../core/model/windows-words.ts';
import { advice, meantStep } from './advice.ts';
import { HEAD_FORMS, type Step } from './forms.ts';
import { matchStep, type Place } from './match.ts';
import { Names } from './names.ts';

export const SCRIPT_CHARS_MAX = 1_000_000;
/** No supported encoding needs more than 4 bytes per character. */
export const SCRIPT_BYTES_MAX = 4 * SCRIPT_CHARS_MAX;
export const MISTAKES_TOLD = 20;
const LINE_CHARS_SHOWN = 120;

/** An unquoted folder that ends with a backslash, followed by another path or an option: `D:\a\ D:\b`. */
const MERGED_ARGUMENTS = /^[^'"]*\\ (?:[A-Za-z]:|[-/][-\w]|\\\\|\.\.?\\)/;

interface ReadStep {
  readonly step: Step | null;
  readonly why: string | null;
}

export interface Mistake extends Place {
  readonly why: string;
}

/** Creates one error that lists the script's invalid lines in order. */
export function badScript(mistakes: readonly Mistake[]): UsageError {
  const told = [...mistakes]
    .sort((a, b) => a.line - b.line)
    .slice(0, MISTAKES_TOLD)
    .map(({ line, text, why }) => `line ${line}: “${text.slice(0, LINE_CHARS_SHOWN)}”: ${why}`);
  return new UsageError(
    'BadLabScript',
    [...told, ...(mistakes.length > told.length ? [`there are more mistakes than these ${MISTAKES_TOLD}`] : [])].join(
      '\n',
    ),
  );
}

/** On Windows, the arguments of a program that look like paths keep their backslashes. */
function withWindowsPaths(step: Step, words: readonly CommandWord[]): ReadStep {
  const args = words.slice(words.length - step.command.length);
  const command = args.map((word) => (isWindowsPath(word) ? toFileName(word, 'win32') : word.text));
  const isMerged = args.some(({ start, end }) => {
    const offset = words[0]?.start ?? 0;
    return MERGED_ARGUMENTS.test(step.text.slice(start - offset, end - offset));
  });
  const why = 'a backslash before a space joins two arguments: remove the backslash at the end of the folder name';
  return { step: { ...step, command }, why: isMerged ? why : null };
}

/**
 * Parses one line. For an invalid line, `why` is the error message and `step` is the best guess at what the user meant.
 */
function readStep(words: readonly CommandWord[], place: Place, platform: string): ReadStep {
  // Curly quotes would be read as ordinary characters, so a `never said` check would always pass.
  if (words.some((word) => word.plain && /^[“”„‘’]/.test(word.text)))
    return { step: null, why: 'curly quotes do not quote: type straight ones, as in "a b"' };
  const step = matchStep(words, place);
  if (step !== null) return platform === 'win32' ? withWindowsPaths(step, words) : { step, why: null };
  const meant = meantStep(words, place);
  return {
    step: meant,
    why:
      meant === null
        ? advice(words)
        : `there is no such step; did you mean “${meant.text.slice(0, LINE_CHARS_SHOWN)}”?`,
  };
}

export const scriptTooLong = (): UsageError =>
  new UsageError('BadLabScript', `a script has ${SCRIPT_CHARS_MAX} characters at most`);

/**
 * Decodes a script file in any encoding that text editors commonly use.
 *
 * @throws UsageError BadLabScript if the script is too long or contains invalid UTF-8.
 */
export function scriptText(bytes: Uint8Array): string {
  const file = decodeTextFile(bytes);
  if (file.text.length > SCRIPT_CHARS_MAX) throw scriptTooLong();
  const [garbled] = findGarbledLines(file);
  if (garbled !== undefined) {
    throw new UsageError('BadLabScript', `line ${garbled} is not UTF-8: save the script as UTF-8`);
  }
  return file.text;
}

/**
 * Reads on past mistakes, until there are more than are told. Where there is one, the steps are guesses and not to be run.
 *
 * @param platform the `process.platform` on which the script's programs are started
 * @throws UsageError BadLabScript when it is too long
 */
export function readLines(
  script: string,
  known: Iterable<string> = [],
  platform = 'linux',
): { readonly steps: Step[]; readonly mistakes: Mistake[] } {
  if (script.length > SCRIPT_CHARS_MAX) throw scriptTooLong();
  const names = new Names([...known]);
  const steps: Step[] = [];
  const mistakes: Mistake[] = [];
  for (const [index, text] of script.split(/\r\n|\r|\n/).entries()) {
    const { commands, open } = splitCommands(text);
    if (open !== null) {
      mistakes.push({ line: index + 1, text, why: `the line ends within ${open}` });
      names.guess(
        text
          .trim()
          .split(/\s+/)
          .map((word) => ({ text: word, plain: true })),
      );
    }
    for (const words of open === null ? commands.filter(({ length }) => length > 0) : []) {
      if (mistakes.length > MISTAKES_TOLD) return { steps, mistakes };
      const place = { line: index + 1, text: text.slice(words[0]?.start, words.at(-1)?.end) };
      const { step, why: unread } = readStep(words, place, platform);
      const late = step !== null && HEAD_FORMS.includes(step.form) && !HEAD_FORMS.includes((steps.at(-1) ?? step).form);
      const why =
        unread ?? (step === null ? null : names.amiss(step)) ?? (late ? 'it has to stand before the first step' : null);
      if (why !== null) mistakes.push({ ...place, why });
      if (step === null) names.guess(words);
      else {
        names.learn(step);
        steps.push(step);
      }
    }
    if (mistakes.length > MISTAKES_TOLD) break;
  }
  return { steps, mistakes };
}

/**
 * Parses a Lab script.
 *
 * @param knownNames The names that earlier scripts have declared.
 * @throws UsageError BadLabScript, which lists the invalid lines.
 */
export function parseScript(script: string, known: Iterable<string> = []): Step[] {
  const { steps, mistakes } = readLines(script, known);
  if (mistakes.length > 0) throw badScript(mistakes);
  return steps;
}
