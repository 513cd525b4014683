/** The report of a run: for people, and as JUnit XML. As JSON it is this record. */

import type { StepResult } from '../service/run-script.ts';

export interface LabReport {
  readonly version: 1;
  readonly file: string;
  readonly engine: string;
  readonly ok: boolean;
  readonly ms: number;
  readonly steps: readonly StepResult[];
  /** How many came after the one that failed. */
  readonly notRun: number;
  /** `ms` since the first server started. */
  readonly story: readonly { readonly ms: number; readonly text: string }[];
}

const seconds = (ms: number): string => (ms / 1_000).toFixed(2);

/** One step, as it ends. */
export function stepLine({ ok, line, text, ms, note }: StepResult): string {
  const head = `${ok ? 'ok  ' : 'FAIL'} ${seconds(ms).padStart(6)} s ${String(line).padStart(3)}  ${text}`;
  return note === '' ? `${head}\n` : `${head}  (${note})\n`;
}

export const storyText = (story: LabReport['story']): string =>
  story.map(({ ms, text }) => `${seconds(ms).padStart(11)} s  ${text}\n`).join('');

/** The last line. */
export function verdict({ file, steps, ms }: LabReport): string {
  const failed = steps.find(({ ok }) => !ok);
  if (failed !== undefined) return `${file}:${failed.line}: failed: ${failed.text}: ${failed.note}`;
  return `${file}: ${steps.length} ${steps.length === 1 ? 'step' : 'steps'} passed in ${seconds(ms)} s`;
}

const xml = (text: string): string =>
  text.replace(/[^\n\t\P{C}]/gu, '\ufffd').replace(/[<>&"]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Of a script that could not be begun: an error, where a step that fails is a failure. */
export function junitErrorXml(
  file: string,
  engine: string,
  { code, message }: { readonly code: string; readonly message: string },
): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuite name="zooscope lab" tests="1" failures="0" errors="1" time="0.00">',
    `  <testcase classname="lab.${engine}" name="${xml(file)}" time="0.00">`,
    `    <error type="${xml(code)}" message="${xml(`${file}: ${message.split('\n')[0]}`)}">${xml(message)}</error>`,
    '  </testcase>',
    '</testsuite>\n',
  ].join('\n');
}

/** The script is one test case. */
export function junitXml(report: LabReport): string {
  const { file, engine, ok, ms, steps, story } = report;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="zooscope lab" tests="1" failures="${ok ? 0 : 1}" errors="0" time="${seconds(ms)}">`,
    `  <testcase classname="lab.${engine}" name="${xml(file)}" time="${seconds(ms)}">`,
    ...(ok ? [] : [`    <failure message="${xml(verdict(report))}"/>`]),
    `    <system-out>${xml(`${steps.map(stepLine).join('')}\n${storyText(story)}`)}</system-out>`,
    '  </testcase>',
    '</testsuite>\n',
  ].join('\n');
}
