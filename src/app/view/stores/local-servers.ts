/** The ensembles that this app runs itself, as far as the shell needs to know them. */

import type { LocalEnsembleInfo } from '../../core/cluster/poll-result.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';

export const localEnsembleSources = defineExtensionPoint<() => readonly LocalEnsembleInfo[]>();

/** Reactive. */
export const listLocalEnsembles = (): readonly LocalEnsembleInfo[] =>
  localEnsembleSources.items.flatMap((list) => list());
