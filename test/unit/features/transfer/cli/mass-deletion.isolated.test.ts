/** Tests the question, the archive and the summary of `--remove-extra`, with the real engine on a fake ensemble. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import { isMostOfTarget } from '#core/model/mass-deletion.ts';
import type { JobResult, JobSpec } from '#core/transfer/api.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { settleAutomaticArchive } from '#features/transfer/cli/automatic-archive.ts';
import * as jobFolders from '#features/transfer/cli/job-folder.ts';
import { runTransfer } from '#features/transfer/cli/run-transfer.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { posixTest } from '#test/support/platform.ts';
import { createSeededRandom, FakeTransferEnsemble } from '#test/unit/core/transfer/engine-helpers.ts';

vi.mock('#features/transfer/cli/job-folder.ts', { spy: true });

let home: string;
let ensemble: FakeTransferEnsemble;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'zooscope-cli-'));
  ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  put('/s', '/s/config', '/t', '/t/config');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true, force: true });
});

const put = (...paths: string[]): void => paths.forEach((path) => ensemble.put(path, path));
const listArchives = (): string[] => readdirSync(join(home, 'trash'));
const range = (count: number, prefix: string): string[] => Array.from({ length: count }, (_, i) => `${prefix}${i}`);
const EXPIRED = '2020-01-01T000000Z-abcdef-4k';
const MIRROR = ['--policy', 'overwrite', '--remove-extra'];
const COPY = ['copy', 'a:1', '/s', 'a:1', '/t', ...MIRROR];
const CREATING_COPY = ['copy', 'a:1', '/s', 'a:1', '/new'];

function useFakeEnsemble(spec: JobSpec): JobSpec {
  const source = ensemble.source();
  // The fake has no recursive watches.
  if (spec.kind === 'export') return { ...spec, from: { ...spec.from, source }, consistency: 'off' };
  if (spec.kind !== 'write') return spec;
  return {
    ...spec,
    from: spec.from.kind === 'live' ? { ...spec.from, source } : spec.from,
    to: { ...spec.to, source },
  };
}

/** @param answer What the user types at a terminal, or null for Ctrl+C. Without it, the command runs in a script. */
async function run(argv: readonly string[], answer?: string | null, pause?: () => Promise<boolean>) {
  const seen = { out: '', err: '', asked: '' };
  const command = parseCliArguments(argv, '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  const output = {
    stdout: (text: string) => void (seen.out += text),
    stderr: (text: string) => void (seen.err += text),
  };
  const prompt = (question: string) => Promise.resolve(answer ?? null).finally(() => (seen.asked += question));
  const code = await runTransfer({
    command,
    dataDirectory: home,
    logger: { log: () => undefined },
    ...output,
    reportError: createErrorReporter(output, command.settings.json),
    columns: null,
    terminal: {
      isTty: answer !== undefined,
      prompt,
      askHidden: prompt,
      print: (text) => void (seen.asked += text),
      ...(pause && { pause }),
    },
    env: {},
    onSignal: () => () => undefined,
    exitNow: () => undefined,
    createJob: (spec, options, deps) => createTransferJob(useFakeEnsemble(spec), options, deps),
  });
  return { ...seen, code };
}

test('most of a target is more than half', () => {
  expect([0, 2, 3].map((deleted) => isMostOfTarget({ deleted, total: 4 }))).toEqual([false, false, true]);
  expect(isMostOfTarget({ deleted: 0, total: 0 })).toBe(false);
});

test('a terminal asks with the numbers, and writes nothing unless the user agrees', async () => {
  put('/t/a', '/t/a/x');
  const before = ensemble.dump('/t');
  const declined = await run(COPY, '');
  expect(declined.asked).toMatch(/delete 2 of the 3 znodes in the target: \/t\/a\/x, \/t\/a\..*Continue the copy\?/s);
  expect([declined.code, declined.out, ensemble.dump('/t')]).toEqual([2, '', before]);
  const agreed = await run(COPY, 'y');
  expect(agreed.out).toContain('  deleted:\n    /t/a\n    /t/a/x\n  to undo this');
  expect([agreed.code, ensemble.nodes.has('/t/a')]).toEqual([0, false]);
});

