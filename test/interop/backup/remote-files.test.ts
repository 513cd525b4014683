/** Reads files through the real ssh, sshd and kubectl, with the tools of GNU and of BusyBox. */

import { spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync, readdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { createPlainTcpAccessSettings, type AccessSettings } from '#app/connections/contract/access.ts';
import type { RouteSettings } from '#app/shared/service/ports.ts';
import { parseBackupSource } from '#features/backup/core/source-address.ts';
import { formatCronLine, formatSystemdUnit } from '#features/backup/core/unattended.ts';
import { createRemoteShell, type RemoteFilesAddress } from '#features/backup/node/remote/open-remote-shell.ts';
import { RemoteFiles } from '#features/backup/node/remote/remote-files.ts';
import { RemoteShell } from '#features/backup/node/remote/remote-shell.ts';
import { createKubernetesError } from '#platform/routes/kubernetes/kubectl-failures.ts';
import { BASTION_KEY_PASSPHRASE, startBastion, type BastionServer } from '../../support/bastion.ts';
import { startFakeKubeApi, type FakeKubeApi } from '../../support/kube-api.ts';
import { startPasswordBastion } from '../../support/password-bastion.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';

const CONTENT = randomBytes(1_500_000);
const AWKWARD_NAME = `-a 'b' "c" $(touch x) \`d\` * \\ % 数据`;

describeWithPrerequisites(['sshd', 'kubectl', 'busybox'], 'files on another machine', () => {
  let home: string;
  let folder: string;
  let sshd: BastionServer;
  let kube: FakeKubeApi;
  const shells: RemoteShell[] = [];

  beforeAll(async () => {
    home = createTemporaryDirectory();
    folder = join(home, AWKWARD_NAME);
    for (const name of [AWKWARD_NAME, 'busybox', 'bin', 'empty']) mkdirSync(join(home, name));
    for (const name of ['log.1', 'snapshot.0', 'unrelated']) writeFileSync(join(folder, name), CONTENT);
    for (const tool of ['sh', 'dd', 'stat', 'ls'])
      symlinkSync(requirePrerequisites('busybox').busybox.command, join(home, 'busybox', tool));
    // This stands in for sudo, so that the test needs no entry in sudoers.
    const sudo = `[ "$*" = '-n -u zookeeper sh' ] && exec sh; echo 'sudo: a password is required' >&2; exit 1`;
    writeFileSync(join(home, 'bin/sudo'), `#!/bin/sh\n${sudo}\n`);
    chmodSync(join(home, 'bin/sudo'), 0o755);
    writeFileSync(join(home, 'banner'), 'Authorised use only\n');
    sshd = await startBastion(
      `Banner ${home}/banner`,
      `ForceCommand printf 'Welcome\\n12 34 log.5'; PATH=${home}/bin:$PATH; exec $SSH_ORIGINAL_COMMAND`,
    );
    sshd.addHost('zk1');
    kube = await startFakeKubeApi([1], { PATH: join(home, 'busybox') });
    for (const [name, value] of Object.entries({ ...kube.env, ZOOSCOPE_SSH_CONFIG: sshd.configFile }))
      vi.stubEnv(name, value);
  }, 60_000);
  afterEach(() => shells.splice(0).forEach((shell) => shell.close()));
  afterAll(async () => {
    kube?.stop();
    await sshd?.stop();
    removeTemporaryDirectory(home);
    vi.unstubAllEnvs();
  });

  function open(
    host: string,
    more: Partial<AccessSettings & Pick<RouteSettings, 'secrets'> & { sudoUser: string; container: string }> = {},
  ): RemoteFiles {
    const { source } = parseBackupSource(`${host}:/data`) as { source: RemoteFilesAddress };
    const route = { name: '', access: { ...createPlainTcpAccessSettings(), ...more }, secrets: more.secrets ?? {} };
    const shell = createRemoteShell(source, { route, sudoUser: null, container: null, dataDirectory: home, ...more });
    shells.push(shell);
    return new RemoteFiles(shell, host);
  }

  test.each([
    ['ssh with a login banner and GNU tools', 'zk1'],
    ['kubectl with BusyBox', 'kubectl://zk-0'],
  ])('%s lists and reads exact ranges under an awkward path, with one login', async (_, host) => {
    const before = sshd.countLogins();
    const files = open(host);
    const log = join(folder, 'log.1');
    expect(await Promise.all([folder, log, join(folder, 'no')].map((path) => files.getKind(path)))).toEqual([
      'folder',
      'file',
      null,
    ]);
    expect(await files.list(folder)).toMatchObject([
      { name: 'log.1', bytes: CONTENT.length },
      { name: 'snapshot.0', bytes: CONTENT.length },
    ]);
    for (const [offset, length] of [
      [0, 16],
      [4_095, 2],
      [70_001, 1_000_000],
      [1_499_990, 4_096],
      [9e9, 10],
    ] as const)
      // prettier-ignore
      expect(CONTENT.subarray(offset, offset + length).equals((await files.read(log, offset, length))!)).toBe(true);
    expect(await files.read(join(folder, 'log.2'), 0, 10)).toBeNull();
    expect(await files.list(join(home, 'empty'))).toEqual([]);
    expect(await files.list(join(home, 'no'))).toBeNull();
    await expect(files.read(folder, 0, 10)).rejects.toThrow(/Is a directory/);
    expect(readdirSync(folder)).toHaveLength(3);
    expect(sshd.countLogins() - before + kube.forwards.size).toBe(1);
  });

  test('a file that shrinks during a read yields a prefix, and the next read is intact', async () => {
    const files = open('zk1');
    const file = join(home, 'shrinking');
    writeFileSync(file, '');
    truncateSync(file, 30e6);
    await files.getKind(file);
    const reading = files.read(file, 0, 30e6);
    setTimeout(() => truncateSync(file, 5), 20);
    expect((await reading)?.every((byte) => byte === 0)).toBe(true);
    await vi.waitFor(async () => expect(await files.read(file, 0, 4_096)).toHaveLength(5));
  });

  test('after the connection to a pod is cut, a later read opens a new one', async () => {
    const files = open('kubectl://orders/zk-0', { container: 'zk' });
    await files.list(folder);
    const [first] = [...kube.forwards.keys()].slice(-1);
    first?.destroy();
    await vi.waitFor(async () => expect(await files.list(folder)).toHaveLength(2), { timeout: 45_000 });
    expect(kube.forwards.has(first!)).toBe(false);
  }, 60_000);

  test('sudo, a jump host and the passphrase of a key work together', async () => {
    const before = sshd.countLogins();
    const files = open(sshd.addHost('locked', { key: 'locked' }), {
      ssh: { destination: 'zk1', port: sshd.port },
      secrets: { ssh: BASTION_KEY_PASSPHRASE },
      sudoUser: 'zookeeper',
    });
    expect(await files.list(folder)).toHaveLength(2);
    expect(sshd.countLogins() - before).toBe(2);
  });

  test("the saved password of a jump host is not sent to the source's host", async () => {
    const target = await startPasswordBastion(join(sshd.folder, 'host'), 'secret', null);
    const host = sshd.addHost('asks', { port: target.port });
    const files = open(host, { ssh: { destination: 'zk1', port: null }, secrets: { ssh: 'secret' } });
    await expect(files.list(folder).finally(() => target.stop())).rejects.toMatchObject({ code: 'PromptUnavailable' });
    expect(target.given).not.toContain('secret');
  });

  test('each failure to start the shell names its cause', async () => {
    const list = (...args: Parameters<typeof open>): Promise<unknown> => open(...args).list(folder);
    await expect(list('zk1', { sudoUser: 'root' })).rejects.toThrow(/as root on zk1: sudo: a password is required\./);
    await expect(list(sshd.addHost('changed', { known: 'other' }))).rejects.toMatchObject({ code: 'HostKeyChanged' });
    await expect(list('kubectl://zk-9')).rejects.toThrow(/"zk-9" not found/);
    await expect(list('kubectl://zk-0', { sudoUser: 'root' })).rejects.toThrow(/"sudo": executable file not found/);
    expect(() => open('zk1', { sudoUser: 'a b' })).toThrow(/not a valid user name/);
  });

  test('a silent shell counts as dead, and failed attempts to reconnect back off', async () => {
    let nowMs = 0;
    const attemptsMs: number[] = [];
    const shell = new RemoteShell({
      host: 'zk1',
      sudoUser: null,
      loginTimeoutMs: 30_000,
      silenceTimeoutMs: 50,
      monotonicMs: () => nowMs,
      starter: {
        close: () => undefined,
        start() {
          if (attemptsMs.push(nowMs) > 1) return Promise.reject(createKubernetesError('KubeUnreachable', 'down'));
          const child = spawn('sh');
          const ended = new Promise<string>((resolve) => child.once('close', () => resolve('')));
          return Promise.resolve({ stdin: child.stdin, stdout: child.stdout, ended, stop: () => void child.kill() });
        },
      },
    });
    shells.push(shell);
    await expect(shell.run('sleep 2', 10)).rejects.toThrow(/did not respond/);
    for (; nowMs <= 50_000; nowMs += 500)
      await expect(shell.run(':', 10)).rejects.toMatchObject({ category: 'transient' });
    expect(attemptsMs).toEqual([0, 0, 1_000, 3_000, 7_000, 15_000, 30_000, 45_000]);
  });
});

describeWithPrerequisites(['systemd'], 'generated commands for unattended backups', () => {
  const args = [AWKWARD_NAME, '\\%', '%h', '$HOME', ';', ''];

  test('systemd-analyze accepts the unit without a warning', () => {
    const home = createTemporaryDirectory();
    const program = join(home, '100% $afe');
    symlinkSync(process.execPath, program);
    const unit = join(home, 'zooscope-backup.service');
    writeFileSync(
      unit,
      formatSystemdUnit({
        command: [program, ...args],
        user: 'root',
        directory: '/a b/100%',
        env: { A: AWKWARD_NAME },
      }),
    );
    const { status, stderr } = spawnSync('systemd-analyze', ['verify', unit], { encoding: 'utf8' });
    removeTemporaryDirectory(home);
    expect([status, stderr.split('\n').filter((line) => line.includes('zooscope-backup'))]).toEqual([0, []]);
  });

  test('the cron line gives the program its arguments unchanged', () => {
    const line = formatCronLine({ command: ['printf', '[%s]', ...args], user: null });
    // Cron removes the backslash before a percent sign, and ends the command at any other percent sign.
    const [command = ''] = line.replace(/\\.|%/g, (match) => ({ '\\%': '%', '%': '\n' })[match] ?? match).split('\n');
    const { stdout } = spawnSync('sh', ['-c', command.replace(/^(\S+ ){5}| >\/dev\/null$/g, '')], { encoding: 'utf8' });
    expect(stdout).toBe(args.map((word) => `[${word}]`).join(''));
  });
});
