/** Runs random histories of commands and undos on Apache's server. They run in this process, to stop at any write. */

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { getUndoId } from '#app/history/contract/history.ts';
import { getChangeState, groupChanges } from '#app/history/core/changes.ts';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';
import { rawOutputWriters, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { UsageError } from '#core/model/errors.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import type { ProcessHooks } from '#features/transfer/cli/process-hooks.ts';
import { transferCli } from '#features/transfer/cli/register.ts';
import { undoCli } from '#hosts/cli/undo/register.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import {
  EXPECTED_HISTORY_STEPS,
  listHistorySeeds,
  runHistory,
  type HistoryRoute,
  type WriteHook,
} from '../../sim/undo/histories.ts';
import { runReverseOrder } from '../../sim/undo/reverse-order.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { useScriptServer, world } from './script-support.ts';

const SEEDS = pickValueForRegularOrSoakRun({ regular: 40, soak: 700 });
const EXIT_INTERRUPTED = 130;

/** The hooks of the command that is running. */
const current = vi.hoisted(() => ({ onWrite: (): void => undefined, signal: (_exitCode: number): void => undefined }));

vi.mock(import('#features/transfer/cli/process-hooks.ts'), () => ({
  createProcessHooks(): ProcessHooks {
    const prompt = () => Promise.resolve(null);
    return {
      columns: null,
      terminal: { isTty: false, prompt, askHidden: prompt, print: () => undefined },
      onSignal(handler) {
        current.signal = handler;
        return () => (current.signal = () => undefined);
      },
      exitNow: () => undefined,
    };
  },
}));

vi.mock(import('#app/connections/cli/ensemble-source.ts'), async (importOriginal) => {
  const original = await importOriginal();
  return {
    ...original,
    async createCliSessionProvider(...args) {
      const source = await original.createCliSessionProvider(...args);
      return { ...source, open: async () => observeWrites(await source.open()) };
    },
  };
});

function observeWrites(client: ZooKeeper): ZooKeeper {
  for (const name of ['create', 'setData', 'setACL', 'delete', 'multi'] as const) {
    const send = client.bulk[name].bind(client.bulk) as (...args: unknown[]) => unknown;
    const observed = (...args: unknown[]): unknown => {
      queueMicrotask(current.onWrite);
      return send(...args);
    };
    Object.assign(client.bulk, { [name]: observed });
  }
  return client;
}

/** Runs a command as a script would, and returns whether it has exited with 0. */
async function runCommand(home: string, argv: readonly string[], hook: WriteHook): Promise<boolean> {
  const output = { stdout: () => undefined, stderr: () => undefined };
  const deps = {
    ...output,
    dataDirectory: home,
    logger: silentLogger,
    reportError: createErrorReporter(output, false),
  };
  const context = { deps, env: {} } as unknown as CliRunContext;
  current.onWrite = () => {
    if (hook().stops) current.signal(EXIT_INTERRUPTED);
  };
  Object.assign(rawOutputWriters, output);

  const command = parseCliArguments(argv, '1', {});
  try {
    if (command.kind === 'undo') return (await undoCli.run(command, context)) === 0;
    if (command.kind === 'transfer') return (await transferCli.run(command, context)) === 0;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
  throw new Error(JSON.stringify(command));
}

function createRoute(home: string): HistoryRoute {
  return {
    other: world.superuser,
    settle: (request) => request,
    run({ verb, from, to, policy }, mode, onWrite) {
      const operands = verb === 'delete' ? ['--recursive', '--yes'] : [world.address, to, '--policy', policy];
      const flag = mode === 'resume' ? '--resume' : '--restart';
      return runCommand(home, [verb, world.address, from, ...operands, flag], onWrite);
    },
    undo: (id, overwrites, onWrite) => runCommand(home, ['undo', id, ...(overwrites ? ['--overwrite'] : [])], onWrite),
    async list() {
      const operations = await openCommandLineJournal(home, { logger: silentLogger }).listAll();
      return [...groupChanges(operations).values()].map((parts) => ({
        id: getUndoId(parts[0]),
        path: parts.length > 1 ? '/' : parts[0].path,
        isUndone: getChangeState(parts) === 'undone',
      }));
    },
  };
}

describeWithPrerequisites(['java', 'zookeeper'], 'histories of commands', () => {
  useScriptServer();

  test('no undo loses a value', { timeout: 3_600_000 }, async () => {
    const seeds = listHistorySeeds(SEEDS);
    const seen = new Set<string>();
    const failures: string[] = [];
    for (const seed of seeds) {
      const route = createRoute(mkdtempSync(join(world.home, 'history-')));
      await runHistory(route, `${world.root}/h${seed}`, seed, seen).catch(({ message }: Error) =>
        failures.push(message),
      );
    }
    expect(failures.join('\n\n')).toBe('');

    const expected = seeds.length < SEEDS ? [] : EXPECTED_HISTORY_STEPS;
    expect(expected.filter((step) => !seen.has(step))).toEqual([]);
  });

  test('undos and redos always work in reverse order', { timeout: 3_600_000 }, async () => {
    const failures: string[] = [];
    for (const seed of listHistorySeeds(SEEDS / 2)) {
      const route = createRoute(mkdtempSync(join(world.home, 'history-')));
      await runReverseOrder(route, `${world.root}/h${seed}`, seed).catch(({ message }: Error) =>
        failures.push(message),
      );
    }
    expect(failures.join('\n\n')).toBe('');
  });
});
