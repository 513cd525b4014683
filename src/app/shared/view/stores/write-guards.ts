/** Sends the calls that change znodes, and lets a feature hold them back first, as a running snapshot does. */

import type { CommandName, CommandParams, CommandResult } from '../../contract/contract.ts';
import type { CallOptions } from '../api/api-client.ts';
import { defineExtensionPoint } from '../base/extension-point.ts';
import { getBackend } from './backend.ts';

/** What a write may change: single znodes, and znodes with their descendants. */
export interface WriteScope {
  readonly znodes?: readonly string[];
  readonly subtrees?: readonly string[];
}

/** A guard returns undefined to let a write pass. Its promise delays the write, or rejects with an ApiError to stop it. */
export const writeGuards =
  defineExtensionPoint<(connectionId: string, scope: WriteScope, signal?: AbortSignal) => Promise<void> | undefined>();

/** @throws ApiError if the call fails, or a guard stops it. */
export function callWrite<N extends CommandName>(
  name: N,
  params: CommandParams<N> & { readonly connectionId: string },
  scope: WriteScope,
  options?: CallOptions,
): Promise<CommandResult<N>> {
  const delays = writeGuards.items.flatMap((guard) => guard(params.connectionId, scope, options?.signal) ?? []);
  const call = () => getBackend().call<N>(name, params, options);
  return delays.length === 0 ? call() : Promise.all(delays).then(call);
}
