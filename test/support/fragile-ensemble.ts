/** Apache servers with small heaps, which exit on OutOfMemoryError and are then restarted, as by a supervisor. */

import { setTimeout as delay } from 'node:timers/promises';
import { apacheLauncher } from './apache.ts';
import { startServers } from './server-group.ts';
import type { ServerHandle } from './server-process.ts';
import { planTightServers, type TightRigOptions } from './tight-rig.ts';
import { EMPTY_TIGHT_TREE } from './tight-rig-tree.ts';

/** A Dubbo service with 18,500 consumers. It is not a wide parent, but a server that is asked for its list exits. */
export const FATAL_LIST: TightRigOptions = {
  ...EMPTY_TIGHT_TREE,
  leakedLocks: 18_500,
  lockNameLength: 700,
  heapMegabytes: 64,
};

export interface FragileEnsembleOptions {
  readonly tree: TightRigOptions;
  readonly voters?: number;
  readonly observers?: number;
  /** The time until a dead server is started again. By default, it stays down until `heal`. */
  readonly restartAfterMs?: number;
}

export async function startFragileEnsemble({
  tree,
  voters = 3,
  observers = 0,
  restartAfterMs,
}: FragileEnsembleOptions) {
  const { jvm, prepare } = planTightServers(tree);
  const state = { deaths: 0, fewestVoters: voters, isWatching: false };
  const restarts: Promise<void>[] = [];
  const onExit = (server: ServerHandle): void => {
    state.deaths++;
    const running = group.servers.filter((each) => each !== server && each.running && each.id <= voters);
    state.fewestVoters = Math.min(state.fewestVoters, running.length);
    if (restartAfterMs !== undefined) restarts.push(delay(restartAfterMs).then(() => server.start()));
  };
  const group = await startServers({
    name: 'a fragile ensemble',
    quorum: true,
    prepare,
    // The limits of zoo_sample.cfg. A failed election lasts for initLimit, which must be less than the start's timeout.
    config: { tickTime: '2000', initLimit: '10', syncLimit: '5', '4lw.commands.whitelist': 'srvr' },
    members: Array.from({ length: voters + observers }, (_, index) => ({
      kind: 'apache',
      launcher: apacheLauncher,
      jvm,
      observer: index >= voters,
      onRunningChange: (running) => void (state.isWatching && !running && onExit(group.server(index + 1))),
    })),
  });
  state.isWatching = true;
  return {
    group,
    /** Starts the dead servers. Returns the deaths since the last call, and the fewest voters that ran meanwhile. */
    async heal() {
      const { deaths, fewestVoters } = state;
      await Promise.all(restarts.splice(0));
      await Promise.all(group.servers.filter(({ running }) => !running).map((server) => server.start()));
      await Promise.all(group.servers.map((server) => server.waitServing()));
      Object.assign(state, { deaths: 0, fewestVoters: voters });
      return { deaths, fewestVoters };
    },
    countOutOfMemoryErrors: () =>
      group.servers.flatMap((server) => server.log().match(/Terminating due to java.lang.OutOfMemoryError/g) ?? [])
        .length,
    async [Symbol.asyncDispose]() {
      state.isWatching = false;
      await Promise.allSettled(restarts);
      await group.stopAll();
    },
  };
}
