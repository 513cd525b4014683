/** The extension point through which another feature takes temporary control of a local ensemble. */

import type { LocalServerEngineName } from '../contract.ts';
import type { LocalEnsembleRunner } from './ensemble-runner.ts';
import type { LocalServerStartOptions } from './ports.ts';

/** While an ensemble is controlled, its sample clients do not run and its servers cannot outlive the app. */
export interface EnsembleController {
  /** Whether it controls the ensemble now. */
  has(labId: string): boolean;
  /** Overrides the options with which the ensemble's servers start. */
  getStartOptions(labId: string): Partial<LocalServerStartOptions>;
  /** Releases the ensemble and stops its servers. Returns false if the ensemble was not controlled. */
  close(labId: string): Promise<boolean>;
}

/** Gives a controller direct access to an ensemble's servers and files. */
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
