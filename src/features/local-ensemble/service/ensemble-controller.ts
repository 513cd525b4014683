/** The extension point through which another feature takes temporary control of a local ensemble. */

import type { EngineName } from '../contract.ts';
import type { EnsembleRun } from './ensemble-run.ts';
import type { LocalServerStart } from './ports.ts';

/** While an ensemble is controlled, its sample clients do not run and its servers cannot outlive the app. */
export interface EnsembleController {
  /** Whether it controls the ensemble now. */
  has(labId: string): boolean;
  /** Overrides the options with which the ensemble's servers start. */
  how(labId: string): Partial<LocalServerStart>;
  /** Releases the ensemble and stops its servers. Returns false if the ensemble was not controlled. */
  close(labId: string): Promise<boolean>;
}

/** Gives a controller direct access to an ensemble's servers and files. */
export interface EnsembleRuntime {
  readonly run: EnsembleRun;
  readonly dir: string;
  readonly engine: () => EngineName;
}

export const NO_CONTROLLER: EnsembleController = {
  has: () => false,
  how: () => ({}),
  close: () => Promise.resolve(false),
};
