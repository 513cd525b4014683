/** Rules for the GitHub workflows that actionlint does not check. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { configureSigning } from '../support/signing.ts';
import { MANUAL_PAGES, REPOSITORY_ROOT as ROOT } from '../support/manual/pages.ts';
import { createTemporaryDirectory } from '../support/process-guard.ts';

const { FILES_WITH_PLACEHOLDERS } = createRequire(import.meta.url)('../../scripts/lib/release-placeholders.mjs') as {
  FILES_WITH_PLACEHOLDERS: readonly string[];
};
const DIRECTORY = join(ROOT, '.github/workflows');
const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');

function createRepository(files: Readonly<Record<string, string>>): string {
  const root = createTemporaryDirectory();
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return root;
}

// Bash is required because the default shell on Windows is PowerShell, which splits the argument
// `-c.publish.provider=github` at the first dot.
test.each(readdirSync(DIRECTORY))('%s runs every step in bash', (name) => {
  const text = readFileSync(join(DIRECTORY, name), 'utf8');
  expect(text).toContain('\ndefaults:\n  run:\n    shell: bash\n');
  expect(text.match(/shell: (?!bash|none).*/g)).toBeNull();
});

test.each(readdirSync(DIRECTORY))('%s pins each action to a commit, and names its version', (name) => {
  const actions = readFileSync(join(DIRECTORY, name), 'utf8').match(/(?<=uses: )[^.].*/g) ?? [];
  expect(actions).not.toEqual([]);
  for (const action of actions) expect(action).toMatch(/@[\da-f]{40} # v\d+\.\d+\.\d+$/);
});

describe('the release notes', () => {
  function printNotes(changelog: string): { status: number | null; stdout: string; stderr: string } {
    const manifest = JSON.stringify({ version: '1.0.0', homepage: 'https://github.com/Acme/zk' });
    const cwd = createRepository({ 'package.json': manifest, 'CHANGELOG.md': changelog });
    return spawnSync(process.execPath, [join(ROOT, 'scripts/release-notes.mjs')], { cwd, encoding: 'utf8' });
  }

  test("are the version's section of the changelog, with its subsections", () => {
    const changelog = '# Changelog\n\n## 1.0.0\n\n### Fixed\n\n- A fix.\n\n## 1.0.0-rc.1\n\n- An older fix.\n';
    expect(printNotes(changelog)).toMatchObject({ status: 0, stdout: '### Fixed\n\n- A fix.\n' });
  });

  test.each([
    ['docs/undo.md#limits', 'https://github.com/Acme/zk/blob/v1.0.0/docs/undo.md#limits'],
    ['#100-rc1', 'https://github.com/Acme/zk/blob/v1.0.0/CHANGELOG.md#100-rc1'],
    ['https://semver.org', 'https://semver.org/'],
  ])('turn the link %s into %s', (link, url) => {
    expect(printNotes(`## 1.0.0\n\nSee [this](${link}).\n`).stdout).toBe(`See [this](${url}).\n`);
  });

  test('are refused if only a pre-release of the version has a section', () => {
    const { status, stderr } = printNotes('## 1.0.0-rc.1\n\n- A fix.\n');
    expect([status, stderr]).toEqual([1, expect.stringContaining('no section 1.0.0')]);
  });

  test('are refused while the version is named only by the upgrade steps of unreleased changes', () => {
    const { status, stderr } = printNotes('## Unreleased\n\n### Upgrading from 1.0.0\n\nA step.\n');
    expect([status, stderr]).toEqual([1, expect.stringContaining('no section 1.0.0')]);
  });
});

// After the owner has set the address, the files no longer have the placeholders that these tests need.
describe.runIf(read('package.json').includes('"private": true'))('before the first release', () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  let cwd = '';
  const readCopy = (file: string): string => readFileSync(join(cwd, file), 'utf8');
  function run(script: string, argument: string, env: NodeJS.ProcessEnv = {}): [number | null, string] {
    const args = [join(ROOT, 'scripts', script), argument];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
    return [status, stderr];
  }
  const check = (env: NodeJS.ProcessEnv = {}): unknown => run('check-release.mjs', `v${version}`, env);
  const failure = (text: string): unknown => [1, expect.stringContaining(text)];

  test('no page tells users to install the npm name', () => {
    // `npx --no` only runs what is already installed.
    const install = /\bnpx (?:(?!--no )-\S+ )*zooscope(?![\w-])|\bnpm (?:install|i) (?:-\S+ )*zooscope(?![\w-])/;
    expect(MANUAL_PAGES.filter((page) => install.test(read(page)))).toEqual([]);
  });

  test('setting the address is all that the release check requires', { tags: 'slow' }, () => {
    cwd = createRepository(
      Object.fromEntries(['package.json', ...FILES_WITH_PLACEHOLDERS].map((file) => [file, read(file)])),
    );
    writeFileSync(join(cwd, 'CHANGELOG.md'), `## Unreleased\n\n## ${version}\n`);
    expect(check()).toEqual(failure('CHANGELOG.md'));
    writeFileSync(join(cwd, 'CHANGELOG.md'), `## ${version}\n`);
    expect(check()).toEqual(failure('placeholder'));
    expect(run('set-repository.mjs', 'acme/zk')[0]).toBe(2);
    expect(run('set-repository.mjs', 'https://github.com/Acme/zk.git')).toEqual([0, '']);
    expect(check({ GITHUB_REPOSITORY: 'Acme/zk' })).toEqual([0, '']);
    expect(readCopy('build/electron-builder.yml')).toContain('appId: io.github.acme.Zooscope');
    expect(readCopy('docs/install.md')).toContain('git+https://github.com/Acme/zk');
    expect(JSON.parse(readCopy('package.json'))).not.toHaveProperty('private');
    expect(readCopy('package.json')).toContain('"git+https://github.com/Acme/zk.git"');
    expect(run('set-repository.mjs', 'https://github.com/other/zk')[0]).toBe(2);
    expect(check({ GITHUB_REPOSITORY: 'other/zk' })).toEqual(failure('provenance'));
    expect(run('check-release.mjs', 'v0.1.0')).toEqual(failure(`Use v${version}`));

    expect(run('set-repository.mjs', '--npm')).toEqual([0, '']);
    for (const page of ['README.md', 'README.zh-CN.md', 'docs/install.md'])
      expect(readCopy(page)).toContain('npx zooscope');
    expect(check()).toEqual(failure('PUBLISH_NPM'));
    expect(check({ PUBLISH_NPM: 'true' })).toEqual([0, '']);
  });
});

