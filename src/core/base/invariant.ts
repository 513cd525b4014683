/**
 * Assertions for internal invariants. A violation is always a bug in Zooscope, never bad input from a peer or a user.
 * The checks also run in production, and their messages include the offending values.
 */

/**
 * Signals a violated internal invariant. Only the host's top-level handler catches this error, in order to report it.
 */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
  readonly kind = 'bug';
}

/**
 * Asserts that a condition is true.
 *
 * @param message Describes the violation, including the offending values.
 * @throws InvariantError if the condition is false.
 */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/**
 * Marks a branch that the type checker proves unreachable.
 *
 * @throws InvariantError in every case.
 */
export function unreachable(value: never, what: string): never {
  throw new InvariantError(`unreachable: ${what}: ${String(value)}`);
}
