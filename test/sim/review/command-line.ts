/** Runs transfer commands in this process, so that a test can answer their questions and interrupt them at a write. */

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import { createTransferJob } from '#core/transfer/job.ts';
import { IMPOSSIBLE_VERSION } from '#core/transfer/write/denial-probe.ts';
import { runTransfer } from '#features/transfer/cli/run-transfer.ts';
import { listArchivedJobs } from '#app/history/node/archive-records.ts';
import { parseCliArguments } from '#test/support/command-line.ts';

export interface CommandOptions {
  /** What the user types at a terminal. Without it, the command runs in a script. */
  readonly answer?: string;
  /** The command gets SIGINT as it sends the write with this number. */
  readonly interruptAt?: number;
}

const getOperationVersion = (operation: unknown): unknown =>
  (operation as { request?: { version?: number } } | null)?.request?.version;

/** A probe has an impossible version, as an argument or in an operation of its transaction, so it writes nothing. */
const isProbe = (args: readonly unknown[]): boolean =>
  args.flat().some((each) => each === IMPOSSIBLE_VERSION || getOperationVersion(each) === IMPOSSIBLE_VERSION);

function observeWrites(spec: JobSpec, onWrite: () => void): JobSpec {
  if (spec.kind !== 'write') return spec;
  const { source } = spec.to;
  const open = async (): Promise<ZooKeeper> => {
    const client = await source.open();
    for (const name of ['create', 'setData', 'setACL', 'delete', 'multi'] as const) {
      const send = client.bulk[name].bind(client.bulk) as (...args: unknown[]) => unknown;
      Object.assign(client.bulk, {
        [name]: (...args: unknown[]) => {
          if (!isProbe(args)) queueMicrotask(onWrite);
          return send(...args);
        },
      });
    }
    return client;
  };
  return { ...spec, to: { ...spec.to, source: { ...source, open } } };
}

/** Runs a command as `operator:one`. */
export async function runCommand(home: string, argv: readonly string[], { answer, interruptAt }: CommandOptions = {}) {
  const seen = { out: '', err: '', asked: '', errBeforeWrites: '', writes: 0 };
  const command = parseCliArguments([...argv, '--auth', 'digest:operator:one'], '1', {});
  if (command.kind !== 'transfer') throw new Error(JSON.stringify(command));
  const output = {
    stdout: (text: string) => void (seen.out += text),
    stderr: (text: string) => void (seen.err += text),
  };
  const prompt = (question: string) => Promise.resolve(answer ?? null).finally(() => (seen.asked += question));
  let signal = (_exitCode: number): void => undefined;
  const onWrite = (): void => {
    if (++seen.writes === 1) seen.errBeforeWrites = seen.err;
    if (seen.writes === interruptAt) signal(130);
  };
  const code = await runTransfer({
    command,
    dataDirectory: home,
    logger: { log: () => undefined },
    ...output,
    reportError: createErrorReporter(output, command.settings.json),
    columns: null,
    terminal: { isTty: answer !== undefined, prompt, askHidden: prompt, print: (text) => void (seen.asked += text) },
    env: {},
    onSignal(handler) {
      signal = handler;
      return () => undefined;
    },
    exitNow: () => undefined,
    createJob: (spec, options, deps) => createTransferJob(observeWrites(spec, onWrite), options, deps),
  });
  const undo = await findRestoreCommand(home, /(?:zooscope undo |"undoId":")(\w+)/.exec(seen.out)?.[1]);
  return { ...seen, code, undo, earlierUndo: await findRestoreCommand(home, /undo ID (\w+)/.exec(seen.err)?.[1]) };
}

/** Returns the import that restores the job's archive. */
async function findRestoreCommand(home: string, id: string | undefined): Promise<string[]> {
  const job = id === undefined ? undefined : (await listArchivedJobs(home)).find((each) => each.id === id);
  if (job === undefined) return [];

  const { kind, steps } = job.record;
  return steps.flatMap(({ side, path, connectOptions, mayLackTrailer }) => [
    ...['import', job.file!, String(connectOptions['connect']), path, '--policy', 'unchanged'],
    ...(kind === 'move' ? ['--subpath', `/${side.toLowerCase()}`] : []),
    ...(kind === 'delete' || side === 'FROM' ? [] : ['--remove-extra']),
    // An import that has restored an archive may have deleted the parents of its target.
    ...(kind === 'import' ? ['--parents'] : []),
    ...(mayLackTrailer ? ['--allow-edited'] : []),
  ]);
}

/** Creates a new folder with these files, and returns its path. */
export function createFolder(parent: string, files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(parent, 'folder-'));
  for (const [path, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), data);
  }
  return folder;
}
