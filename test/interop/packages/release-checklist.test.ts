/**
 * Follows RELEASING.md in a scratch clone, from the first step to a second release. Its `origin` is a local folder and
 * npm is offline, so nothing is published and no service is contacted.
 */

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { REPOSITORY_ROOT } from '../../support/manual/pages.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { createTempWorkspace } from '../../tooling/workspace.ts';

const CHECKLIST = readFileSync(join(REPOSITORY_ROOT, 'RELEASING.md'), 'utf8');
const LOCAL_COMMAND = /^(node scripts\/|npm version |git (commit|tag|push origin) )/;
/** These take hours or need an account. */
const OMITTED_COMMAND = /^npm (run test:release|login|publish|trust|dist-tag)\b/;
const FILES_WITH_VERSION = [
  'package-lock.json',
  'CHANGELOG.md',
  'docs/install.md',
  'docs/reference/cli/version.md',
  'src/server/admin/version.ts',
];
/** The tests that read a file which the checklist rewrites. */
const DEPENDENT_TESTS = ['tooling/manual', 'tooling/workflows'];
const DEPENDENT_TITLES = 'relative link|every code block|inline command|tarball|ID of its package';

/** Returns the commands in the numbered steps of a section. */
function listCommands(heading: string): string[] {
  const section = CHECKLIST.split(/^## /m).find((text) => text.startsWith(`${heading}\n`)) ?? '';
  const steps = section.match(/^\d\. .*/gm)?.join('\n') ?? '';
  return [...steps.matchAll(/`((?:node|npm|git) [^`]+)`/g)].map(([, command]) => command!);
}

/** Does the first step of a release. Only a final release, such as `## 1.2.3`, keeps its own section. */
function startUnreleasedSection(changelog: string): string {
  return changelog.replace(/^## .*/m, (heading) =>
    /^## [\d.]+$/.test(heading) ? `## Unreleased\n\nA fix.\n\n${heading}` : '## Unreleased',
  );
}

class ScratchClone {
  readonly #folder = createTempWorkspace({ gitconfig: '[user]\nname = Test\nemail = test@example.com\n' });
  readonly root = join(this.#folder, 'clone');
  readonly env: NodeJS.ProcessEnv = {
    PATH: process.env['PATH'],
    HOME: this.#folder,
    GIT_CONFIG_GLOBAL: join(this.#folder, 'gitconfig'),
    npm_config_offline: 'true',
    npm_config_update_notifier: 'false',
  };

  /** Clones the repository's last commit, and commits the changes of its working tree there. */
  constructor() {
    const commit = this.run('git rev-parse HEAD', REPOSITORY_ROOT).trim();
    const objects = resolve(REPOSITORY_ROOT, this.run('git rev-parse --git-path objects', REPOSITORY_ROOT).trim());
    this.run('git init --quiet --bare origin.git && git init --quiet clone', this.#folder);
    // Both borrow the original's objects. `git clone --shared` cannot do that with a workflow's shallow checkout.
    for (const gitFolder of [join(this.#folder, 'origin.git'), join(this.root, '.git')]) {
      writeFileSync(join(gitFolder, 'objects/info/alternates'), `${objects}\n`);
      writeFileSync(join(gitFolder, 'shallow'), `${commit}\n`);
      this.run(`git branch rehearsal ${commit}`, gitFolder);
    }
    this.run('git remote add origin ../origin.git && git checkout --quiet --force rehearsal');
    const changed = this.run(
      'git diff HEAD --name-only --no-renames && git ls-files -o --exclude-standard',
      REPOSITORY_ROOT,
    );
    for (const file of changed.split('\n').filter((name) => name !== '')) {
      if (existsSync(join(REPOSITORY_ROOT, file))) cpSync(join(REPOSITORY_ROOT, file), join(this.root, file));
      else rmSync(join(this.root, file), { force: true });
    }
    symlinkSync(join(REPOSITORY_ROOT, 'node_modules'), join(this.root, 'node_modules'), 'junction');
    appendFileSync(join(this.root, '.git/info/exclude'), '/node_modules\n');
    this.run('git add --all && git commit --quiet --allow-empty --message Start && git tag start');
  }

  run(command: string, cwd = this.root, expectedStatus = 0): string {
    const { status, stdout, stderr } = spawnSync(command, { cwd, env: this.env, shell: true, encoding: 'utf8' });
    expect(status, `${command}\n${stdout}${stderr}`).toBe(expectedStatus);
    return stripVTControlCharacters(stdout);
  }

  read(file: string): string {
    return readFileSync(join(this.root, file), 'utf8');
  }

  follow(heading: string, version = ''): void {
    const commands = listCommands(heading).filter((command) => !OMITTED_COMMAND.test(command));
    expect(commands).not.toEqual([]);
    for (const command of commands) {
      expect(command).toMatch(LOCAL_COMMAND);
      this.run(command.replaceAll('OWNER/NAME', 'Acme/zk').replaceAll('VERSION', version));
    }
    // The release check refuses a checkout with changes.
    expect(this.run('git status --porcelain')).toBe('');
  }

  release(version: string): void {
    writeFileSync(join(this.root, 'CHANGELOG.md'), startUnreleasedSection(this.read('CHANGELOG.md')));
    this.follow('Releasing a version', version);
    this.follow('Retrying a failed tag', version);
    expect(this.run('git ls-remote origin')).not.toContain(`refs/tags/v${version}\n`);
    this.follow('Releasing a version', version);
    expect(this.run('git ls-remote origin')).toContain(`refs/tags/v${version}\n`);
    for (const file of FILES_WITH_VERSION) expect(this.read(file), file).toContain(version);
  }
}

test('the checklist requires the release check before the tag, and after the quick check that can need a commit', () => {
  expect(listCommands('Releasing a version').join('\n')).toMatch(
    /^node scripts\/check-release[^]*^npm run test:release$[^]*^git tag /m,
  );
});

describeWithPrerequisites(['git'], 'the release checklist', () => {
  test('leads to two releases, and leaves a repository that passes its checks', () => {
    const clone = new ScratchClone();
    // The owner does these two sections only once.
    const isOnNpm = clone.read('README.md').includes('npx zooscope');
    if (clone.read('package.json').includes('"private": true')) clone.follow('Before the first release');
    if (!isOnNpm) {
      clone.release('99.0.0-rc.1');
      clone.follow('Publishing to npm');
    }
    clone.env['PUBLISH_NPM'] = 'true';
    clone.release('99.0.0');

    expect(clone.run('node scripts/release-notes.mjs').trim()).not.toBe('');
    expect(clone.read('CHANGELOG.md')).not.toMatch(/^## (Unreleased|\S+-)/m);

    // No part has run for this commit, so the report must not approve it.
    expect(clone.run('npm run test:release -- --report', clone.root, 1)).toContain('ci/quick');
    clone.run('git diff start --name-only | xargs node_modules/.bin/prettier --check --ignore-unknown');
    const vitest = `node_modules/.bin/vitest run --maxWorkers=1 --project unit ${DEPENDENT_TESTS.join(' ')}`;
    // They run from the original, whose modules Vitest has already transformed.
    clone.env['ZOOSCOPE_CHECKED_ROOT'] = clone.root;
    expect(clone.run(`${vitest} -t '${DEPENDENT_TITLES}'`, REPOSITORY_ROOT)).toContain(
      `Test Files  ${DEPENDENT_TESTS.length} passed`,
    );
  });
});
