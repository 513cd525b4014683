/** Gives the app read access to the local ensembles, which a feature runs and manages. */

import type { LocalEnsembleInfo } from '../../core/cluster/poll-result.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';

export const localEnsembleProviders = defineExtensionPoint<() => readonly LocalEnsembleInfo[]>();

/** Returns the ensembles that this app runs locally. The result is reactive. */
export const listLocalEnsembles = (): readonly LocalEnsembleInfo[] =>
  localEnsembleProviders.items.flatMap((list) => list());
