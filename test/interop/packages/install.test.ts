/**
 * Runs `npm pack`, installs the tarball into an empty directory, and uses the installed Zooscope.
 *
 * The longer soak run also installs from a git URL, which builds the app. It then repeats both installs with npm 12,
 * which needs a newer Node and runs no install scripts by default. It also builds the container image.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { parsePrintedUrl, spawnCli } from '../../e2e/cli-process.ts';
import { buildContainerImage, startContainer } from '../../support/container-image.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { logInToWebHost } from '../../support/web-page.ts';
import { restoreExtraCaCertificates } from '../../support/registry.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { pickValueForRegularOrSoakRun, isSoakTestRun } from '../../support/soak.ts';

const REPOSITORY = fileURLToPath(new URL('../../..', import.meta.url));
const NODE_22 = '22.24.0';

/** Simulates a machine that can neither download nor compile the optional kerberos package. */
const NO_COMPILER_ENV = {
  npm_config_build_from_source: 'true',
  npm_config_nodedir: dirname(dirname(process.execPath)),
  CXX: 'false',
};

/** Disables registry requests that do not affect what is installed. */
const QUIET_NPM_ENV = { npm_config_audit: 'false', npm_config_fund: 'false', npm_config_update_notifier: 'false' };
/**
 * The timeout for an install from a git URL. Such an install runs `npm ci`, the build and the TypeScript compiler,
 * which takes minutes on a busy machine.
 */
const GIT_INSTALL_TIMEOUT_MS = 900_000;

restoreExtraCaCertificates();

