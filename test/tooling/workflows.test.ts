/** Rules for the GitHub workflows that actionlint does not check. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { createTemporaryDirectory } from '../support/process-guard.ts';

const ROOT = join(import.meta.dirname, '../..');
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

test.each([
  ['v1.2.3', 'org.acme.Zooscope', 0, /^$/],
  ['v1.2.3', 'example.zooscope.Zooscope', 1, /placeholder/],
  ['v1.2.4', 'org.acme.Zooscope', 1, /Use v1.2.3/],
])('the release check of %s with the app ID %s exits with %i', (tag, appId, code, message) => {
  const cwd = createRepository({
    'package.json': '{"version":"1.2.3"}',
    'build/electron-builder.yml': `appId: ${appId}`,
    'scripts/package-desktop.mjs': '',
    'src/hosts/electron/main.ts': '',
  });
  const { status, stderr } = spawnSync(process.execPath, [join(ROOT, 'scripts/check-release.mjs'), tag], { cwd });
  expect(String(stderr)).toMatch(message);
  expect(status).toBe(code);
});

test('the app has the ID of its package, without which Windows shows no notifications', () => {
  const appId = /^appId: (.+)/m.exec(read('build/electron-builder.yml'))![1]!;
  expect(read('src/hosts/electron/main.ts')).toContain(`setAppUserModelId('${appId}')`);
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
