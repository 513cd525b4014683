/** The handlers of `localEnsemble.*`. */

import type { CommandName } from '#app/shared/contract/contract.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { LocalEnsembleService, LocalServerAction } from './local-ensemble-service.ts';

type LocalEnsembleCommand = Extract<CommandName, `localEnsemble.${string}`>;
type ServerRef = { readonly ensembleId: string; readonly serverId: number };

/** Creates the handlers of the `localEnsemble.*` calls. A call that changes an ensemble returns its new state. */
export function createLocalEnsembleHandlers(ensembles: LocalEnsembleService): CommandHandlersFor<LocalEnsembleCommand> {
  const createServerHandler =
    (action: LocalServerAction) =>
    ({ ensembleId, serverId }: ServerRef) =>
      ensembles.runServerAction(action, ensembleId, serverId);
  return {
    'localEnsemble.list': () => ensembles.list(),
    'localEnsemble.create': (options) => ensembles.create(options),
    'localEnsemble.findApache': ({ zookeeper }) => ensembles.findApache(zookeeper),
    'localEnsemble.setKeepRunning': ({ ensembleId, stays }) => ensembles.setKeepRunning(ensembleId, stays),
    'localEnsemble.setEngine': ({ ensembleId, engine, zookeeper }) =>
      ensembles.setEngine(ensembleId, engine, zookeeper),
    'localEnsemble.start': ({ ensembleId }) => ensembles.start(ensembleId),
    'localEnsemble.stop': ({ ensembleId }) => ensembles.stop(ensembleId),
    'localEnsemble.startServer': createServerHandler('startServer'),
    'localEnsemble.stopServer': createServerHandler('stopServer'),
    'localEnsemble.killServer': createServerHandler('killServer'),
    'localEnsemble.restartServer': createServerHandler('restartServer'),
    'localEnsemble.pauseServer': createServerHandler('pauseServer'),
    'localEnsemble.resumeServer': createServerHandler('resumeServer'),
    'localEnsemble.files': ({ ensembleId, serverId }) => ensembles.files(ensembleId, serverId),
    'localEnsemble.remove': async ({ ensembleId, typedName }) => {
      await ensembles.remove(ensembleId, typedName);
      return null;
    },
    'localEnsemble.watch': ({ on }, { caller }) => {
      ensembles.watch(on, caller);
      return null;
    },
  };
}
