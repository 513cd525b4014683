/**
 * Tests exports as users handle them: through pipes, edited by hand, and saved by other programs. The tests use a real
 * server and a shell.
 */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { CLI_PATH } from '../local-ensemble/launcher-support.ts';
import { runCliCommand, runCliExpectingSuccess } from './support.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'an export', () => {
  let servers: ServerGroupHandle;
  let connect: string;
  let zk: KazooClient;
  let home: string;
  let file: string;
  beforeAll(async () => {
    servers = await startApacheStandalone();
    connect = servers.connectString;
    zk = await startKazoo(connect);
    await zk.run(`
for path, data in (('/app/db', b'host=db-7\\n'), ('/app/bytes', bytes(range(256))), ('/app/\u00fc', b'')):
    zk.create(path, data, makepath=True)`);
    home = createTemporaryDirectory();
    file = join(home, 'app.jsonl');
    await runCliExpectingSuccess({ home }, 'export', connect, '/app', '-o', file);
  });
  afterAll(async () => {
    await zk?.close();
    await servers?.stopAll();
    removeTemporaryDirectory(home);
  });

  /** Runs a Bash line in which `$0 $1` is the CLI, `$2` is the server and `$3` is a temporary folder. */
  const runShell = (
    line: string,
  ): { readonly status: number | null; readonly stdout: string; readonly stderr: string } =>
    spawnSync('/bin/bash', ['-c', `set -o pipefail; ${line}`, process.execPath, CLI_PATH, connect, home], {
      encoding: 'utf8',
      env: { ...process.env, ZOOSCOPE_HOME: home },
    });

  test('leaves no temporary copy when its import is terminated while reading a pipe', () => {
    const result = runShell(`mkdir "$3/tmp"; mkfifo "$3/pipe"; TMPDIR="$3/tmp" "$0" "$1" import "$3/pipe" "$2" /never &
      for try in $(seq 600); do [ -e "$3"/tmp/*/export ] && break; sleep 0.1; done; kill $!; wait $!; echo $? $(ls "$3/tmp")`);
    expect(result.stdout).toBe('143\n');
  });

  test('can be piped into an import, compressed or not', async () => {
    const zooscope = '"$0" "$1"';
    const piped = runShell(`${zooscope} export "$2" /app -o - --gzip | ${zooscope} import - "$2" /piped`);
    expect(piped, piped.stderr).toMatchObject({ status: 0, stdout: expect.stringContaining('4 created') });
    const named = runShell(`${zooscope} import <(cat "$3/app.jsonl") "$2" /named`);
    expect(named, named.stderr).toMatchObject({ status: 0 });
    await runCliExpectingSuccess({ home }, 'diff', connect, '/piped', connect, '/named');
    await runCliExpectingSuccess({ home }, 'diff', file, connect, '/piped');
    expect(runShell(`(${zooscope} export "$2" /app -o -; echo "ended with $?" >&2) | true`).stderr).toMatch(
      /the reader closed the pipe[^]*ended with 4/,
    );
  });

  test('is refused with a hint after it has been edited, and accepted with the suggested flag', async () => {
    const edited = join(home, 'edited.jsonl');
    writeFileSync(edited, readFileSync(file, 'utf8').replace('db-7', 'db-number-8'));
    const refused = await runCliCommand({ home }, 'import', edited, connect, '/edited');
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('use --allow-edited') });
    await runCliExpectingSuccess({ home }, 'import', edited, connect, '/edited', '--allow-edited');
    expect((await zk.get('/edited/db')).data.toString()).toBe('host=db-number-8\n');
    const compared = await runCliCommand({ home }, 'diff', file, edited);
    expect(compared.err).toContain(`${edited}: line`);
  });

  test('compares as equal after a Windows editor saves it as UTF-16 with CRLF', async () => {
    const saved = join(home, 'saved.jsonl');
    writeFileSync(saved, `\ufeff${readFileSync(file, 'utf8').replaceAll('\n', '\r\n')}`, 'utf16le');
    await runCliExpectingSuccess({ home }, 'diff', file, saved);
  });
});
