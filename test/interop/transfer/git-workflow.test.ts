/**
 * Makes random edits to a subtree and to its working folder, and exports and imports in random order. Real git says
 * what it ignores, commits and clones. The commands run in this process, so that they can have a scripted terminal.
 */

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import { createSeededRandom, randomIntBelow, type Random } from '#core/base/random.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { runTransfer } from '#features/transfer/cli/run-transfer.ts';
import { listArchivedJobs } from '#app/history/node/archive-records.ts';
import { parseCliArguments } from '../../support/command-line.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { connectTestClient, fromUtf8Bytes, toUtf8Bytes } from '../client/support.ts';

const STEPS = 20;
const NAMES = ['a', 'b', 'c', 'config', 'live_nodes', 'é x', 'tmp', 'app.log'];
const LITTER = ['.env', 'config~', '.a.swp', 'Thumbs.db', '.idea', 'tls.key'];
const DATA = ['', 'one\n', 'two\n', 'three', 'dos\r\n', '\0binary\r\n'];
const GIT_FILES = {
  '.gitignore': ['', '*.log\n', 'tmp/\n', '\uFEFF/b\r\n*.log\r\n', '!app.log\n!tmp/\n'],
  '.gitattributes': ['', '* -text\n', '* text=auto\n', 'config eol=crlf\n'],
};
const MIRROR = ['--policy', 'overwrite', '--remove-extra'];

type Contents = Map<string, string>;
/** A script, or a user at a terminal who gives this answer. */
type Caller = 'script' | 'y' | 'n';

const isBelowAny = (path: string, roots: readonly string[]): boolean =>
  roots.some((root) => `${path}/`.startsWith(`${root.replace(/\/$/, '')}/`));
const isGitFile = (path: string): boolean => /(^|\/)\.git\w+$/.test(path);

