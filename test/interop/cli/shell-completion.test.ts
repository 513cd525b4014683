/** Presses Tab in real shells, and checks the arguments that `zooscope` then receives. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { createTemporaryDirectory, killChildOnExit, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';

const CLI = join(import.meta.dirname, '../../../out/main/cli.js');
const AWKWARD_NAME = `west "1" it's $(touch ran)!`;

/** The text before the Tab, and the last argument afterwards. */
const CASES: readonly (readonly [typed: string, completed: string])[] = [
  ['expo', 'export'],
  ['cluster can', 'can-stop'],
  ['export zk1:2181 /a --overw', '--overwrite-file'],
  ['import a zk1:2181 /a --policy unch', 'unchanged'],
  ['ls --connection=ord', '--connection=orders:eu'],
  ['ls --connection orders:', 'orders:eu'],
  ['copy --connection-to we', AWKWARD_NAME],
  ['ls --connection "we', AWKWARD_NAME],
  ['connections export 订', '订单 生产'],
  ['import some', 'some file.jsonl'],
  ['open some', 'some file.jsonl'],
  ['sh zk1:2181 getAc', 'getAcl'],
];

let home: string;
let env: NodeJS.ProcessEnv;

beforeAll(() => {
  home = createTemporaryDirectory();
  mkdirSync(join(home, 'bin'));
  // This stand-in completes with the real command, and only records the last argument of any other call.
  const standIn = `#!/bin/sh
[ "$1" = completion ] && exec "${process.execPath}" "${CLI}" "$@"
for last; do :; done
printf '%s\\n' "$last" >> "${home}/calls"
`;
  writeFileSync(join(home, 'bin', 'zooscope'), standIn, { mode: 0o755 });
  writeFileSync(join(home, 'some file.jsonl'), '');
  const common = { ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, connectString: 'zk1:2181' };
  const profiles = ['orders:eu', AWKWARD_NAME, '订单 生产'].map((name, at) => ({ ...common, id: `p${at}`, name }));
  writeFileSync(join(home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
  const PATH = join(home, 'bin') + delimiter + process.env['PATH'];
  env = { PATH, HOME: home, ZOOSCOPE_HOME: home, TERM: 'vt100', LC_ALL: 'C.UTF-8', SHELL: '/bin/sh' };
  // Otherwise fish starts a background job that reads all manual pages.
  mkdirSync(join(home, '.local/share/fish/generated_completions'), { recursive: true });
});
afterAll(() => removeTemporaryDirectory(home));

const readCalls = (): string[] => readFileSync(join(home, 'calls'), 'utf8').split('\n').slice(0, -1);

/** Types the cases into an interactive shell on a terminal, each after the previous one has run. */
async function typeCases(shell: string, setUp: string): Promise<string[]> {
  writeFileSync(join(home, 'calls'), '');
  const child = spawn('script', ['-qec', shell, '/dev/null'], { cwd: home, env });
  killChildOnExit(child);
  let screen = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (screen += text));
  const closed = once(child, 'close');
  try {
    const lines = [`${setUp}; zooscope ready`, ...CASES.map(([typed]) => `zooscope ${typed}\t`)];
    for (const [index, line] of lines.entries()) {
      child.stdin.write(`${line}\n`);
      const count = (): number | string => (readCalls().length > index ? 'ran' : screen.slice(-500));
      await expect.poll(count, { timeout: 30_000 }).toBe('ran');
    }
    child.stdin.write('exit\n');
    await closed;
  } finally {
    child.kill('SIGKILL');
  }
  return readCalls().slice(1);
}

describeWithPrerequisites(['interactiveShells'], 'completion', () => {
  test.each([
    ['bash --norc', 'eval "$(zooscope completion bash)"'],
    ['zsh -f', 'eval "$(zooscope completion zsh)"'],
    ['fish', 'zooscope completion fish | source'],
  ])('works in %s', async (shell, setUp) => {
    expect(await typeCases(shell, setUp)).toEqual(CASES.map(([, completed]) => completed));
    expect(() => rmSync(join(home, 'ran'))).toThrow('ENOENT');
  });
});

describeWithPrerequisites(['powershell'], 'completion', () => {
  test('works in PowerShell', async () => {
    writeFileSync(join(home, 'calls'), '');
    const script = `zooscope completion powershell | Out-String | Invoke-Expression
        foreach ($line in $env:CASES -split "\`n") {
          $found = TabExpansion2 $line $line.Length
          Invoke-Expression ($line.Substring(0, $found.ReplacementIndex) + $found.CompletionMatches[0].CompletionText)
        }`;
    const lines = CASES.map(([typed]) => `zooscope ${typed}`).join('\n');
    await promisify(execFile)('pwsh', ['-NoProfile', '-Command', script], {
      cwd: home,
      env: { ...env, CASES: lines, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' },
    });
    expect(readCalls()).toEqual(CASES.map(([, completed]) => completed.replace(/^some/, './some')));
  });
});
