/** The extension point through which another feature takes temporary control of a local ensemble. */

import type { LocalServerEngineName } from '../contract.ts';
import type { LocalEnsembleRunner } from './ensemble-runner.ts';
import type { LocalServerStartOptions } from './ports.ts';

/**
 * Lets another feature, such as the Lab, take over local ensembles. During that time, an ensemble's sample clients do
 * not run and its servers cannot outlive the app.
 */
export interface EnsembleController {
  /** Returns whether this controller currently controls the ensemble. */
  has(labId: string): boolean;
  /** Overrides the options with which the ensemble's servers start. */
  getStartOptions(labId: string): Partial<LocalServerStartOptions>;
  /** Releases the ensemble and stops its servers. Returns false if the ensemble was not controlled. */
  close(labId: string): Promise<boolean>;
}

/** A local ensemble's server runner, directory and engine. A feature that controls the ensemble uses them directly. */
export interface EnsembleRuntime {
  readonly run: LocalEnsembleRunner;
  readonly dir: string;
  readonly engine: () => LocalServerEngineName;
}

export const NO_CONTROLLER: EnsembleController = {
  has: () => false,
  getStartOptions: () => ({}),
  close: () => Promise.resolve(false),
};
