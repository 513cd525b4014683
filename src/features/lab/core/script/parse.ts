/**
 * Parses a Lab script into steps. Every error that can be detected statically is reported with its line number before
 * the script runs.
 */

import { joinMessages, type MessageText } from '#core/base/keyed-message.ts';
import { decodeTextFile } from '#core/values/text-file.ts';
import { tokenizeCommands, type CommandToken } from '#core/model/command-tokenizer.ts';
import { UsageError } from '#core/model/errors.ts';
import { isWindowsPathToken, getLocalFileNameFromToken } from '#core/model/windows-file-tokens.ts';
import { labErrors } from '../messages.ts';
import { formatScriptUsageHint, guessStepFromMistypedLine } from './suggestions.ts';
import { ENSEMBLE_SETUP_STEP_KINDS, type LabScriptStep } from './grammar.ts';
import { matchLabScriptStep, type ScriptSourceLine } from './match.ts';
import { LabScriptNameValidator } from './name-scope.ts';

export const MAX_LAB_SCRIPT_CHARS = 1_000_000;
/** The maximum size of a script file. No supported encoding needs more than 4 bytes per character. */
export const MAX_LAB_SCRIPT_BYTES = 4 * MAX_LAB_SCRIPT_CHARS;
export const MAX_REPORTED_SCRIPT_ERRORS = 20;
const MAX_QUOTED_LINE_CHARS = 120;

/**
 * Matches two arguments that a backslash has joined by accident, as in `D:\a\ D:\b`. The backslash at the end of the
 * folder name escapes the space.
 */
const MERGED_ARGUMENTS = /^[^'"]*\\ (?:[A-Za-z]:|[-/][-\w]|\\\\|\.\.?\\)/;

interface StepParseResult {
  readonly step: LabScriptStep | null;
  readonly why: MessageText | null;
}

export interface ScriptLineError extends ScriptSourceLine {
  readonly why: MessageText;
}

/** Creates one error that lists the script's invalid lines in order. */
export function createBadScriptError(errors: readonly ScriptLineError[]): UsageError {
  const messages = [...errors]
    .sort((a, b) => a.line - b.line)
    .slice(0, MAX_REPORTED_SCRIPT_ERRORS)
    .map(({ line, text, why }) => labErrors.atLine({ line, text: text.slice(0, MAX_QUOTED_LINE_CHARS), cause: why }));
  return new UsageError(
    'BadLabScript',
    joinMessages('line', [
      ...messages,
      ...(errors.length > messages.length ? [labErrors.moreErrors({ n: MAX_REPORTED_SCRIPT_ERRORS })] : []),
    ]),
  );
}

/**
 * The tokenizer treats backslashes as escapes. This function restores them in program arguments that look like Windows
 * paths.
 */
function withWindowsPaths(step: LabScriptStep, words: readonly CommandToken[]): StepParseResult {
  const args = words.slice(words.length - step.command.length);
  const command = args.map((word) => (isWindowsPathToken(word) ? getLocalFileNameFromToken(word, 'win32') : word.text));
  const isMerged = args.some(({ start, end }) => {
    const offset = words[0]?.start ?? 0;
    return MERGED_ARGUMENTS.test(step.text.slice(start - offset, end - offset));
  });
  return { step: { ...step, command }, why: isMerged ? labErrors.mergedArguments() : null };
}

/**
 * Parses one line. For an invalid line, `why` is the error message and `step` is the best guess at what the user meant.
 */
function parseStep(words: readonly CommandToken[], sourceLine: ScriptSourceLine, platform: string): StepParseResult {
  // Reject curly quotes, because they would become part of the text. A `never said` check for that text would then
  // always pass.
  if (words.some((word) => word.plain && /^[“”„‘’]/.test(word.text)))
    return { step: null, why: labErrors.curlyQuotes() };
  const step = matchLabScriptStep(words, sourceLine);
  if (step !== null) return platform === 'win32' ? withWindowsPaths(step, words) : { step, why: null };
  const intended = guessStepFromMistypedLine(words, sourceLine);
  return {
    step: intended,
    why:
      intended === null
        ? formatScriptUsageHint(words)
        : labErrors.mistypedStep({ line: intended.text.slice(0, MAX_QUOTED_LINE_CHARS) }),
  };
}

export const createScriptTooLongError = (): UsageError =>
  new UsageError('BadLabScript', labErrors.scriptTooLong({ n: MAX_LAB_SCRIPT_CHARS }));

/** @throws UsageError BadLabScript if the script is too long or is not text. */
export function decodeLabScriptFile(bytes: Uint8Array): string {
  if (bytes.length > MAX_LAB_SCRIPT_BYTES) throw createScriptTooLongError();
  const text = decodeTextFile(bytes, null, 'BadLabScript');
  if (text.length > MAX_LAB_SCRIPT_CHARS) throw createScriptTooLongError();
  return text;
}

/**
 * Parses a Lab script, and returns its errors instead of throwing them. Parsing stops when the limit on reported errors
 * is exceeded. If there is any error, the returned steps are only guesses and must not be run.
 *
 * @param platform The `process.platform` on which the script's programs are started.
 * @throws UsageError BadLabScript if the script is too long.
 */
export function parseLabScriptLeniently(
  script: string,
  knownNames: Iterable<string> = [],
  platform = 'linux',
): { readonly steps: LabScriptStep[]; readonly mistakes: ScriptLineError[] } {
  if (script.length > MAX_LAB_SCRIPT_CHARS) throw createScriptTooLongError();
  const names = new LabScriptNameValidator([...knownNames]);
  const steps: LabScriptStep[] = [];
  const errors: ScriptLineError[] = [];
  for (const [index, text] of script.split(/\r\n|\r|\n/).entries()) {
    const { commands, open } = tokenizeCommands(text);
    if (open !== null) {
      errors.push({ line: index + 1, text, why: labErrors.unterminated({ open }) });
      names.declareFromInvalidLine(
        text
          .trim()
          .split(/\s+/)
          .map((word) => ({ text: word, plain: true })),
      );
    }
    for (const words of open === null ? commands.filter(({ length }) => length > 0) : []) {
      if (errors.length > MAX_REPORTED_SCRIPT_ERRORS) return { steps, mistakes: errors };
      const sourceLine = { line: index + 1, text: text.slice(words[0]?.start, words.at(-1)?.end) };
      const { step, why: syntaxError } = parseStep(words, sourceLine, platform);
      const isMisplacedHeader =
        step !== null &&
        ENSEMBLE_SETUP_STEP_KINDS.includes(step.form) &&
        !ENSEMBLE_SETUP_STEP_KINDS.includes((steps.at(-1) ?? step).form);
      const why =
        syntaxError ??
        (step === null ? null : names.validate(step)) ??
        (isMisplacedHeader ? labErrors.misplacedSetting() : null);
      if (why !== null) errors.push({ ...sourceLine, why });
      if (step === null) names.declareFromInvalidLine(words);
      else {
        names.declare(step);
        steps.push(step);
      }
    }
    if (errors.length > MAX_REPORTED_SCRIPT_ERRORS) break;
  }
  return { steps, mistakes: errors };
}

/**
 * Parses a Lab script.
 *
 * @param knownNames The names that earlier scripts have declared.
 * @throws UsageError BadLabScript, which lists the invalid lines.
 */
export function parseLabScript(script: string, knownNames: Iterable<string> = []): LabScriptStep[] {
  const { steps, mistakes: errors } = parseLabScriptLeniently(script, knownNames);
  if (errors.length > 0) throw createBadScriptError(errors);
  return steps;
}
