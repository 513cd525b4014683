/**
 * Tests the contents of the app archive in a desktop package. electron-builder packages it with a fake Electron binary,
 * so that Electron is not needed. The desktop suite runs the real packages.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { restoreExtraCaCertificates } from '../../support/registry.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { configureSigning } from '../../support/signing.ts';

const REPOSITORY = fileURLToPath(new URL('../../..', import.meta.url));

/**
 * The marker text that precedes the fuses (build-time feature flags) in the Electron binary. The value comes from the
 * package `@electron/fuses`. In the binary, the marker is followed by the fuse version and the number of fuses.
 */
const FUSE_SENTINEL = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX';
const HAS_DPKG = spawnSync('dpkg-deb', ['--version']).status === 0;

restoreExtraCaCertificates();

describeWithPrerequisites(['registry'], 'a desktop package', () => {
  let folder: string;
  /** The directory of the app as it would be installed, but with its archive extracted. */
  let installed: string;
  let archive: string;

  /** Creates the directory that electron-builder uses as the Electron distribution. */
  function createFakeElectron(): string {
    const dist = join(folder, 'electron');
    mkdirSync(join(dist, 'resources'), { recursive: true });
    const fuses = [Buffer.from(FUSE_SENTINEL), Buffer.from([1, 8]), Buffer.from('00000000\n')];
    writeFileSync(join(dist, 'electron'), Buffer.concat(fuses), { mode: 0o755 });
    // Write an empty asar archive, which is Electron's archive format. Its header consists of four size fields,
    // followed by the file list as JSON.
    const files = '{"files":{}}';
    const sizes = Buffer.from(Uint32Array.of(4, files.length + 8, files.length + 4, files.length).buffer);
    writeFileSync(join(dist, 'resources', 'default_app.asar'), Buffer.concat([sizes, Buffer.from(files)]));
    return dist;
  }

  beforeAll(() => {
    folder = createTemporaryDirectory();
    const result = spawnSync(
      process.execPath,
      [
        join(REPOSITORY, 'scripts/package-desktop.mjs'),
        '--linux',
        HAS_DPKG ? 'deb' : 'dir',
        '--x64',
        `-c.electronDist=${createFakeElectron()}`,
        // Pass the same arguments as the release workflow. With `--publish never`, nothing is uploaded.
        ...'--publish never -c.publish.provider=github -c.publish.owner=example -c.publish.repo=zooscope'.split(' '),
        `-c.directories.output=${join(folder, 'dist')}`,
      ],
      { encoding: 'utf8', env: { ...process.env, ELECTRON_BUILDER_COMPRESSION_LEVEL: '1' } },
    );
    expect(result.status, result.stdout + result.stderr).toBe(0);
    installed = join(folder, 'dist', 'linux-unpacked');
    archive = join(installed, 'resources', 'app.asar');
    execFileSync(process.execPath, [
      join(REPOSITORY, 'build/node_modules/@electron/asar/bin/asar.js'),
      'extract',
      archive,
      `${archive}.new`,
    ]);
    rmSync(archive);
    renameSync(`${archive}.new`, archive);
  });
  afterAll(() => removeTemporaryDirectory(folder));

  const listFiles = (directory: string): string[] =>
    readdirSync(directory, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(directory, join(entry.parentPath, entry.name)));

  test('contains the built app, docs and licences, and no sources', () => {
    expect(readdirSync(archive).sort()).toEqual([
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
    const files = listFiles(archive);
    expect(files).toEqual(
      expect.arrayContaining([
        'bin/zooscope.js',
        'out/main/main.js',
        'out/main/cli.js',
        'out/main/server.js',
        'out/preload/preload.cjs',
        'out/renderer/index.html',
        'out/main/licences.md',
        'out/preload/licences.md',
        'out/renderer/licences.md',
        'out/renderer/licences-monaco-editor.txt',
        'out/renderer/licences-fonts.txt',
        'node_modules/@napi-rs/keyring/LICENSE',
        'resources/icon.png',
        'docs/install.md',
      ]),
    );
    expect(files.filter((file) => /^(src|test|scripts|bench|build)\/|\.map$|\.ts$|\.tsbuildinfo$/.test(file))).toEqual(
      [],
    );
    expect(readdirSync(join(archive, 'node_modules/@napi-rs'))).toEqual(['keyring', 'keyring-linux-x64-gnu']);
    expect(listFiles(`${archive}.unpacked`)).toContainEqual(expect.stringMatching(/\.node$/));
    expect(listFiles(`${archive}.unpacked`)).toContain('resources/ZooInspectorAdapter.java');
  });

  test('contains the Kerberos binary if the checkout has it', () => {
    const binary = 'node_modules/kerberos/build/Release/kerberos.node';
    expect(existsSync(join(`${archive}.unpacked`, binary))).toBe(existsSync(join(REPOSITORY, binary)));
  });

  test('contains the licence of every unbundled package', () => {
    const packages = listFiles(join(archive, 'node_modules'))
      .filter((file) => /^(@[^/]+\/)?[^/]+\/package\.json$/.test(file))
      .map(dirname);
    expect(packages).toContain('electron-updater');
    expect(
      packages.filter(
        (name) => !readdirSync(join(archive, 'node_modules', name)).some((file) => /^licen[cs]e/i.test(file)),
      ),
    ).toEqual([]);
  });

  test('has fuses that allow running as Node, and otherwise load only its own archive', () => {
    const program = readFileSync(join(installed, 'zooscope-desktop'), 'latin1');
    const offset = program.indexOf(FUSE_SENTINEL) + FUSE_SENTINEL.length + 2;
    // Electron's fuses are feature flags in its binary. Each digit is one fuse, in this order: RunAsNode, cookie
    // encryption, NODE_OPTIONS, --inspect, asar integrity validation, load only from asar, process-specific V8
    // snapshot, extra privileges for file: URLs.
    expect(program.slice(offset, offset + 8)).toBe('10001100');
  });

  test.runIf(HAS_DPKG)('is a compressed deb that names its update source', () => {
    const deb = join(
      folder,
      'dist',
      readdirSync(join(folder, 'dist')).find((name) => name.endsWith('.deb'))!,
    );
    expect(readFileSync(deb).includes('data.tar.xz')).toBe(true);
    expect(execFileSync('dpkg-deb', ['--contents', deb], { encoding: 'utf8' })).toContain('resources/app-update.yml');
    expect(readFileSync(join(installed, 'resources/app-update.yml'), 'utf8')).toContain('owner: example');
  });

  test('is built by the real fpm if it is an rpm', () => {
    writeFileSync(join(folder, 'fpm'), '#!/bin/sh\necho "fpm $*"\n', { mode: 0o755 });
    const adapter = join(REPOSITORY, 'scripts/fpm-adapter.mjs');
    const env = { PATH: folder, USE_SYSTEM_FPM: 'true', CUSTOM_FPM_PATH: adapter };
    const output = execFileSync(process.execPath, [adapter, '-t', 'rpm', '--rpm-os', 'linux'], {
      env,
      encoding: 'utf8',
    });
    expect(output).toBe('fpm -t rpm --rpm-os linux\n');
  });

  test("has settings for Windows' signing services that electron-builder accepts", () => {
    // This parses and validates the arguments as electron-builder's command does, but builds and signs nothing.
    const script = `
      const { createYargs, configureBuildCommand, normalizeOptions } = require('electron-builder/out/builder');
      const { getConfig, validateConfiguration } = require('app-builder-lib/out/util/config/config');
      const { config } = normalizeOptions(configureBuildCommand(createYargs()).parse(process.argv.slice(1)));
      getConfig('..', 'build/electron-builder.yml', config).then(async (merged) => {
        await validateConfiguration(merged, { isEnabled: false });
        console.log(JSON.stringify(merged.win));
      });`;
    const validate = (args: readonly string[]): unknown => {
      const options = { cwd: join(REPOSITORY, 'build'), encoding: 'utf8', stdio: 'pipe' } as const;
      const output = execFileSync(process.execPath, ['--eval', script, '--', ...args], options);
      return JSON.parse(output.trimEnd().split('\n').at(-1)!);
    };
    const env = {
      AZURE_SIGNING_ENDPOINT: 'https://signing.example/',
      AZURE_SIGNING_ACCOUNT: 'account',
      AZURE_SIGNING_PROFILE: 'profile',
      AZURE_SIGNING_PUBLISHER: 'CN=Acme, O="Acme, Inc."',
      AZURE_TENANT_ID: 'tenant',
      AZURE_CLIENT_ID: 'client',
      AZURE_CLIENT_SECRET: 'secret',
    };
    const args = configureSigning('win', env, []).args ?? [];
    expect(validate(args)).toMatchObject({
      target: ['nsis', 'zip'],
      azureSignOptions: {
        endpoint: 'https://signing.example/',
        codeSigningAccountName: 'account',
        certificateProfileName: 'profile',
        publisherName: 'CN=Acme, O="Acme, Inc."',
      },
    });
    expect(() => validate(args.slice(1))).toThrow('Invalid configuration');
    const hook = readFileSync(join(REPOSITORY, 'RELEASING.md'), 'utf8').match(/-c\.win\.[^`]+/g) ?? [];
    expect(validate(hook)).toMatchObject({ signtoolOptions: { sign: 'FILE', publisherName: 'NAME' } });
  });

  test('contains the updater and all its dependencies', () => {
    const electron = join(archive, 'node_modules/electron');
    mkdirSync(electron);
    writeFileSync(join(electron, 'index.js'), `exports.app = { getVersion: () => '1.0.0' };`);
    const script = `process.resourcesPath = '${installed}/resources'; const { default: { autoUpdater } } = await import('electron-updater'); console.log(typeof autoUpdater.checkForUpdates, typeof autoUpdater.downloadUpdate, autoUpdater.configOnDisk.hasValue, autoUpdater.currentVersion.compare('1.0.1'))`;
    expect(
      execFileSync(process.execPath, ['--input-type=module', '--eval', script], { cwd: archive, encoding: 'utf8' }),
    ).toBe('function function false -1\n');
  });
});
