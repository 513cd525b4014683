/** Exports as people use them: through pipes, edited, saved by other programs. On a real server, in a shell. */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { CLI } from './ensemble-launcher-support.ts';
import { cli, cliWell } from './transfer-support.ts';

describeWith(['java', 'zookeeper', 'kazoo'], 'an export', () => {
  let servers: ServersHandle;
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
    home = temporaryDirectory();
    file = join(home, 'app.jsonl');
    await cliWell({ home }, 'export', connect, '/app', '-o', file);
  });
  afterAll(async () => {
    await zk?.close();
    await servers?.stopAll();
    removeTemporaryDirectory(home);
  });

  /** In it `$0 $1` is the command, `$2` the server, `$3` a folder. */
  const shell = (line: string): { readonly status: number | null; readonly stdout: string; readonly stderr: string } =>
    spawnSync('/bin/bash', ['-c', `set -o pipefail; ${line}`, process.execPath, CLI, connect, home], {
      encoding: 'utf8',
      env: { ...process.env, ZOOSCOPE_HOME: home },
    });

  test('leaves no copy behind when its import is ended while the pipe is read', () => {
    const ended = shell(`mkdir "$3/tmp"; mkfifo "$3/pipe"; TMPDIR="$3/tmp" "$0" "$1" import "$3/pipe" "$2" /never &
      for try in $(seq 600); do [ -e "$3"/tmp/*/export ] && break; sleep 0.1; done; kill $!; wait $!; echo $? $(ls "$3/tmp")`);
    expect(ended.stdout).toBe('143\n');
  });

  test('goes through pipes, packed or not', async () => {
    const zooscope = '"$0" "$1"';
    const piped = shell(`${zooscope} export "$2" /app -o - --gzip | ${zooscope} import - "$2" /piped`);
    expect(piped, piped.stderr).toMatchObject({ status: 0, stdout: expect.stringContaining('4 created') });
    const named = shell(`${zooscope} import <(cat "$3/app.jsonl") "$2" /named`);
    expect(named, named.stderr).toMatchObject({ status: 0 });
    await cliWell({ home }, 'diff', connect, '/piped', connect, '/named');
    await cliWell({ home }, 'diff', file, connect, '/piped');
    expect(shell(`(${zooscope} export "$2" /app -o -; echo "ended with $?" >&2) | true`).stderr).toMatch(
      /nobody reads it any more[^]*ended with 4/,
    );
  });

  test('with a host name replaced is refused with the way on, and then taken', async () => {
    const edited = join(home, 'edited.jsonl');
    writeFileSync(edited, readFileSync(file, 'utf8').replace('db-7', 'db-number-8'));
    const refused = await cli({ home }, 'import', edited, connect, '/edited');
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining('--edited takes it as it is') });
    await cliWell({ home }, 'import', edited, connect, '/edited', '--edited');
    expect((await zk.get('/edited/db')).data.toString()).toBe('host=db-number-8\n');
    const compared = await cli({ home }, 'diff', file, edited);
    expect(compared.err).toContain(`${edited}: line`);
  });

  test('saved by a Windows editor is the same', async () => {
    const saved = join(home, 'saved.jsonl');
    writeFileSync(saved, `\ufeff${readFileSync(file, 'utf8').replaceAll('\n', '\r\n')}`, 'utf16le');
    await cliWell({ home }, 'diff', file, saved);
  });
});