describeWithPrerequisites(['registry'], 'installation with npm', () => {
  let folder: string;
  /** A git repository with a copy of this one's files. */
  let checkout: string;
  let tarball: string;
  let npm12Path: string;

  const run = (
    command: string,
    args: readonly string[],
    cwd: string,
    env: Readonly<Record<string, string>> = {},
  ): string =>
    execFileSync(command, args, {
      cwd,
      encoding: 'utf8',
      env: { ...process.env, ...NO_COMPILER_ENV, ...QUIET_NPM_ENV, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  const createEmptyDir = (name: string): string => {
    mkdirSync(join(folder, name));
    return join(folder, name);
  };

  beforeAll(() => {
    folder = createTemporaryDirectory();
    checkout = createEmptyDir('checkout');
    const files = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], REPOSITORY)
      .split('\0')
      .filter((file) => file !== '' && existsSync(join(REPOSITORY, file)));
    for (const file of [...files, 'out/main', 'out/preload', 'out/renderer'])
      cpSync(join(REPOSITORY, file), join(checkout, file), { recursive: true, preserveTimestamps: true });
    run('git', ['init', '--quiet'], checkout);
    // Only an install from a git URL needs the other files in the commit.
    run('git', ['add', isSoakTestRun ? '--all' : 'package.json'], checkout);
    run(
      'git',
      ['-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message', 'as it is'],
      checkout,
    );
    symlinkSync(join(REPOSITORY, 'node_modules'), join(checkout, 'node_modules'));
    const [{ filename }] = JSON.parse(run('npm', ['pack', '--json', '--silent'], checkout)) as [{ filename: string }];
    tarball = join(checkout, filename);
    if (isSoakTestRun) npm12Path = installNpm12();
  });
  afterAll(() => removeTemporaryDirectory(folder));

  /** Installs npm 12 and the Node version that it needs, and returns a PATH that finds both. */
  function installNpm12(): string {
    const newer = createEmptyDir('newer');
    writeFileSync(join(newer, 'package.json'), '{}');
    const node = `node-${process.platform === 'win32' ? 'win' : process.platform}-${process.arch}`;
    run('npm', ['install', '--silent', '--ignore-scripts', `${node}@${NODE_22}`, 'npm@12'], newer);
    return [join(newer, 'node_modules', node, 'bin'), join(newer, 'node_modules', '.bin'), process.env['PATH']].join(
      delimiter,
    );
  }

  const getPackageDir = (prefix: string): string => join(prefix, 'lib', 'node_modules', 'zooscope');

  test('the tarball contains the built app, docs and licences, and no sources', () => {
    const names = run('tar', ['tzf', tarball], folder)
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
        'out/renderer/licences.md',
        'out/renderer/licences-monaco-editor.txt',
        'out/renderer/licences-fonts.txt',
        'docs/transfer.md',
        'LICENSE',
      ]),
    );
    expect(names.filter((name) => /^(src|test|scripts|bench)\/|\.map$|(?<!\.d)\.ts$/.test(name))).toEqual([]);
    expect(run('git', ['status', '--porcelain', 'package.json'], checkout)).toBe('');
  });

  if (isSoakTestRun)
    test.skipIf(process.getuid?.() !== 0)(
      'the container image serves the app as its own user, is healthy, and stops on SIGTERM',
      async () => {
        const image = buildContainerImage(createEmptyDir('container'), tarball);
        const { child, getOutput, execute } = startContainer(image);
        onTestFinished(() => void child.kill('SIGKILL'));
        await expect.poll(getOutput, { timeout: 120_000 }).toMatch(/^Zooscope: http:\S+:7181\/\?token=/m);
        expect(getOutput()).toContain('this is a container');
        expect(execute('stat -c %U "$ZOOSCOPE_HOME"').stdout).toBe('node\n');
        const [, healthCheck] = image.config.Healthcheck.Test;
        expect(execute(healthCheck).status).toBe(0);
        expect(execute(`ZOOSCOPE_HOME=/tmp; ${healthCheck}`).status).toBe(1);
        const exited = once(child, 'exit');
        execute('kill 1');
        expect(await exited).toEqual([0, null]);
      },
      GIT_INSTALL_TIMEOUT_MS,
    );

  test("the client's declarations resolve without the sources", () => {
    const project = createEmptyDir('typed');
    const installed = join(project, 'node_modules', 'zooscope');
    mkdirSync(installed, { recursive: true });
    run('tar', ['xzf', tarball, '--strip-components=1'], installed);
    writeFileSync(
      join(project, 'use.mts'),
      `import { connect } from 'zooscope/client';
      const { stat } = await (await connect('zk1')).getData('/');
      export const zxid: bigint = stat.mzxid;
      // @ts-expect-error An unresolved type would be \`any\`, and would accept this.
      export const text: string = stat.mzxid;
      // @ts-expect-error An internal member is not declared.
      await (await connect('zk1')).readServerZnodeCount();`,
    );
    const compiler = join(REPOSITORY, 'node_modules/typescript-native/bin/tsc');
    const options = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023'];
    const types = ['--typeRoots', join(REPOSITORY, 'node_modules/@types'), '--types', 'node'];
    const { stdout, status } = spawnSync(process.execPath, [compiler, ...options, ...types, 'use.mts'], {
      cwd: project,
      encoding: 'utf8',
    });
    expect({ stdout, status }).toEqual({ stdout: '', status: 0 });
  });

  test.each(pickValueForRegularOrSoakRun({ regular: ['11'], soak: ['11', '12'] }))(
    'after npm %s installs the tarball, serve, ensemble, export and import work',
    async (npm) => {
      const prefix = createEmptyDir(`packed-${npm}`);
      const path = npm === '12' ? npm12Path : (process.env['PATH'] ?? '');
      // Otherwise, npm inherits the log level of `npm run --silent`, and prints nothing.
      const env = { PATH: path, npm_config_loglevel: 'notice' };
      const output = run('npm', ['install', '--global', '--prefix', prefix, tarball], folder, env);
      expect(output).toMatch(/added \d+ packages?/);
      expect(readdirSync(getPackageDir(prefix)).sort()).toEqual([
        'CHANGELOG.md',
        'LICENSE',
        'README.md',
        'README.zh-CN.md',
        'SECURITY.md',
        'bin',
        'docs',
        'node_modules',
        'out',
        'package.json',
        'resources',
      ]);
      for (const readme of ['README.md', 'README.zh-CN.md']) {
        const links = readFileSync(join(getPackageDir(prefix), readme), 'utf8').match(/(?<=\]\()(?!https:)[^)#]+/g);
        expect(links?.filter((link) => !existsSync(join(getPackageDir(prefix), link)))).toEqual([]);
      }

      const home = createEmptyDir(`home-${npm}`);
      const cli = { PATH: path, ZOOSCOPE_KEYCHAIN: 'no' };
      const program = join(getPackageDir(prefix), 'bin', 'zooscope.js');
      const serving = spawnCli(home, ['serve', '--port', '0'], cli, program);
      await expect.poll(() => parsePrintedUrl(serving.out()), { timeout: 20_000 }).toBeDefined();
      const address = parsePrintedUrl(serving.out()) as string;
      const { cookie } = await logInToWebHost(address);
      const load = async (path: string): Promise<string> =>
        (await fetch(new URL(path, address), { headers: { cookie } })).text();
      const page = await load('/');
      expect(page).toContain('<title>Zooscope</title>');
      const [script = ''] = /assets\/index-[\w-]+\.js/.exec(page) ?? [];
      expect((await load(`/${script}`)) === readFileSync(join(checkout, 'out/renderer', script), 'utf8')).toBe(true);
      serving.child.kill('SIGTERM');
      expect(await serving.ended).toBe(0);

      const ensemble = spawnCli(
        home,
        ['ensemble', '--servers', '1', '--client-port', '0', '--dir', join(home, 'ensemble'), '--json'],
        cli,
        program,
      );
      await expect.poll(ensemble.out, { timeout: 20_000 }).toContain('\n');
      const { connect } = JSON.parse(ensemble.out()) as { connect: string };
      const file = join(home, 'all.jsonl');
      const expectSuccess = async (...args: readonly string[]): Promise<void> => {
        const done = spawnCli(home, [...args, '--quiet'], cli, program);
        expect(await done.ended, done.err()).toBe(0);
      };
      await expectSuccess('export', connect, '/', '-o', file);
      await expectSuccess('import', file, connect, '/written');
      await expectSuccess('export', connect, '/written', '-o', `${file}.gz`);
      ensemble.child.kill('SIGTERM');
      expect(await ensemble.ended).toBe(0);
    },
  );

  if (!isSoakTestRun) return;

  test.each([
    ['11', []],
    ['12', ['--allow-git=root']],
  ])(
    'npm %s installs the app from a git URL',
    (npm, options) => {
      const prefix = createEmptyDir(`git-${npm}`);
      const env = npm === '12' ? { PATH: npm12Path } : {};
      run('npm', ['install', '--global', '--prefix', prefix, ...options, `git+file://${checkout}`], folder, env);
      const program = join(getPackageDir(prefix), 'bin', 'zooscope.js');
      expect(run(process.execPath, [program, '--version'], dirname(program))).toBe(
        `${locateAppFiles(REPOSITORY).version}\n`,
      );
      expect(existsSync(join(getPackageDir(prefix), 'out', 'renderer', 'index.html'))).toBe(true);
    },
    GIT_INSTALL_TIMEOUT_MS,
  );
});