test('the release workflow publishes to a registry only if its variable is true', () => {
  expect(parse(read('.github/workflows/release.yml'))).toMatchObject({
    jobs: { npm: { if: "vars.PUBLISH_NPM == 'true'" }, container: { if: "vars.PUBLISH_CONTAINER == 'true'" } },
  });
});

test('the release workflow publishes to npm without a token, and only after the release check', () => {
  const text = read('.github/workflows/release.yml');
  expect(text).not.toMatch(/NPM_TOKEN|NODE_AUTH_TOKEN/);
  expect(parse(text)).toMatchObject({
    jobs: {
      package: { needs: expect.arrayContaining(['release-check']) as unknown },
      publish: { needs: 'package' },
      npm: { needs: 'publish', permissions: { 'id-token': 'write' } },
    },
  });
});

describe('signing for Windows', () => {
  const names = [...read('.github/workflows/package.yml').matchAll(/^ +(AZURE_\w+):/gm)].map(([, name]) => name!);
  const createEnv = (value: string): NodeJS.ProcessEnv => Object.fromEntries(names.map((name) => [name, value]));

  test("the workflow's variables are complete, and RELEASING.md names each", () => {
    expect(configureSigning('win', createEnv('x'), []).args).toHaveLength(4);
    expect(names.filter((name) => !read('RELEASING.md').includes(`\`${name}\``))).toEqual([]);
  });

  test('a run that is started by hand can sign, so that a wrong setting is found before the tag', () => {
    expect(parse(read('.github/workflows/package.yml'))).toHaveProperty('on.workflow_dispatch.inputs.sign');
  });

  test('unset variables, which a workflow passes as empty, give an unsigned package and a warning', () => {
    expect(configureSigning('win', { ...createEnv(''), WIN_CSC_LINK: '' }, [])).toEqual({
      args: [],
      message: expect.stringContaining('not signed') as unknown,
    });
  });

  test.each(names)('a missing %s stops the build', (name) => {
    const env = { ...createEnv('x'), [name]: '' };
    expect(configureSigning('win', env, [])).toEqual({ args: null, message: `to sign with Azure, also set ${name}` });
  });

  test('a signing hook needs no variable', () => {
    expect(configureSigning('win', {}, ['-c.win.signtoolOptions.sign=hook.cjs'])).toEqual({ args: [] });
  });
});

test('the app has the ID of its package, without which Windows shows no notifications', () => {
  const appId = /^appId: (.+)/m.exec(read('build/electron-builder.yml'))![1]!;
  expect(read('src/hosts/electron/main.ts')).toContain(
    `setAppUserModelId(app.isPackaged ? '${appId}' : process.execPath)`,
  );
});

test.runIf(process.platform === 'linux')('on GitHub, a failed Electron download has no fallback', () => {
  const script = 'scripts/install-electron.sh';
  const cwd = createRepository({ [script]: read(script), 'node_modules/electron/install.js': 'process.exit(1)' });
  // The cache is a file, so that a fallback could not install anything.
  const env = { ...process.env, GITHUB_ACTIONS: 'true', XDG_CACHE_HOME: '/dev/null', TMPDIR: '/dev/null' };
  const { status, stdout } = spawnSync('bash', [script], { cwd, env, encoding: 'utf8' });
  expect(stdout).not.toContain('conda-forge');
  expect(status).toBe(1);
});
