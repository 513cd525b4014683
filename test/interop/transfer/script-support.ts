/** Runs the built command line as a script would. Each test has its own subtree of an Apache server, and its own home. */

import { globSync, mkdirSync, mkdtempSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { getUndoId } from '#app/history/contract/history.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { JobWarning } from '#core/model/job-warnings.ts';
import type { JobNodeResult, JobProgress } from '#core/transfer/api.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { listArchivedJobs } from '#app/history/node/archive-records.ts';
import { connect, type ZooKeeper } from '#hosts/library/client.ts';
import { createFolder } from '../../sim/review/command-line.ts';
import { readTree, toDigestId } from '../../sim/review/model.ts';
import { OPEN_ACL_TEXT, parseAclList } from '../../sim/undo/choices.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { CLI, spawnProcess, startStandaloneForTransferTests } from './support.ts';

export const AUTH = 'digest:deploy:hunter2';
export const PRIVATE = `${toDigestId('deploy:hunter2')}:cdrwa`;
export const READABLE = `${PRIVATE},world:anyone:r`;
export const FOREIGN = `${toDigestId('app:one')}:cdrwa`;
export const OVERWRITE = ['--policy', 'overwrite'];
export const MIRROR = [...OVERWRITE, '--remove-extra'];
export const ANONYMOUS = { ZOOSCOPE_AUTH: '' };

type Values = Record<string, string>;

interface EndLine {
  readonly progress?: JobProgress;
  readonly warnings?: JobWarning[];
  readonly error?: { readonly code: string };
  readonly undoId?: string;
  readonly archive?: { readonly restore: string[]; readonly undoId?: string };
}

export const world = {} as { superuser: ZooKeeper; address: string; home: string; root: string };

/** A command without its code cache needs twice the CPU time, so each home takes over those of the previous test. */
function createHome(directory: string): string {
  const home = mkdtempSync(join(directory, 'home-'));
  for (const cache of globSync('home-*/console/*code-cache', { cwd: directory })) {
    mkdirSync(join(home, 'console'), { recursive: true, mode: 0o700 });
    renameSync(join(directory, cache), join(home, 'console', basename(cache)));
  }
  return home;
}

/** @param config Further settings for zoo.cfg. */
export function useScriptServer(config: Values = {}): () => ServerGroupHandle {
  let server: ServerGroupHandle;
  let directory: string;
  let roots = 0;
  beforeAll(async () => {
    directory = createTemporaryDirectory('scripts');
    server = await startStandaloneForTransferTests(config);
    world.address = server.connectString;
    world.superuser = await connect(world.address);
    await world.superuser.addAuth('digest', Buffer.from('super:secret'));
  });
  beforeEach(async () => {
    world.home = createHome(directory);
    world.root = `/app${++roots}`;
    await world.superuser.create(world.root, null);
  });
  afterAll(async () => {
    await world.superuser?.close();
    await server?.stopAll();
    removeTemporaryDirectory(directory);
  });
  return () => server;
}

export const at = (path = ''): string[] => [world.address, world.root + path];
export const importFiles = (files: Values, path = ''): string[] => [
  'import',
  createFolder(world.home, files),
  ...at(path),
];
export const numbered = (count: number, value: string): Values =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`n${index}`, value]));
export const read = () => readTree(world.superuser, world.root);
export const readValues = async () =>
  Object.fromEntries([...(await read())].slice(1).map(([path, { data }]) => [path, data]));
export const set = (path: string, data: string) =>
  world.superuser.setData(`${world.root}/${path}`, Buffer.from(data), -1);
export const create = (values: Values, acl = OPEN_ACL_TEXT) =>
  Promise.all(
    Object.entries(values).map(([path, data]) =>
      world.superuser.create(`${world.root}/${path}`, Buffer.from(data), { acl: parseAclList(acl) }),
    ),
  );

const toEnv = (env: Values): Values => ({ ZOOSCOPE_HOME: world.home, ZOOSCOPE_AUTH: AUTH, CI: '', ...env });

export const start = (args: readonly string[], env: Values = {}) =>
  spawnProcess(process.execPath, [CLI, ...args], toEnv(env));

async function listUndoIds(): Promise<string[]> {
  const operations = await openCommandLineJournal(world.home, { logger: silentLogger }).operations();
  return [...operations.map(getUndoId), ...(await listArchivedJobs(world.home)).map(({ id }) => id)];
}

export async function run(args: readonly string[], env: Values = {}) {
  // In a script, these commands print no undo command for one znode.
  const earlierIds = ['set', 'create', 'delete'].includes(args[0] ?? '') ? await listUndoIds() : null;
  const result = await start(args, env).ended;
  const id =
    /^ +zooscope undo (\w{8})$/m.exec(result.out + result.err)?.[1] ??
    (earlierIds && (await listUndoIds()).find((each) => !earlierIds.includes(each)));
  return { ...result, undo: id ? ['undo', id] : ['no-undo'] };
}

/** @property meanwhile The arguments of another command, which runs while the question is open. */
type Answer = string | { readonly text: string; readonly meanwhile: readonly string[] };

function toQuestion(answer: Answer): unknown[] {
  const pattern = 'y/N|to confirm: |without an undo:';
  if (typeof answer === 'string') return [pattern, answer];
  return [pattern, answer.text, [process.execPath, CLI, ...answer.meanwhile]];
}

/** Runs a command at a pseudo-terminal, and answers its first questions. */
export function runAtTerminal(args: readonly string[], answers: string | Answer[], env: Values = {}) {
  const questions = [answers].flat().map(toQuestion);
  const script = [join(import.meta.dirname, '../../support/at_terminal.py'), JSON.stringify(questions)];
  const { python } = requirePrerequisites('kazoo').kazoo;
  return spawnProcess(
    python,
    [...script, process.execPath, CLI, ...args],
    toEnv({ ...env, CI_AT_TERMINAL: env['CI'] ?? '' }),
  ).ended;
}

export async function runJson(args: readonly string[], env: Values = {}) {
  const { code, out, err } = await run([...args, '--json'], env);
  const lines = (out.match(/.+/g) ?? []).map(
    (line) => JSON.parse(line) as Omit<JobNodeResult, 'warnings'> & EndLine & { type?: string },
  );
  const { progress, warnings = [], error, archive } = lines.at(-1) ?? {};
  return {
    ...{ code, err, lines, archive },
    error: error?.code,
    items: lines
      .filter(({ type, action }) => type === 'item' && action !== 'same')
      .map(({ action, path, reason }) => [action, path, reason].filter(Boolean).join(' '))
      .sort(),
    warnings: warnings.map(({ kind }) => kind),
    requests: progress?.requests ?? 0,
  };
}