test('a console that cannot be read pauses before an export deletes most files, and Ctrl+C cancels it', async () => {
  const [, folder = ''] = mirrorFolder('a', 'b', 'config');
  const command = ['export', 'a:1', '/s', '-o', folder, '--format', 'dir', '--overwrite-file', '--remove-extra'];
  const cancelled = await run(command, undefined, () => Promise.resolve(false));
  expect([cancelled.code, cancelled.asked]).toEqual([2, expect.stringContaining('2 of the 3')]);
  expect(readdirSync(folder)).toContain('a');

  expect(await run(command, undefined, () => Promise.resolve(true))).toMatchObject({ code: 0 });
  expect(readdirSync(folder)).not.toContain('a');
});

test.each([
  [true, 0],
  [false, 1],
])('a resumed job with an unknown route checks its earlier writes (present: %s)', async (arePresent, code) => {
  const actual = await vi.importActual<typeof jobFolders>('#features/transfer/cli/job-folder.ts');
  vi.mocked(jobFolders.openJobFolderOrWarn).mockImplementationOnce(async (...args) => {
    const folder = await actual.openTransferJobFolder(args[0], args[1]);
    return { ...folder, interrupted: true, isRouteUnknown: true };
  });
  put('/s/new');
  // Like a clone of the first target, the ensemble lacks a znode that the job has counted as written.
  ensemble.after = () => void (!arePresent && ensemble.nodes.has('/t/new') && ensemble.remove('/t/new'));
  const result = await run(['copy', 'a:1', '/s', 'a:1', '/t', '--policy', 'overwrite', '--resume']);
  expect([result.code, result.err.includes('still differs in 1 znode')]).toEqual([code, !arePresent]);
});

test('the check after a resumed import does not read standard input again', async () => {
  const actual = await vi.importActual<typeof jobFolders>('#features/transfer/cli/job-folder.ts');
  await run(['export', 'a:1', '/s', '-o', join(home, 's.jsonl')]);
  vi.mocked(jobFolders.openJobFolderOrWarn).mockImplementationOnce(async (...args) => {
    const folder = await actual.openTransferJobFolder(args[0], args[1]);
    return { ...folder, interrupted: true, isRouteUnknown: true };
  });
  const pipe = Readable.from([readFileSync(join(home, 's.jsonl'))]);
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(pipe as typeof process.stdin);
  const result = await run(['import', '-', 'a:1', '/new', '--resume']).finally(() => stdin.mockRestore());
  expect(result).toMatchObject({ code: 0, err: expect.stringContaining('checking the znodes') });
});

test.each([
  ['a smaller deletion', ['/t/a'], []],
  ['--yes', ['/t/a', '/t/b'], ['--yes']],
  ['znodes that are excluded', ['/t/a', '/t/b.tmp', '/t/c.tmp'], ['--exclude', '*.tmp']],
])('a terminal does not ask about %s', async (_title, extras, flags) => {
  put(...extras);
  expect(await run([...COPY, ...flags], 'n')).toMatchObject({ code: 0, asked: '' });
  expect(ensemble.nodes.has('/t/a')).toBe(false);
});

test('a script proceeds with --yes, and its archive is on disk before the first deletion', async () => {
  put('/t/a', '/t/b');
  const before = ensemble.dump('/t');
  let archivesAtDeletion: string[] | undefined;
  ensemble.after = () => void (ensemble.nodes.has('/t/a') || (archivesAtDeletion ??= listArchives()));
  const { out, code } = await run([...COPY, '--json', '--yes']);
  const end = JSON.parse(out.trimEnd().split('\n').at(-1) ?? '') as { archive: { file: string } };
  expect(end).toMatchObject({ deleted: { count: 2, paths: ['/t/a', '/t/b'] }, targetNodes: 3 });
  expect([code, archivesAtDeletion]).toEqual([0, [expect.stringMatching(/\.part$/)]]);
  await run(['import', end.archive.file, 'a:1', '/t', '--policy', 'unchanged', '--remove-extra']);
  expect(ensemble.dump('/t')).toEqual(before);
});

/** Returns the command that makes /t equal to a profile's document, which has only one of its keys. */
function mirrorProfile(): string[] {
  put('/t/a', '/t/b');
  writeFileSync(join(home, 'app.yml'), 'config: 1\na: 1\nb: 1\n---\nconfig: 2\n');
  return ['import', join(home, 'app.yml'), 'a:1', '/t', '--format', 'yaml', '--document', '2', ...MIRROR];
}

