/** The handlers of `localEnsemble.*`. */

import type { CommandName } from '../../../app/contract/contract.ts';
import type { HandlersOf } from '../../../app/service/context.ts';
import type { LocalEnsembles, ServerAction } from './local-ensembles.ts';

type LabCommand = Extract<CommandName, `localEnsemble.${string}`>;
type ServerRef = { readonly labId: string; readonly serverId: number };

/** The calls that change an ensemble return its new state. */
export function localEnsembleHandlers(lab: LocalEnsembles): HandlersOf<LabCommand> {
  const server =
    (action: ServerAction) =>
    ({ labId, serverId }: ServerRef) =>
      lab.serverDo(action, labId, serverId);
  return {
    'localEnsemble.list': () => lab.list(),
    'localEnsemble.create': (options) => lab.create(options),
    'localEnsemble.findApache': ({ zookeeper }) => lab.findApache(zookeeper),
    'localEnsemble.setStays': ({ labId, stays }) => lab.setStays(labId, stays),
    'localEnsemble.setEngine': ({ labId, engine, zookeeper }) => lab.setEngine(labId, engine, zookeeper),
    'localEnsemble.start': ({ labId }) => lab.start(labId),
    'localEnsemble.stop': ({ labId }) => lab.stop(labId),
    'localEnsemble.startServer': server('startServer'),
    'localEnsemble.stopServer': server('stopServer'),
    'localEnsemble.killServer': server('killServer'),
    'localEnsemble.restartServer': server('restartServer'),
    'localEnsemble.pauseServer': server('pauseServer'),
    'localEnsemble.resumeServer': server('resumeServer'),
    'localEnsemble.files': ({ labId, serverId }) => lab.files(labId, serverId),
    'localEnsemble.remove': async ({ labId, typedName }) => {
      await lab.remove(labId, typedName);
      return null;
    },
    'localEnsemble.watch': ({ on }, { caller }) => {
      lab.watch(on, caller);
      return null;
    },
  };
}
