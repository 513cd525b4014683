/** A request that is refused: its code becomes the answer, of a write also an error transaction. Never leaves this folder. */

import { KeeperError } from '../../core/model/errors.ts';

/** One for each code. Recipes are refused all day, and a new error's stack takes longer than the whole request. */
const refusals = new Map<number, KeeperError>();

/** @throws KeeperError always */
export function refuse(code: number): never {
  const refusal = refusals.get(code) ?? new KeeperError(code);
  refusals.set(code, refusal);
  throw refusal;
}
