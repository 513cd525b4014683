/** The extension point through which another feature takes temporary control of a local ensemble. */

import type { LocalServerEngineName } from '../contract.ts';
import type { LocalEnsembleRunner } from './ensemble-runner.ts';
import type { LocalServerStartOptions } from './ports.ts';

/**
 * Lets another feature, such as the Lab, take over local ensembles. During that time, an ensemble's sample clients do
 * not run and its servers cannot outlive the app.
 */
export interface LocalEnsembleController {
  /** Returns whether this controller currently controls the ensemble. */
  has(ensembleId: string): boolean;
  /** Overrides the options with which the ensemble's servers start. */
  getStartOptions(ensembleId: string): Partial<LocalServerStartOptions>;
  /** Releases the ensemble and stops its servers. Returns false if the ensemble was not controlled. */
  close(ensembleId: string): Promise<boolean>;
}

/** A local ensemble's server runner, directory and engine. A feature that controls the ensemble uses them directly. */
export interface LocalEnsembleRuntime {
  readonly run: LocalEnsembleRunner;
  readonly dir: string;
  readonly engine: () => LocalServerEngineName;
}

export const NOOP_ENSEMBLE_CONTROLLER: LocalEnsembleController = {
  has: () => false,
  getStartOptions: () => ({}),
  close: () => Promise.resolve(false),
};
