/**
 * Packs Zooscope, installs the tarball into an empty directory, and uses it. A soak run also installs from a git URL,
 * which builds the app each time, and repeats both with npm 12, which needs a newer Node and runs no install scripts
 * by default.
 */

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { appFiles } from '../../src/app/node/app-files.ts';
import { addressIn, zooscope } from '../e2e/hosts-support.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { enterWeb } from '../support/web-page.ts';
import { restoreExtraCaCertificates } from '../support/registry.ts';
import { describeWith } from '../support/requirements.ts';
import { bySuite, isSoak } from '../support/soak.ts';

const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));
const NODE_22 = '22.24.0';
/** With the packages inside, some of which are the editor's. */
const PACKED_BYTES_MAX = 4_000_000;

/** A machine that neither fetches nor compiles the optional package kerberos. */
const NO_COMPILER = {
  npm_config_build_from_source: 'true',
  npm_config_nodedir: dirname(dirname(process.execPath)),
  CXX: 'false',
};

/** These requests to the registry have no bearing on what is installed. */
const QUIET_NPM = { npm_config_audit: 'false', npm_config_fund: 'false', npm_config_update_notifier: 'false' };
/** An install from a git URL runs `npm ci`, the build and the TypeScript compiler, which takes minutes on a busy machine. */
const GIT_INSTALL_TIMEOUT_MS = 900_000;

restoreExtraCaCertificates();

describeWith(['registry'], 'installed by npm', () => {
  let folder: string;
  /** What would be committed, in a folder of its own: packing changes files for a moment. */
  let checkout: string;
  let packed: string;
  let newerPath: string;

  const run = (
    command: string,
    args: readonly string[],
    cwd: string,
    env: Readonly<Record<string, string>> = {},
  ): string =>
    execFileSync(command, args, {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, ...NO_COMPILER, ...QUIET_NPM, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  const empty = (name: string): string => {
    mkdirSync(join(folder, name));
    return join(folder, name);
  };

  beforeAll(() => {
    folder = temporaryDirectory();
    checkout = empty('checkout');
    const files = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], REPOSITORY)
      .split('\0')
      .filter((file) => file !== '' && existsSync(join(REPOSITORY, file)));
    for (const file of [...files, 'out/main', 'out/preload', 'out/renderer'])
      cpSync(join(REPOSITORY, file), join(checkout, file), { recursive: true, preserveTimestamps: true });
    run('git', ['init', '--quiet'], checkout);
    run('git', ['add', '--all'], checkout);
    run(
      'git',
      ['-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message', 'as it is'],
      checkout,
    );
    symlinkSync(join(REPOSITORY, 'node_modules'), join(checkout, 'node_modules'));
    const [{ filename }] = JSON.parse(run('npm', ['pack', '--json', '--silent'], checkout)) as [{ filename: string }];
    packed = join(checkout, filename);
    if (isSoak) newerPath = installNpm12();
  });
  afterAll(() => removeTemporaryDirectory(folder));

  /** Returns a PATH that finds npm 12 and the Node that it needs. */
  function installNpm12(): string {
    const newer = empty('newer');
    writeFileSync(join(newer, 'package.json'), '{}');
    const node = `node-${process.platform === 'win32' ? 'win' : process.platform}-${process.arch}`;
    run('npm', ['install', '--silent', '--ignore-scripts', `${node}@${NODE_22}`, 'npm@12'], newer);
    return [join(newer, 'node_modules', node, 'bin'), join(newer, 'node_modules', '.bin'), process.env['PATH']].join(
      delimiter,
    );
  }

  const homeOf = (prefix: string): string => join(prefix, 'lib', 'node_modules', 'zooscope');

  test('the packed file has the built app, docs and licences, and nothing that it was made of', () => {
    expect(statSync(packed).size).toBeLessThan(PACKED_BYTES_MAX);
    const names = run('tar', ['tzf', packed], folder)
      .split('\n')
      .map((name) => name.replace(/^package\//, ''));
    expect(names).toEqual(
      expect.arrayContaining([
        'bin/zooscope.js',
        'out/main/cli.js',
        'out/main/server.js',
        'out/main/client.js',
        'out/client-types/hosts/library/client.d.ts',
        'out/renderer/index.html',
        'out/main/licences.md',
        'docs/transfer.md',
        'LICENSE',
      ]),
    );
    expect(names.filter((name) => /^(src|test|scripts|bench)\/|\.map$|(?<!\.d)\.ts$/.test(name))).toEqual([]);
    expect(run('git', ['status', '--porcelain', 'package.json'], checkout)).toBe('');
  });

  test.each(bySuite({ regular: ['11'], soak: ['11', '12'] }))(
    'from the packed file, by npm %s: it serves, has an ensemble, and exports from it',
    async (npm) => {
      const prefix = empty(`packed-${npm}`);
      const path = npm === '12' ? newerPath : (process.env['PATH'] ?? '');
      const said = run('npm', ['install', '--global', '--prefix', prefix, packed], folder, { PATH: path });
      expect(said).toMatch(/added \d+ packages?/);
      expect(readdirSync(homeOf(prefix)).sort()).toEqual([
        'LICENSE',
        'README.md',
        'bin',
        'docs',
        'node_modules',
        'out',
        'package.json',
        'resources',
      ]);

      const home = empty(`home-${npm}`);
      const cli = { PATH: path, ZOOSCOPE_KEYCHAIN: 'no' };
      const program = join(homeOf(prefix), 'bin', 'zooscope.js');
      const serving = zooscope(home, ['serve', '--port', '0'], cli, program);
      await expect.poll(() => addressIn(serving.out()), { timeout: 20_000 }).toBeDefined();
      const address = addressIn(serving.out()) as string;
      const { cookie } = await enterWeb(address);
      expect(await (await fetch(new URL(address).origin, { headers: { cookie } })).text()).toContain(
        '<title>Zooscope</title>',
      );
      serving.child.kill('SIGTERM');
      expect(await serving.ended).toBe(0);

      const ensemble = zooscope(
        home,
        ['ensemble', '--servers', '1', '--client-port', '0', '--dir', join(home, 'ensemble'), '--json'],
        cli,
        program,
      );
      await expect.poll(ensemble.out, { timeout: 20_000 }).toContain('\n');
      const { connect } = JSON.parse(ensemble.out()) as { connect: string };
      const file = join(home, 'all.jsonl');
      const good = async (...args: readonly string[]): Promise<void> => {
        const done = zooscope(home, [...args, '--quiet'], cli, program);
        expect(await done.ended, done.err()).toBe(0);
      };
      await good('export', connect, '/', '-o', file);
      await good('import', file, connect, '/written');
      await good('export', connect, '/written', '-o', `${file}.gz`);
      ensemble.child.kill('SIGTERM');
      expect(await ensemble.ended).toBe(0);
    },
  );

  if (!isSoak) return;

  test.each([
    ['11', []],
    ['12', ['--allow-git=root']],
  ])(
    'from a git address, by npm %s',
    (npm, options) => {
      const prefix = empty(`git-${npm}`);
      const env = npm === '12' ? { PATH: newerPath } : {};
      run('npm', ['install', '--global', '--prefix', prefix, ...options, `git+file://${checkout}`], folder, env);
      const program = join(homeOf(prefix), 'bin', 'zooscope.js');
      expect(run(process.execPath, [program, '--version'], dirname(program))).toBe(`${appFiles(REPOSITORY).version}\n`);
      expect(existsSync(join(homeOf(prefix), 'out', 'renderer', 'index.html'))).toBe(true);
    },
    GIT_INSTALL_TIMEOUT_MS,
  );
});
