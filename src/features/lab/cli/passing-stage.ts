/** A stage for one run, in a temporary directory. Must hold: no process and no file of it is left afterwards. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '../../../core/base/logger.ts';
import { fourLetterWord } from '../../../core/client/four-letter.ts';
import { connectZooKeeper } from '../../../core/client/connect-zookeeper.ts';
import type { ScriptShape } from '../core/script/shape.ts';
import { programStarter } from '../node/programs.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeTransport } from '../../../platform/network/node-transport.ts';
import { changeTextFile } from '../../../platform/files/text-files.ts';
import { EnsembleRun } from '../../local-ensemble/service/ensemble-run.ts';
import { Stage } from '../service/stage.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import type { AppFiles } from '../../../app/node/app-files.ts';
import { createAppGuard } from '../../local-ensemble/node/app-guard.ts';
import { guardOf } from '../../local-ensemble/node/guard-command.ts';
import { localServers } from '../../local-ensemble/node/local-servers.ts';
import { placesOf } from '../../local-ensemble/node/places.ts';
import { stageMachine } from '../node/stage-machine.ts';

export interface PassingStage extends ScriptShape {
  readonly files: AppFiles;
  readonly logger: Logger;
  readonly zookeeper: string | null;
  /** Where programs run. */
  readonly cwd: string;
  readonly signal: AbortSignal;
}

/** What the usual tick of 2 s gives. A short tick is to hasten the noticing of faults, not to cut starts and sessions short. */
const INIT_MS = 20_000;
const SESSION_MS_MAX = 40_000;

async function setTick(dir: string, tickMs: number): Promise<void> {
  const lines = `tickTime=${tickMs}\ninitLimit=${Math.max(10, Math.ceil(INIT_MS / tickMs))}\nmaxSessionTimeout=${Math.max(SESSION_MS_MAX, 20 * tickMs)}\n`;
  for (const { configFile } of await placesOf(dir))
    await changeTextFile(configFile, (text) => text.replace(/^(tickTime|initLimit)=.*\n/gm, '') + lines);
}

/** @param work is given servers that all serve @throws UsageError when they do not start; CancelledError */
export async function withPassingStage<T>(
  { files, logger, cwd, signal, engine, zookeeper, ...shape }: PassingStage,
  work: (stage: Stage) => Promise<T>,
): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), 'zooscope-lab-'));
  const guard = guardOf(files.cliEntry);
  const servers = localServers({
    directory,
    command: process.execPath,
    entry: files.serverEntry,
    guard,
    guardDirectory: directory,
  });
  const programs = createAppGuard(guard, join(directory, 'programs'), () =>
    logger.log('warn', 'programs would outlive a kill of this command'),
  );
  try {
    const { dir } = await servers.create('ensemble', { ...shape, clientPort: null });
    await setTick(dir, shape.tickMs);
    const ports = {
      transport: nodeTransport({ random: nodeRandom }),
      clock: nodeClock,
      random: nodeRandom,
      logger,
      localServers: servers,
    };
    const askServer: AskServer = (server, word, options) =>
      fourLetterWord(ports.transport, nodeClock, server, word, options);
    const parts = { ports, dir, askServer, openClient: connectZooKeeper };
    const how = { engine, zookeeper, stays: false, movesPort: true, staged: (id: number) => stage.portsFor(id) };
    const run = new EnsembleRun({ ...parts, how: () => how, changed: () => undefined });
    const startProgram = programStarter(cwd, {
      add: (pid) => programs.add(pid, false),
      remove: (pid) => programs.remove(pid),
    });
    const stage: Stage = new Stage({ ...parts, run, engine: () => engine, machine: stageMachine, startProgram });
    try {
      await run.reload();
      await Promise.all(stage.seen.servers.map(({ id }) => run.startServer(id)));
      await stage.settled(signal);
      return await work(stage);
    } finally {
      await stage.close();
    }
  } finally {
    await Promise.all([servers.close(), programs.close()]);
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
