/** The released names of `zooscope/client` that have been replaced. They keep working. */

import type { DeprecatedLockState, Lock, LockOptions } from '../../core/recipes/client/lock-contender.ts';
import { acquireLock, addToCounter, joinElection, registerService } from './recipes.ts';

/** @deprecated Use `acquireLock`. */
export const takeLock = acquireLock;
/** @deprecated Use `joinElection`. */
export const standForElection = joinElection;
/** @deprecated Use `addToCounter`. */
export const count = addToCounter;
/** @deprecated Use `registerService`. */
export const register = registerService;

/** @deprecated Use `Lock`. */
export type Held = Lock;
/** @deprecated Use `LockState`. */
export type Hold = DeprecatedLockState;
/** @deprecated Use `LockOptions`. */
export type PlaceOptions = LockOptions;
