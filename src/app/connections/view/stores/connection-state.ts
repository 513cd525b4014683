/** State that a store keeps for each connection, and its cleanup when the connection closes. */

import { shallowRef, type ShallowRef } from 'vue';
import { createRequest, type RequestOptions, type RequestState } from '#app/shared/view/base/use-request.ts';
import { useConnectionsStore } from './connections.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';

export interface PerConnectionState<T> {
  /** The state by connection ID. A connection appears here only after its state was first written. */
  readonly byConnection: Readonly<ShallowRef<ReadonlyMap<string, T>>>;
  /** Returns the connection's state, or the initial state if none was written. */
  readonly of: (connectionId: string) => T;
  /** Replaces the connection's state. */
  readonly set: (connectionId: string, state: T) => void;
  /** Replaces the given fields of the connection's state and keeps the others. */
  readonly put: (connectionId: string, fields: Partial<T>) => void;
}

/**
 * Calls `listener` synchronously after a connection has been removed from the connections store. Listeners run in the
 * order of registration.
 */
export function onConnectionClosed(listener: (connectionId: string) => void): void {
  useConnectionsStore().onClosed(listener);
}

/**
 * Keeps one immutable value for each connection, and deletes it when the connection closes. Call this in a store's
 * setup.
 *
 * @param cleanUp Stops the timers and requests of a closed connection. It runs before the value is deleted.
 */
export function usePerConnectionState<T extends object>(
  initial: T,
  cleanUp?: (connectionId: string) => void,
): PerConnectionState<T> {
  const byConnection = shallowRef<ReadonlyMap<string, T>>(new Map());
  const of = (connectionId: string): T => byConnection.value.get(connectionId) ?? initial;
  const set = (connectionId: string, state: T): void => setInMapRef(byConnection, connectionId, state);

  onConnectionClosed((connectionId) => {
    cleanUp?.(connectionId);
    deleteFromMapRef(byConnection, connectionId);
  });

  return {
    byConnection,
    of,
    set,
    put: (connectionId, fields) => set(connectionId, { ...of(connectionId), ...fields }),
  };
}

/** Keeps one `useRequest` state for each connection, and cancels it when the connection closes. Call this in a store. */
export function usePerConnectionRequest<Result = void>(
  options?: RequestOptions,
): (connectionId: string) => RequestState<Result> {
  const connections = useConnectionsStore();
  const requests = new Map<string, RequestState<Result>>();
  onConnectionClosed((connectionId) => {
    requests.get(connectionId)?.cancel();
    requests.delete(connectionId);
  });
  return (connectionId) => {
    const request = requests.get(connectionId) ?? createRequest<Result>(options);
    // A late event must not leave state behind for a closed connection.
    if (connections.byId.has(connectionId)) requests.set(connectionId, request);
    return request;
  };
}
