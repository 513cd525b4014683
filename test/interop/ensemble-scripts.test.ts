/** `zooscope ensemble` in scripts: for one command, and in the background. */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startKazoo } from '../support/kazoo.ts';
import { guardProcess, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import { CLI, launch, launchToEnd, processesOf, type Ready } from './ensemble-launcher-support.ts';
import { until } from './ensemble-support.ts';

describeWith(['kazoo'], 'zooscope ensemble in a script', () => {
  test('a command finds the ensemble in its environment; its exit code is kept, and nothing else', async () => {
    // Other test files create ensembles in the shared temporary directory at the same time.
    const temporary = temporaryDirectory();
    const command = 'echo "$ZOOKEEPER_CONNECT"; exit 7';
    const ended = await launchToEnd(['--servers', '1', '--exec', command], { env: { TMPDIR: temporary } });
    expect(ended).toMatchObject({ code: 7, out: expect.stringMatching(/^127\.0\.0\.1:\d+\n$/) });
    expect(readdirSync(temporary).filter((name) => name.startsWith('zooscope-ensemble-'))).toEqual([]);
    expect(await launchToEnd(['--servers', '1', '--exec', 'kill -KILL $$'])).toMatchObject({ code: 137 });
  });

  test('told to end, it tells the command, and stops when that has ended', async () => {
    const dir = temporaryDirectory();
    const launcher = launch([
      '--servers',
      '1',
      '--dir',
      dir,
      '--client-port',
      '0',
      '--exec',
      'trap "echo told; exit 5" TERM; echo runs >&2; while :; do sleep 0.1; done',
    ]);
    await until('the command runs', () => launcher.err().includes('runs'));
    expect(await launcher.stop()).toMatchObject({ code: 5, out: 'told\n' });
    expect(processesOf(dir)).toEqual([]);
  });

  test('in the background: the shell gets the answer at once, the end of a server is written down, and --stop ends the rest', async () => {
    const dir = join(temporaryDirectory(), 'of a script');
    const line = `R=$("$0" "$1" ensemble --detach --json --client-port 0 --dir "$2"); echo "$R"`;
    const ready = JSON.parse(
      execFileSync('/bin/sh', ['-c', line, process.execPath, CLI, dir], { encoding: 'utf8', timeout: 60_000 }),
    ) as Ready;
    try {
      await using kazoo = await startKazoo(ready.connect);
      await kazoo.create('/there', 'x');
      process.kill(ready.servers[2]?.pid ?? 0, 'SIGKILL');
      const log = join(dir, 'launcher.log');
      await until('it is written down', () => existsSync(log) && readFileSync(log, 'utf8').endsWith('\n'));
      expect(readFileSync(log, 'utf8')).toContain('server 3 (pid');
      const second = await launchToEnd(['--detach', '--dir', dir]);
      expect(second).toMatchObject({ code: 2, out: '', err: expect.stringContaining('end that one with --stop') });
      // As docs/ensemble.md says: it is not the launcher's, and ends with the rest all the same.
      const byHand = spawn(process.execPath, [CLI, 'server', ready.servers[2]?.config ?? ''], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      guardProcess(byHand);
      let said = '';
      byHand.stdout.setEncoding('utf8').on('data', (text: string) => (said += text));
      await until('it serves', () => /^serving on /m.test(said));
      expect(said).toMatch(
        /^(waiting for a quorum of server\.1, server\.2, server\.3; .*\n)?serving on 127\.0\.0\.1:\d+, data in .*\n$/,
      );
    } finally {
      expect(await launchToEnd(['--stop', '--dir', dir])).toEqual({ code: 0, out: '', err: '' });
    }
    expect(processesOf(dir)).toEqual([]);
    expect(
      spawnSync(process.execPath, [CLI, 'ensemble', '--stop', '--dir', `${dir}-not`], { encoding: 'utf8' }),
    ).toMatchObject({ status: 2 });
  });
});