test('a script needs --yes to delete most of the target for a configuration file', async () => {
  const command = mirrorProfile();
  const before = ensemble.dump('/t');
  const refusal = { code: 2, err: expect.stringMatching(/would delete 2 of the 3 znodes in the target.* add --yes/) };
  expect(await run(command)).toMatchObject(refusal);
  expect(await run(command, undefined, () => Promise.resolve(true))).toMatchObject(refusal);
  expect((await run([...command, '--dry-run'])).err).toContain('would be refused, unless you fix or accept');
  expect(await run(command, 'n')).toMatchObject({ code: 2, asked: expect.stringContaining('2 of the 3') });
  expect([ensemble.dump('/t'), listArchives()]).toEqual([before, []]);
  expect([(await run([...command, '--yes'])).code, ensemble.nodes.has('/t/a')]).toEqual([0, false]);
});

test('--resume confirms a mass deletion if the interrupted run ended before its first checkpoint', async () => {
  const actual = await vi.importActual<typeof jobFolders>('#features/transfer/cli/job-folder.ts');
  vi.mocked(jobFolders.openJobFolderOrWarn).mockImplementationOnce(async (...args) => ({
    ...(await actual.openTransferJobFolder(args[0], args[1])),
    interrupted: true,
  }));
  expect([(await run([...mirrorProfile(), '--resume'])).code, ensemble.nodes.has('/t/a')]).toEqual([2, true]);
});

test('an export to a file named like a configuration file keeps its format, and suggests --format', async () => {
  const exportTo = (name: string, ...flags: string[]) => run(['export', 'a:1', '/s', '-o', join(home, name), ...flags]);
  expect(await exportTo('a.yml')).toMatchObject({ code: 0, err: expect.stringContaining('add --format yaml') });
  expect(readFileSync(join(home, 'a.yml'), 'utf8')).toContain('"zooscope-export"');
  expect((await exportTo('b.yml', '--format', 'yaml')).err).not.toContain('add --format');
  expect((await exportTo('c.jsonl')).err).not.toContain('add --format');
});

test('diff --format compares a configuration file with a folder, in both orders', async () => {
  const file = join(home, 'app.yml');
  const folder = join(home, 'conf');
  mkdirSync(join(folder, 'db'), { recursive: true });
  writeFileSync(join(folder, 'db', 'port'), '1');
  writeFileSync(file, 'db.port: 1');
  expect(await run(['diff', file, folder, '--format', 'yaml'])).toMatchObject({ code: 0 });
  writeFileSync(file, 'db.port: 2');
  const changed = { code: 1, out: expect.stringContaining('db/port') };
  expect(await run(['diff', folder, file, '--format', 'yaml'])).toMatchObject(changed);
  await expect(run(['import', folder, 'a:1', '/t', '--format', 'yaml'])).rejects.toThrow('a folder needs no --format');
});

/** Creates a folder with these files, and returns the command that makes /t equal to it. */
function mirrorFolder(...names: string[]): string[] {
  const folder = mkdtempSync(join(home, 'folder-'));
  for (const name of names) writeFileSync(join(folder, name), 'new');
  return ['import', folder, 'a:1', '/t', ...MIRROR];
}

test('without ADMIN, a mirror keeps the znodes whose ACL it cannot save, unless --no-archive is given', async () => {
  const acl = ['digest:app:hash:cdrwa', 'world:anyone:cdrw'].map((entry) => parseAcl(entry) as Acl);
  for (const path of ['/t/a', '/t/b']) ensemble.put(path, path, acl);
  const command = mirrorFolder('config');
  const skipped = { code: 1, err: expect.stringContaining('skipped 2 znodes whose hidden ACL') };
  expect(await run(command)).toMatchObject({ code: 2, err: expect.stringContaining('loses the ACLs of 2 znodes') });
  expect(await run([...command, '--keep-going', '--dry-run'])).toMatchObject(skipped);
  expect(await run([...command, '--keep-going'])).toMatchObject(skipped);
  expect(ensemble.dump('/t').has('a')).toBe(true);

  expect((await run([...command, '--no-archive', '--yes'])).code).toBe(0);
  expect(ensemble.dump('/t').has('a')).toBe(false);
});

