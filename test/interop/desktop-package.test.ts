/**
 * What a desktop package would have inside: electron-builder makes the archive over a stand-in for Electron's program,
 * which is a script that runs this Node. Plain Node reads no archives, so that it is unpacked in its own place to be run.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { zooscope, type Run } from '../e2e/hosts-support.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { restoreExtraCaCertificates } from '../support/registry.ts';
import { describeWith } from '../support/requirements.ts';

const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));
const { version } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8')) as { version: string };

/** Stands before the fuses in Electron's program, followed by their version and number; from @electron/fuses. */
const FUSES_BEGIN = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX';
const MOST_ARCHIVE_BYTES = 13_000_000;

restoreExtraCaCertificates();

describeWith(['registry'], 'a desktop package', () => {
  let folder: string;
  /** As it would be installed, with its archive unpacked. */
  let installed: string;
  let archive: string;
  let archiveBytes: number;

  /** The folder that electron-builder takes for Electron's. */
  function standIn(): string {
    const dist = join(folder, 'electron');
    mkdirSync(join(dist, 'resources'), { recursive: true });
    const fuses = [Buffer.from(FUSES_BEGIN), Buffer.from([1, 8]), Buffer.from('00000000\n')];
    const script = `#!/bin/sh\n[ "$ELECTRON_RUN_AS_NODE" = 1 ] || { echo "a window: $*"; exit; }\nexec '${process.execPath}' "$@"\n# `;
    writeFileSync(join(dist, 'electron'), Buffer.concat([Buffer.from(script), ...fuses]), { mode: 0o755 });
    // An archive without files: the sizes of its head, each in the head of the one around it.
    const files = '{"files":{}}';
    const sizes = Buffer.from(Uint32Array.of(4, files.length + 8, files.length + 4, files.length).buffer);
    writeFileSync(join(dist, 'resources', 'default_app.asar'), Buffer.concat([sizes, Buffer.from(files)]));
    return dist;
  }

  beforeAll(() => {
    folder = temporaryDirectory();
    const made = spawnSync(
      process.execPath,
      [
        join(REPOSITORY, 'scripts/package-desktop.mjs'),
        '--linux',
        'dir',
        '--x64',
        `-c.electronDist=${standIn()}`,
        `-c.directories.output=${join(folder, 'dist')}`,
      ],
      { encoding: 'utf8' },
    );
    expect(made.status, made.stdout + made.stderr).toBe(0);
    installed = join(folder, 'dist', 'linux-unpacked');
    archive = join(installed, 'resources', 'app.asar');
    archiveBytes = readFileSync(archive).length;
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

  const filesIn = (of: string): string[] =>
    readdirSync(of, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(of, join(entry.parentPath, entry.name)));

  test('has the built app, docs and licences, and nothing that it was made of', () => {
    expect(archiveBytes).toBeLessThan(MOST_ARCHIVE_BYTES);
    expect(readdirSync(archive).sort()).toEqual([
      'LICENSE',
      'README.md',
      'bin',
      'docs',
      'node_modules',
      'out',
      'package.json',
      'resources',
    ]);
    const files = filesIn(archive);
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
    expect(files.filter((file) => /^node_modules\/(argparse|js-yaml\/(bin|dist))\//.test(file))).toEqual([]);
    expect(readdirSync(join(archive, 'node_modules/@napi-rs'))).toEqual(['keyring', 'keyring-linux-x64-gnu']);
    expect(filesIn(`${archive}.unpacked`)).toContainEqual(expect.stringMatching(/\.node$/));
  });

  test('has Kerberos where the checkout has it', () => {
    const binary = 'node_modules/kerberos/build/Release/kerberos.node';
    expect(existsSync(join(`${archive}.unpacked`, binary))).toBe(existsSync(join(REPOSITORY, binary)));
  });

  test('has the licence of every package that comes as it is', () => {
    const packages = filesIn(join(archive, 'node_modules'))
      .filter((file) => /^(@[^/]+\/)?[^/]+\/package\.json$/.test(file))
      .map(dirname);
    expect(packages).toContain('electron-updater');
    expect(
      packages.filter(
        (name) => !readdirSync(join(archive, 'node_modules', name)).some((file) => /^licen[cs]e/i.test(file)),
      ),
    ).toEqual([]);
  });

  test('runs as plain Node where it is asked to, and otherwise only its own archive', () => {
    const program = readFileSync(join(installed, 'zooscope-desktop'), 'latin1');
    const at = program.indexOf(FUSES_BEGIN) + FUSES_BEGIN.length + 2;
    // runAsNode, cookies encrypted, NODE_OPTIONS, --inspect, archive checked, archive only, a snapshot of its own, file: as http:
    expect(program.slice(at, at + 8)).toBe('11001100');
  });

  test('brings a command, which a link may point to, and which opens the window', () => {
    const command = join(installed, 'resources/bin/zooscope');
    const link = join(folder, 'zooscope');
    symlinkSync(command, link);
    expect(execFileSync(link, ['--version'], { encoding: 'utf8' })).toBe(`${version}\n`);
    expect(execFileSync(command, { encoding: 'utf8' })).toBe('a window: \n');
  });

  test('has a server that serves a write', async () => {
    const home = join(folder, 'home');
    const run = (...args: readonly string[]): Run => zooscope(home, args, {}, join(archive, 'bin/zooscope.js'));
    const server = run('ensemble', '--servers', '1', '--client-port', '0', '--dir', join(home, 'ensemble'), '--json');
    await expect.poll(server.out, { timeout: 20_000 }).toContain('\n');
    const { connect } = JSON.parse(server.out()) as { connect: string };
    for (const args of [
      ['export', connect, '/', '-o', join(home, 'all.jsonl')],
      ['import', join(home, 'all.jsonl'), connect, '/written'],
    ]) {
      const done = run(...args, '--quiet');
      expect(await done.ended, done.err()).toBe(0);
    }
    server.child.kill('SIGTERM');
    expect(await server.ended).toBe(0);
  });

  test('starts its main process, which shows the view and ends cleanly', () => {
    standInForElectron(archive);
    const env = { ...process.env, ZOOSCOPE_HOME: join(folder, 'desktop') };
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(archive, 'out/main/main.js')], {
      encoding: 'utf8',
      timeout: 30_000,
      env,
    });
    expect(stdout, stderr).toContain('<title>Zooscope</title>');
    expect(status, stderr).toBe(0);
  });

  test('has the updater, with all that it needs', () => {
    standInForElectron(archive);
    const script = `process.resourcesPath = '${installed}/resources'; const { default: { autoUpdater } } = await import('electron-updater'); console.log(typeof autoUpdater.checkForUpdates, typeof autoUpdater.downloadUpdate)`;
    expect(
      execFileSync(process.execPath, ['--input-type=module', '--eval', script], { cwd: archive, encoding: 'utf8' }),
    ).toBe('function function\n');
  });
});

/** Puts a module `electron` beside the app, with the names that the main process imports. */
function standInForElectron(app: string): void {
  const place = join(app, 'node_modules/electron');
  const main = readFileSync(join(app, 'out/main/main.js'), 'utf8');
  const names = [...main.matchAll(/import \{([^}]*)\} from "electron"/g)].flatMap(([, list = '']) =>
    list.split(',').map((name) => name.trim().split(' ')[0]),
  );
  expect(names).toContain('BrowserWindow');
  mkdirSync(place, { recursive: true });
  cpSync(fileURLToPath(new URL('../support/electron-module.mjs', import.meta.url)), join(place, 'known.mjs'));
  writeFileSync(join(place, 'package.json'), '{ "type": "module", "exports": "./index.js" }');
  writeFileSync(
    join(place, 'index.js'),
    [
      `import { valueOf } from './known.mjs';`,
      ...names.map((name) => `export const ${name} = valueOf('${name}');`),
    ].join('\n'),
  );
}
