/**
 * Builds the Containerfile with buildah and runs the image, without a container engine or a registry. The base image is
 * a stand-in with BusyBox and Node on glibc, so musl and Alpine's packages are not tested. This needs root.
 */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { requirePrerequisites } from './requirements.ts';

const { installFromCondaForge } = createRequire(import.meta.url)('../../scripts/testing/tools.mjs') as {
  installFromCondaForge: (name: string, ...packages: string[]) => string;
};

const CONTAINERFILE = join(import.meta.dirname, '../../Containerfile');

export interface ContainerImage {
  /** The folder with the image's files. */
  readonly root: string;
  readonly config: {
    readonly Env: string[];
    readonly User: string;
    readonly WorkingDir: string;
    readonly Entrypoint: string[];
    readonly Cmd: string[];
    readonly Healthcheck: { readonly Test: [kind: string, command: string] };
  };
}

const run = (command: string, ...args: string[]): string =>
  execFileSync(command, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] }).trim();

function fillBaseImage(root: string, nodeMajor: string): void {
  const busybox = requirePrerequisites('busybox').busybox.command;
  const node = installFromCondaForge(`node-${nodeMajor}`, `nodejs=${nodeMajor}`);
  for (const name of ['bin', 'usr/bin', 'etc', 'tmp', 'proc', 'dev', 'home/node'])
    mkdirSync(join(root, name), { recursive: true });
  const libraries = [busybox, join(node, 'bin/node')].flatMap(
    (program) => spawnSync('ldd', [program], { encoding: 'utf8' }).stdout.match(/\/\S+(?= \(0x)/g) ?? [],
  );
  for (const file of libraries) {
    const target = file.startsWith(node) ? join('usr/local/lib', basename(file)) : file;
    cpSync(file, join(root, target), { dereference: true });
  }
  for (const name of ['bin/node', 'bin/npm', 'lib/node_modules'])
    cpSync(join(node, name), join(root, 'usr/local', name), { recursive: true, verbatimSymlinks: true });
  cpSync(busybox, join(root, 'bin/busybox'), { dereference: true });
  for (const name of run(busybox, '--list').split('\n'))
    if (name !== 'busybox') symlinkSync('busybox', join(root, 'bin', name));
  symlinkSync('/bin/env', join(root, 'usr/bin/env'));
  writeFileSync(join(root, 'bin/apk'), '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n');
  writeFileSync(join(root, 'etc/group'), 'root:x:0:\nnode:x:1000:\n');
  run('chmod', '1777', join(root, 'tmp'));
}

/** Keeps all images inside `folder`. */
export function buildContainerImage(folder: string, tarball: string): ContainerImage {
  const storage = ['--storage-driver=vfs', `--root=${join(folder, 'images')}`, `--runroot=${join(folder, 'run')}`];
  const buildah = (...args: string[]): string => run('unshare', '--net', 'buildah', ...storage, ...args);
  const [, base = '', nodeMajor = ''] = /^FROM (node:(\d+)\S*)/m.exec(readFileSync(CONTAINERFILE, 'utf8')) ?? [];
  const scratch = buildah('from', 'scratch');
  fillBaseImage(buildah('mount', scratch), nodeMajor);
  buildah('config', '--env=PATH=/usr/local/bin:/usr/bin:/bin', '--env=npm_config_offline=true', scratch);
  buildah('commit', '--rm', scratch, `docker.io/library/${base}`);
  const context = join(folder, 'context');
  cpSync(tarball, join(context, basename(tarball)));
  const options = ['--isolation=chroot', '--pull-never', '--format=docker', '--tag=zooscope'];
  buildah('build', ...options, `--file=${CONTAINERFILE}`, context);
  const { Docker } = JSON.parse(buildah('inspect', '--type=image', 'zooscope')) as { Docker: ContainerImage };
  return { root: buildah('mount', buildah('from', '--pull-never', 'zooscope')), config: Docker.config };
}

/** Starts the image's default command as process 1, in a network that has only loopback. */
export function startContainer({ root, config }: ContainerImage) {
  const enter = ['chroot', `--userspec=${config.User}:${config.User}`, root, '/bin/env', '-i', ...config.Env];
  const inFolder = [...enter, '/bin/sh', '-c', 'cd "$0" && exec "$@"', config.WorkingDir];
  const prepare = 'ip link set lo up && mount --bind /dev "$0/dev" && exec "$@"';
  const namespaces = ['--net', '--pid', '--fork', '--kill-child', `--mount-proc=${root}/proc`];
  const command = ['sh', '-c', prepare, root, ...inFolder, ...config.Entrypoint, ...config.Cmd];
  const child = spawn('unshare', [...namespaces, ...command], { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const findPid = (): number => Number(readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8'));
  return {
    child,
    getOutput: () => output,
    /** Runs a shell line in the container, as its user. */
    execute: (line: string) =>
      spawnSync('nsenter', [`--target=${findPid()}`, '--net', '--pid', '--mount', ...inFolder, 'sh', '-c', line], {
        encoding: 'utf8',
      }),
  };
}