test('an archive with a secret causes no notice', async () => {
  put('/t/password');
  expect(await run(mirrorFolder('config'))).toMatchObject({ code: 0, err: expect.not.stringContaining('secrets') });
});

test('an import that is cancelled at a question can be repeated without --restart', async () => {
  const command = mirrorFolder('config', '.env');
  expect(await run(command, null)).toMatchObject({ code: 2, err: expect.stringContaining('not confirmed') });
  expect(readdirSync(join(home, 'transfers'))).toEqual([]);
  expect((await run(command, 'n')).code).toBe(0);
});

test('the restore of an archive is measured against the whole target', async () => {
  put('/s/a', '/s/b', ...range(5, '/t/n'));
  const file = join(home, 'a.jsonl');
  await run(['copy', 'a:1', '/s', 'a:1', '/t', '--policy', 'overwrite', '--archive', file]);
  expect(await run(['import', file, 'a:1', '/t', ...MIRROR], 'n')).toMatchObject({ code: 0, asked: '' });
  expect(ensemble.nodes.has('/t/a')).toBe(false);
});

test.each([[[]], [['--resume']]])('a job without writes leaves the trash as it was (%j)', async (flags) => {
  await run([...COPY, '--no-archive']);
  mkdirSync(join(home, 'trash', EXPIRED), { recursive: true });
  expect((await run([...COPY, ...flags])).out).not.toContain('undo');
  expect(listArchives()).toEqual([EXPIRED]);
});

test('a refused job leaves no archive', async () => {
  mkdirSync(join(home, 'empty'));
  expect((await run(['import', join(home, 'empty'), 'a:1', '/t', ...MIRROR])).code).toBe(2);
  expect(listArchives()).toEqual([]);
});

test('a new archive displaces the expired entries, except the one that is being restored', async () => {
  const source = join(home, 'trash', '2020-01-02T000000Z-abcdef.jsonl.gz');
  mkdirSync(join(home, 'trash', EXPIRED), { recursive: true });
  await run(['export', 'a:1', '/t', '-o', source]);
  put('/t/a');
  expect((await run(['import', source, 'a:1', '/t', ...MIRROR])).code).toBe(0);
  expect(listArchives().sort()).toEqual([basename(source), expect.stringMatching(/\.gz$/)]);
});

posixTest('only the owner may read an archive, also if it has to go to the temporary folder', async () => {
  vi.stubEnv('TMPDIR', home);
  writeFileSync(join(home, 'trash'), 'not a folder');
  put('/t/a');
  const { code, out } = await run([...COPY, '--json']);
  const file = /"file":"(.*?)"/.exec(out)?.[1] ?? '';
  expect([code, dirname(file)]).toEqual([0, join(home, `zooscope-${process.getuid?.()}`, 'trash')]);
  expect([file, dirname(file)].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o700]);
});

test('the summary of a large deletion lists the largest subtrees and counts the rest', async () => {
  put(...range(60, '/t/n'), '/t/z', ...range(100, '/t/z/'));
  const { out } = await run([...COPY, '--yes']);
  expect(out).toContain('  deleted:\n    /t/z and 100 descendants\n    /t/n0\n');
  expect(out).toContain('    and 11 more\n    (to list each znode, add --dry-run to the command below)\n');
});

test('at a terminal, an ordinary import reads no more than in a script', async () => {
  for (const parent of range(10, '/t/p')) put(parent, ...range(50, `${parent}/`));
  const file = join(home, 't.jsonl');
  await run(['export', 'a:1', '/t', '-o', file]);
  async function countRequests(answer?: string): Promise<number> {
    ensemble.requests.clear();
    expect(await run(['import', file, 'a:1', '/t', ...MIRROR], answer)).toMatchObject({ code: 0, asked: '' });
    return [...ensemble.requests.values()].reduce((sum, count) => sum + count);
  }
  expect((await countRequests('n')) - (await countRequests())).toBeLessThanOrEqual(20);
});

