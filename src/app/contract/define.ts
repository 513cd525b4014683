/** Helpers and types for defining the API between the backend and the UI, which consists of commands and events. */

import type { BaseIssue, BaseSchema, InferOutput } from 'valibot';

export type ContractSchema<T = unknown> = BaseSchema<unknown, T, BaseIssue<unknown>>;

/**
 * The access level of a command.
 * - `read`: changes nothing on an ensemble.
 * - `write`: changes an ensemble, and is rejected on a read-only connection.
 * - `admin`: changes the app (settings, profiles, local servers), or opens or closes a connection.
 */
export type CommandAccess = 'read' | 'write' | 'admin';

export interface CommandDefinition<
  P extends ContractSchema = ContractSchema,
  R extends ContractSchema = ContractSchema,
> {
  readonly access: CommandAccess;
  /** The parameters of a write command always include its `connectionId`. */
  readonly params: P;
  readonly result: R;
}

export function defineCommand<P extends ContractSchema, R extends ContractSchema>(
  access: CommandAccess,
  params: P,
  result: R,
): CommandDefinition<P, R> {
  return { access, params, result };
}

export type InferCommandParams<C> = C extends CommandDefinition<infer P, ContractSchema> ? InferOutput<P> : never;
export type InferCommandResult<C> = C extends CommandDefinition<ContractSchema, infer R> ? InferOutput<R> : never;