function readFiles(folder: string): Contents {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return new Map(files.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}

/** The number of times that each interesting situation was checked, which shows that the seeds reach it. */
const reached = {
  trashed: 0,
  ignoredKept: 0,
  askedFolder: 0,
  askedZnodes: 0,
  archived: 0,
  cloned: 0,
  warned: 0,
  stray: 0,
};

class Workflow {
  readonly #random: Random;
  readonly #client: ZooKeeper;
  readonly #connect: string;
  readonly #root: string;
  readonly #home: string;
  readonly #repository: string;
  readonly #folder: string;

  constructor(seed: number, client: ZooKeeper, connect: string, home: string) {
    this.#random = createSeededRandom(seed);
    this.#client = client;
    this.#connect = connect;
    this.#root = `/seed${seed}`;
    this.#home = join(home, String(seed));
    this.#repository = join(this.#home, 'repository');
    this.#folder = join(this.#repository, 'conf');
  }

  async run(): Promise<void> {
    mkdirSync(this.#folder, { recursive: true });
    this.#git(['init', '--quiet']);
    mkdirSync(join(this.#repository, '.git/info'), { recursive: true });
    writeFileSync(join(this.#repository, '.git/info/exclude'), '*.key\n.env\n');
    await this.#client.create(this.#root, null);
    for (let step = 0; step < STEPS; step++) {
      for (let edits = randomIntBelow(this.#random, 4); edits > 0; edits--) await this.#editZnode();
      for (let edits = randomIntBelow(this.#random, 4); edits > 0; edits--) this.#editFile();
      const caller = this.#pick<Caller>(['script', 'script', 'y', 'n']);
      const exports = this.#pick([true, false]);
      if (randomIntBelow(this.#random, 4) === 0) await this.#fillTarget(exports);
      await (exports ? this.#export(caller) : this.#import(caller, this.#pick([true, true, false])));
    }
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[randomIntBelow(this.#random, choices.length)]!;
  }

  #git(args: readonly string[], input = ''): string {
    const user = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
    const { status, stdout, stderr } = spawnSync('git', [...user, ...args], {
      cwd: this.#repository,
      input,
      encoding: 'utf8',
    });
    expect(status, stderr).toBeLessThanOrEqual(args[0] === 'check-ignore' ? 1 : 0);
    return stdout;
  }

  #findIgnored(paths: Iterable<string>): string[] {
    const input = [...paths].map((path) => `conf/${path}\0`).join('');
    const ignored = this.#git(['check-ignore', '--no-index', '--stdin', '-z'], input).split('\0');
    return ignored.slice(0, -1).map((path) => path.slice('conf/'.length));
  }

  async #readZnodes(path = '', found: Contents = new Map()): Promise<Contents> {
    const absolute = path === '' ? this.#root : `${this.#root}/${path}`;
    const [{ data, stat }, { children }] = await Promise.all([
      this.#client.getData(absolute),
      this.#client.getChildren(absolute),
    ]);
    found.set(path, stat.ephemeralOwner === 0n ? (fromUtf8Bytes(data) ?? '') : 'ephemeral');
    await Promise.all(children.map((name) => this.#readZnodes(path === '' ? name : `${path}/${name}`, found)));
    return found;
  }

  /** An edit that does not apply to its random znode, such as the deletion of a parent, is skipped. */
  async #editZnode(): Promise<void> {
    const path = join(this.#root, this.#pick([...(await this.#readZnodes()).keys()].sort()));
    const data = this.#pick([null, ...DATA.map(toUtf8Bytes)]);
    const create = () => this.#client.create(`${path}/${this.#pick(NAMES)}`, data);
    await this.#pick<() => Promise<unknown>>([
      create,
      create,
      () => this.#client.create(`${path}/session`, null, { mode: CreateMode.EPHEMERAL }),
      () => this.#client.setData(path, data, -1),
      () => (path === this.#root ? create() : this.#client.delete(path, -1)),
    ])().catch((error: { code: string }) => expect(error.code).toMatch(/NodeExists|NotEmpty|NoChildrenForEphemerals/));
  }

  /** Adds more entries to the target than it has, so that the next command would delete most of it. */
  async #fillTarget(isFolder: boolean): Promise<void> {
    const size = isFolder ? readFiles(this.#folder).size : (await this.#readZnodes()).size;
    for (let n = 0; n <= size && size < 20; n++) {
      if (isFolder) writeFileSync(join(this.#folder, `extra${size}-${n}`), 'mine');
      else await this.#client.create(`${this.#root}/extra`, null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
    }
  }

  #editFile(): void {
    const entries = readdirSync(this.#folder, { recursive: true, encoding: 'utf8' }).sort();
    const folder = this.#pick(['', ...entries.filter((path) => statSync(join(this.#folder, path)).isDirectory())]);
    const write = (name: string, text = this.#pick(DATA)): void => {
      const file = join(this.#folder, folder, name);
      for (const each of [dirname(file), file])
        if (statSync(each, { throwIfNoEntry: false })?.isDirectory() === (each === file))
          rmSync(each, { recursive: true });
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    };
    const gitFile = this.#pick(['.gitignore', '.gitattributes'] as const);
    this.#pick([
      () => write(this.#pick(NAMES)),
      () => write(`${this.#pick(NAMES)}/${this.#pick([...NAMES, '.env', 'config~'])}`),
      () => write(this.#pick(LITTER).replace('.idea', '.idea/workspace.xml')),
      () => write(gitFile, this.#pick(GIT_FILES[gitFile])),
      () => writeFileSync(join(this.#repository, gitFile), this.#pick(GIT_FILES[gitFile])),
      () => entries.length > 0 && rmSync(join(this.#folder, this.#pick(entries)), { recursive: true }),
    ])();
  }

  async #zooscope(caller: Caller, ...args: string[]) {
    const command = parseCliArguments(args, '1', {});
    if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
    const printed = { out: '', err: '', asked: '' };
    const output = {
      stdout: (text: string) => void (printed.out += text),
      stderr: (text: string) => void (printed.err += text),
    };
    const ask = (text: string): void => void (printed.asked += text);
    const prompt = async (question: string): Promise<string> => (ask(question), caller);
    const code = await runTransfer({
      ...output,
      command,
      createJob: createTransferJob,
      dataDirectory: this.#home,
      logger: { log: () => undefined },
      reportError: createErrorReporter(output, false),
      columns: null,
      terminal: { isTty: caller !== 'script', prompt, askHidden: prompt, print: ask },
      env: {},
      onSignal: () => () => undefined,
      exitNow: () => undefined,
    });
    return { ...printed, code };
  }

  #runExport(caller: Caller, ...more: string[]) {
    const options = ['--format', 'dir', '-o', this.#folder, '--overwrite-file', '--remove-extra', ...more];
    return this.#zooscope(caller, 'export', this.#connect, this.#root, ...options);
  }

  async #export(caller: Caller): Promise<void> {
    const znodes = await this.#readZnodes();
    const before = readFiles(this.#folder);
    const ignored = this.#findIgnored(
      [...before.keys()].filter((path) => !isGitFile(path) && !path.endsWith('zknode.data')),
    );
    const preview = await this.#runExport('script', '--dry-run');
    expect(readFiles(this.#folder)).toEqual(before);
    const { code, out, err, asked } = await this.#runExport(caller, ...this.#pick([[], ['--consistent']]));
    const after = readFiles(this.#folder);
    const [, deleted = 0, total = 0] = /would delete (\d+) of (\d+)/.exec(preview.out)?.map(Number) ?? [];
    if (asked !== '') reached.askedFolder++;
    // Removing a folder's data file alone is an update of its znode.
    const hasExtra = /^ {4}.*(?<!\/zknode\.data)$/m.test(preview.out);
    if (hasExtra)
      expect(asked.includes(`${deleted} of the ${total} file`)).toBe(caller !== 'script' && deleted * 2 > total);
    if (code !== 0) {
      expect(err).toMatch(asked === '' ? /no name in common|would delete the folder of/ : /not confirmed/);
      return expect(after).toEqual(before);
    }
    for (const [path, text] of before) {
      if (after.get(path) === text) continue;
      reached.trashed++;
      expect(readFileSync(join(/in the trash: (.*)/.exec(out)?.[1] ?? '', path), 'utf8')).toBe(text);
      if (
        statSync(join(this.#folder, dirname(path)), { throwIfNoEntry: false })?.isDirectory() &&
        readdirSync(join(this.#folder, dirname(path))).includes(path.split('/').at(-1)!)
      )
        continue;
      for (const report of [preview.out, out]) expect(report).toContain(`    ${join(this.#folder, path)}\n`);
    }
    for (const path of ignored.filter((each) => !znodes.has(each))) {
      reached.ignoredKept++;
      expect(after.get(path), path).toBe(before.get(path));
    }
    await this.#checkRoundTrip(znodes, after);
  }

  async #checkRoundTrip(znodes: Contents, files: Contents): Promise<void> {
    const clone = join(this.#home, 'clone');
    rmSync(clone, { recursive: true, force: true });
    this.#git(['read-tree', '--empty']);
    this.#git(['add', '--all']);
    this.#git(['commit', '--quiet', '--allow-empty', '--message', 'Export']);
    this.#git(['clone', '--quiet', '.', clone]);
    const again = await this.#runExport('script', '--json');
    expect([this.#git(['status', '--porcelain']), readFiles(this.#folder)]).toEqual(['', files]);
    type Lists = Record<string, { paths: string[] } | undefined>;
    const { gitIgnored, lineEndings } = (JSON.parse(again.out.trim().split('\n').at(-1)!) as { localFiles: Lists })
      .localFiles;
    const warned = [...(gitIgnored?.paths ?? []), ...(lineEndings?.paths ?? [])];
    mkdirSync(join(clone, 'conf'), { recursive: true });
    const cloned = readFiles(join(clone, 'conf'));
    const exported = [...files.keys()].filter((path) => znodes.has(path) || path.endsWith('zknode.data'));
    expect(exported.filter((path) => cloned.get(path) !== files.get(path) && !isBelowAny(path, warned))).toEqual([]);
    expect(this.#findIgnored(gitIgnored?.paths ?? [])).toEqual(gitIgnored?.paths ?? []);
    expect(again.err.includes('warning: git')).toBe(warned.length > 0);
    if (warned.length > 0) return void reached.warned++;
    reached.cloned++;
    await this.#zooscope(
      'script',
      'import',
      join(clone, 'conf'),
      this.#connect,
      this.#root,
      ...MIRROR,
      '--skip-ignored',
    );
    expect(await this.#readZnodes()).toEqual(znodes);
  }

  async #import(caller: Caller, skipsIgnored: boolean): Promise<void> {
    const before = await this.#readZnodes();
    const files = readFiles(this.#folder);
    const args = [
      'import',
      this.#folder,
      this.#connect,
      this.#root,
      ...MIRROR,
      ...(skipsIgnored ? ['--skip-ignored'] : []),
    ];
    const preview = await this.#zooscope('script', ...args, '--dry-run');
    expect(await this.#readZnodes()).toEqual(before);
    const { code, out, err, asked } = await this.#zooscope(caller, ...args);
    const after = await this.#readZnodes();
    expect(readFiles(this.#folder)).toEqual(files);
    if (asked.includes('znodes in the target')) reached.askedZnodes++;
    if (code === 2) return expect(after).toEqual(before);
    const deleted = [...before.keys()].filter((path) => !after.has(path));
    if (caller !== 'script' && deleted.length * 2 > before.size - 1)
      expect([caller, asked]).toEqual(['y', expect.stringContaining(`delete ${deleted.length} of`)]);
    const job = (await listArchivedJobs(this.#home)).find(({ id }) => out.includes(`zooscope undo ${id}`));
    for (const path of deleted) {
      reached.archived++;
      expect(preview.out).toContain(`delete   ${this.#root}/${path} `);
      expect(out).toContain(`    ${this.#root}/${path}\n`);
      expect(gunzipSync(readFileSync(job?.file ?? '')).toString()).toContain(`"path":"${path}"`);
    }
    if (skipsIgnored) expect(this.#findIgnored(deleted)).toEqual([]);
    const created = [...after.keys()].filter((path) => !before.has(path));
    const strays = [
      ...this.#findIgnored(created),
      ...created.filter((path) => path.split('/').some((name) => LITTER.includes(name))),
    ];
    if (skipsIgnored || caller === 'n') expect(strays).toEqual([]);
    const named = /system created: (.*?)\. Use --skip/.exec(caller === 'script' ? err : asked)?.[1]?.split(', ') ?? [];
    expect(strays.filter((path) => !isBelowAny(`${this.#root}/${path}`, named))).toEqual([]);
    reached.stray += strays.length;
  }
}

describeWithPrerequisites(['java', 'zookeeper', 'git'], 'a subtree in git', () => {
  let server: ServerGroupHandle;
  const home = createTemporaryDirectory();
  beforeAll(async () => {
    server = await startApacheStandalone();
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await server.stopAll();
    removeTemporaryDirectory(home);
  });

  test('random edits, exports and imports lose nothing, list every deletion and upload no stray file silently', async () => {
    for (const name of ['GIT_CONFIG_GLOBAL', 'GIT_CONFIG_SYSTEM', 'XDG_CONFIG_HOME'])
      vi.stubEnv(name, join(home, name));
    const client = await connectTestClient(server.connectString);
    for (const seed of (process.env['GIT_SEEDS'] ?? '1,2,3').split(',').map(Number))
      await new Workflow(seed, client, server.connectString, home).run().catch((error: unknown) => {
        throw new Error(`seed ${seed} failed`, { cause: error });
      });
    if (process.env['GIT_SEEDS'] === undefined)
      expect(Object.entries(reached).filter(([, times]) => times === 0)).toEqual([]);
  });
});