test("an export asks at a terminal before it deletes most files, and names them, the trash and git's losses", async () => {
  const folder = join(home, 'conf');
  const fill = (): void => ['config', 'a', 'b'].forEach((name) => writeFileSync(join(folder, name), ''));
  const command = ['export', 'a:1', '/s', '--format', 'dir', '-o', folder, '--overwrite-file', '--remove-extra'];
  mkdirSync(folder);
  fill();
  expect(await run(command, 'n')).toMatchObject({ code: 2, asked: expect.stringContaining('2 of the 3 files') });
  expect(readdirSync(folder)).toEqual(['a', 'b', 'config']);
  expect(await run([...command, '--yes'], 'n')).toMatchObject({ code: 0, asked: '' });
  fill();
  writeFileSync(join(folder, '.gitignore'), 'config');
  const { out, err } = await run(command);
  const listed = `    ${join(folder, 'a')}\n    ${join(folder, 'b')}\n`;
  expect(out).toContain(`${listed}  the previous content is in the trash: ${join(home, 'trash')}`);
  expect(err).toContain('a clone will lack their znodes: config');
});

test.each([
  ['skips it if the user declines', [], '', 0, false],
  ['uploads it if the user agrees', [], 'y', 0, true],
  ['uploads it with --no-skip-ignored', ['--no-skip-ignored'], 'n', 0, true],
  ['is refused with --yes', ['--yes'], 'y', 2, false],
  ['is refused in a quiet script', ['--quiet'], undefined, 2, false],
])('an import with a stray file %s', async (_title, flags, answer, exitCode, isUploaded) => {
  mkdirSync(join(home, 'conf'));
  writeFileSync(join(home, 'conf', '.env'), '');
  const { code, err, asked } = await run(['import', join(home, 'conf'), 'a:1', '/t', ...flags], answer);
  expect([code, ensemble.nodes.has('/t/.env')]).toEqual([exitCode, isUploaded]);
  expect(asked + err).toContain('/t/.env');
});

test('the archive of a run that has stopped or was resumed stays, although that run counted no write', async () => {
  const file = join(home, 'a.jsonl.gz');
  const command = parseCliArguments([...COPY, '--archive', file], '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  writeFileSync(file, '');
  const progress = { counts: { create: 0, change: 0, remove: 0, fail: 0 } };
  const stays = async (state: JobResult['state'], isResumed: boolean) =>
    (await settleAutomaticArchive({ ...command, hasAutomaticArchive: true, hasEarlierRun: isResumed }, {
      state,
      progress,
    } as JobResult)) !== null;
  expect([await stays('stopped', false), await stays('done', true), await stays('done', false)]).toEqual([
    true,
    true,
    false,
  ]);
});

posixTest('only a job that just creates continues if its archive cannot be created', async () => {
  vi.stubEnv('TMPDIR', home);
  for (const name of ['trash', `zooscope-${process.getuid?.()}`]) writeFileSync(join(home, name), 'not a folder');
  for (const command of [COPY, COPY.slice(0, -1)])
    expect(await run(command)).toMatchObject({ code: 2, err: expect.stringContaining('--no-archive') });

  expect(await run(CREATING_COPY)).toMatchObject({ code: 0, err: expect.stringContaining('without an archive') });
  expect(ensemble.dump('/new')).toEqual(ensemble.dump('/s'));
});

posixTest('a job that only creates warns and continues if its archive fails during the run', async () => {
  ensemble.after = (operation) =>
    void (/^(?:create|multi$)/.test(operation) && rmSync(join(home, 'trash'), { recursive: true, force: true }));
  const { code, out, err } = await run(CREATING_COPY);
  expect([code, out.includes('undo'), err.includes('without an archive')]).toEqual([0, false, true]);
});

test('a script reads the source only once for an empty target', async () => {
  put(...range(100, '/s/n'));
  expect((await run(['copy', 'a:1', '/s', 'a:1', '/new'])).code).toBe(0);
  expect(ensemble.requests.get('getACL')).toBeLessThan(110);
});

test.each([
  { route: 'a script', answer: undefined, flags: ['--yes'], reads: 1 },
  { route: 'a question', answer: 'y', flags: [], reads: 2 },
])('identical znodes are read again only after waiting for the user: $route', async ({ answer, flags, reads }) => {
  put('/s/same');
  ensemble.put('/t/same', '/s/same');
  put(...range(20, '/t/extra'));
  const paths: string[] = [];
  ensemble.after = (operation, path) => void (operation === 'getACL' && paths.push(path));
  expect((await run([...COPY, ...flags], answer)).code).toBe(0);
  expect(paths.filter((path) => path === '/t/same')).toHaveLength(reads);
});
