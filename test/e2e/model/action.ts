/** Defines an action of the window model. A step is an action's name and its arguments, separated by spaces. */

import type { WindowDriver } from './driver.ts';

/** Returns a random item, or an empty string if there is none. */
export type RandomPicker = (items: readonly string[]) => string;

export interface ModelAction<Driver = WindowDriver> {
  /** The relative frequency among the actions that are possible. */
  readonly weight: number;
  /** Whether the action may also run while a fault is active. */
  readonly duringFault?: boolean;
  /** Chooses the arguments. All randomness belongs here, so that a step can be replayed from its text. */
  choose?(driver: Driver, pick: RandomPicker): string[];
  /** Whether the step is possible now. Shrinking skips the steps that no longer are. */
  canRun(driver: Driver, ...args: string[]): boolean;
  /** Performs the step and updates the model. The runner then checks the window. */
  run(driver: Driver, ...args: string[]): Promise<void>;
}

export type ModelActions<Driver = WindowDriver> = Readonly<Record<string, ModelAction<Driver>>>;

/** What the runner needs from a window. */
export interface ModelDriver {
  reset(): Promise<void>;
  /** Waits until all checks pass. Throws the remaining differences. */
  settle(): Promise<void>;
  captureScreenshot(name: string): Promise<void>;
}

export interface ModelScenario<Driver> {
  readonly name: string;
  readonly actions: ModelActions<Driver>;
  /** The step that starts each even seed. */
  readonly evenSeedStep: string;
  /** The steps that end each run, where they are possible. */
  readonly finalSteps: readonly string[];
  hasFault?(driver: Driver): boolean;
}

/** The names of new znodes. There are few, so that deleted paths often come back. */
export const ZNODE_NAMES = ['currency', 'trigger', 'billing', '10.20.3.17@-@4711', 'com.example.OrderService', '订单'];
