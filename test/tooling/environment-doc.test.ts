/** Checks docs/reference/environment.md against the variables that the product's source names. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listCodeSpansInColumn, REPOSITORY_ROOT } from '../support/manual/pages.ts';

/** The names that users neither set nor read, each with its purpose. */
const UNDOCUMENTED_NAMES: Readonly<Record<string, string>> = {
  ZOOSCOPE_ASK_NODE: "passed to ssh's askpass program",
  ZOOSCOPE_ASK_PID: "passed to ssh's askpass program",
  ZOOSCOPE_ASK_PROGRAM: "passed to ssh's askpass program",
  ZOOSCOPE_ASK_SECRET: "passed to ssh's askpass program",
  ZOOSCOPE_ASK_SOCKET: "passed to ssh's askpass program",
  ZOOSCOPE_BATCH_COMMAND: 'passes a command line to cmd.exe',
  ZOOSCOPE_COMPLETION_LINE: 'set by the completion scripts',
  ZOOSCOPE_ENSEMBLE_DETACHED: 'marks the background process of a local ensemble',
  ZOOSCOPE_HEADER: 'a constant, not a variable',
  ZOOSCOPE_NODE_EXTRA_CA_CERTS: "set by the desktop package's launcher",
  ZOOSCOPE_NO_CONSOLE_INPUT: "set by the desktop package's launcher",
  ZOOSCOPE_RESTART: 'passes a restart command to its supervisor',
  ZOOSCOPE_STARTUP_TARGET: 'passes the arguments of the command to the desktop app',
  ZOOSCOPE_VALUE: "passes a file name to the editor's shell",
};

/** Matches a whole name, but not a prefix such as `ZOOSCOPE_ALERT_`. */
const OWN_NAME = /\bZOOSCOPE_[A-Z\d_]*[A-Z\d]\b/g;
/** The page explains these suffixes once, below its table. */
const SUFFIXES = /(_FROM|_TO)?(_FILE)?$/;

const documented = listCodeSpansInColumn('docs/reference/environment.md', 'variable');
const source = ['src', 'bin']
  .map((folder) => join(REPOSITORY_ROOT, folder))
  .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)))
  .filter((file) => /\.(ts|m?js|vue)$/.test(file))
  .map((file) => readFileSync(file, 'utf8'))
  .join('\n');

test("every variable of Zooscope's own is in the table, or is listed as internal", () => {
  const missing = [...new Set(source.match(OWN_NAME))].filter(
    (name) => !documented.includes(name) && !documented.includes(name.replace(SUFFIXES, '')),
  );

  expect(missing.sort()).toEqual(Object.keys(UNDOCUMENTED_NAMES).sort());
});

test("every variable of Zooscope's own in the table is in the source", () => {
  // The names of an alert's variables are built from its fields.
  const names = documented.filter((name) => name.startsWith('ZOOSCOPE_') && !name.startsWith('ZOOSCOPE_ALERT_'));

  expect(names.filter((name) => !source.includes(name))).toEqual([]);
});
