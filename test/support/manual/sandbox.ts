/**
 * The sandbox in which one code block of the manual runs: a new home folder with Zooscope installed, and a bash shell.
 * Requires a build.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '../process-guard.ts';
import type { ManualCommandExpectation } from './expected.ts';
import { findFirstCodeBlock, REPOSITORY_ROOT } from './pages.ts';
import type { UserManualTestFixtures } from './fixtures.ts';

const COMMAND_TIMEOUT_MS = 120_000;

export interface UserManualTestSandbox {
  readonly folder: string;
  readonly fixtures: UserManualTestFixtures;
  /** Writes a file, after replacing the manual's example hosts and paths with those of the fixtures. */
  write(name: string, text: string): void;
  /**
   * Runs a command line, after replacing its example hosts and paths, and asserts the expected result.
   *
   * @returns Everything that the command printed.
   */
  run(line: string, expected?: ManualCommandExpectation): Promise<string>;
}

/** Creates a sandbox for the current test, and removes it when the test finishes. It must be called inside a test. */
export function createUserManualTestSandbox(fixtures: UserManualTestFixtures): UserManualTestSandbox {
  const folder = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(folder));
  const env = {
    ...process.env,
    ...fixtures.env,
    HOME: folder,
    ZOOSCOPE_HOME: join(folder, 'home'),
    npm_config_offline: 'true',
    npm_config_update_notifier: 'false',
    no_proxy: '*',
    DISPLAY: undefined,
    WAYLAND_DISPLAY: undefined,
    PATH: [join(folder, 'node_modules/.bin'), process.env['PATH']].join(delimiter),
  };

  async function bash(line: string, { stays, says, exitCode = 0 }: ManualCommandExpectation = {}): Promise<string> {
    const child = spawn('bash', ['-eo', 'pipefail', '-c', `${stays ? 'exec ' : ''}${fixtures.substitute(line)}`], {
      cwd: folder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: COMMAND_TIMEOUT_MS,
    });
    killChildOnExit(child);
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => {
        printed += text;
        if (stays && !child.killed && says?.test(printed)) child.kill('SIGINT');
      });
    }
    await once(child, 'close');
    expect.soft(child.exitCode, `${line}\n${printed}`).toBe(exitCode);
    return printed;
  }

  const sandbox: UserManualTestSandbox = {
    folder,
    fixtures,
    write(name, text) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), fixtures.substitute(text), { mode: 0o700 });
    },
    async run(line, expected = {}) {
      const { given, plus = '', check, says } = expected;
      if (given !== undefined) await bash(given);
      const printed = (await bash(`${line} ${plus}`, expected)) + (check === undefined ? '' : await bash(check));
      if (says !== undefined) expect.soft(printed, line).toMatch(says);
      return printed;
    },
  };
  createExampleFiles(sandbox);
  return sandbox;
}

/** Creates the files that the manual's examples refer to. */
function createExampleFiles(sandbox: UserManualTestSandbox): void {
  const { folder, fixtures } = sandbox;
  cpSync(fixtures.keys, folder, { recursive: true });
  sandbox.write(
    'node_modules/.bin/zooscope',
    `#!/bin/sh\nexec '${process.execPath}' '${join(REPOSITORY_ROOT, 'out/main/cli.js')}' "$@"\n`,
  );
  symlinkSync(REPOSITORY_ROOT, join(folder, 'node_modules/zooscope'));
  symlinkSync(join(REPOSITORY_ROOT, 'examples/lock-service/service.mjs'), join(folder, 'service.mjs'));
  symlinkSync(fixtures.server.dataDir, join(folder, 'data'));
  sandbox.write('package.json', JSON.stringify({ scripts: { test: `zooscope sh "\${ZOOKEEPER_CONNECT:?}" ls /` } }));
  sandbox.write('zoo.cfg', 'dataDir=own-data\nclientPort=0\nclientPortAddress=127.0.0.1\n');
  sandbox.write('orders.rules', findFirstCodeBlock('rules'));
  const connections = [
    { name: 'orders', connectString: 'zk1' },
    { name: 'orders-prod', connectString: 'zk9', environment: 'production', readOnly: false },
  ];
  sandbox.write('saved.json', JSON.stringify({ format: 'zooscope-connections', version: 1, connections }));
}
