/**
 * Lets the UI list the ensembles that the app runs on this machine. The local-ensemble feature manages them and
 * registers the list here.
 */

import type { ManagedEnsembleStatus } from '../../core/poll-result.ts';
import { defineExtensionPoint } from '#app/shared/view/base/extension-point.ts';

export const localEnsembleProviders = defineExtensionPoint<() => readonly ManagedEnsembleStatus[]>();

/** Returns the ensembles that this app runs locally. The result is reactive. */
export const listLocalEnsembles = (): readonly ManagedEnsembleStatus[] =>
  localEnsembleProviders.items.flatMap((list) => list());
