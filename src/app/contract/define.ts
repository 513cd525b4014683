/** Provides the helpers and types for defining the commands and events of the contract. */

import type { BaseIssue, BaseSchema, InferOutput } from 'valibot';

export type Schema<T = unknown> = BaseSchema<unknown, T, BaseIssue<unknown>>;

/**
 * The access level of a command.
 * - `read`: changes nothing on an ensemble.
 * - `write`: changes an ensemble, and is rejected on a read-only connection.
 * - `admin`: changes the app (settings, profiles, local servers), or opens or closes a connection.
 */
export type Access = 'read' | 'write' | 'admin';

export interface Command<P extends Schema = Schema, R extends Schema = Schema> {
  readonly access: Access;
  /** The parameters of a write command always include its `connectionId`. */
  readonly params: P;
  readonly result: R;
}

export function command<P extends Schema, R extends Schema>(access: Access, params: P, result: R): Command<P, R> {
  return { access, params, result };
}

export type ParamsOf<C> = C extends Command<infer P, Schema> ? InferOutput<P> : never;
export type ResultOf<C> = C extends Command<Schema, infer R> ? InferOutput<R> : never;
