/** Builds the requests that the client sends on its own: watch renewal, reads of system znodes, and closeSession. */

import type { Logger } from '../base/logger.ts';
import { isAnswer } from '../model/errors.ts';
import { KeeperState } from '../model/watch.ts';
import type { SetWatches2Request } from '../wire/operations/watches.ts';
import { Call, type CallKind, type CallWaiter } from './call.ts';
import { CLOSE_SESSION, GET_DATA, SET_WATCHES, SET_WATCHES2 } from './call-kinds.ts';
import type { Exchange } from './exchange.ts';
import { requestFrame } from './request-frame.ts';
import { RENEWAL_BYTES_MAX, renewalBatches } from './watch-renewal.ts';
import type { Watched } from './zk-watch-manager.ts';

export interface RenewalDeps {
  readonly exchange: Exchange;
  readonly requestBytesMax: number;
  readonly logger: Logger;
}

/**
 * Creates the setWatches requests for the given watches. setWatches2 is used only for persistent watches, because
 * servers before 3.6 do not support it.
 */
export function renewalCalls({ exchange, requestBytesMax, logger }: RenewalDeps, watches: Watched): Call[] {
  const bytesMax = Math.min(RENEWAL_BYTES_MAX, requestBytesMax - 64);
  return renewalBatches(watches, exchange.lastZxid, bytesMax).map(({ persistent, request }) => {
    const kind: CallKind<unknown, SetWatches2Request> = persistent ? SET_WATCHES2 : SET_WATCHES;
    return ownCall(kind, requestFrame(kind.code, kind.request, request, Infinity), {
      resolve: () => undefined,
      reject(error) {
        logger.log('warn', 'watches could not be registered again', { error: error.message });
        if (isAnswer(error, 'Unimplemented')) exchange.endPersistentWatches(KeeperState.SyncConnected);
      },
    });
  });
}

/**
 * Registers all watches on a new connection.
 *
 * @param mayBeOldServer Whether the persistent watches must wait in the queue until the server is identified.
 * @returns The calls to add to the queue.
 */
export function renewWatches(deps: RenewalDeps, mayBeOldServer: boolean): Call[] {
  const select = (deferred: boolean): Watched => ({
    paths: (kind) =>
      (mayBeOldServer && (kind === 'persistent' || kind === 'recursive')) === deferred
        ? deps.exchange.watches.paths(kind)
        : [],
  });
  for (const call of renewalCalls(deps, select(false))) deps.exchange.sendNow(call);
  return renewalCalls(deps, select(true));
}

/** Reads a znode by its server path, ignoring the chroot. The request bypasses the queue. */
export function readSystemZnode(exchange: Exchange, path: string): Promise<Uint8Array | null> {
  return new Promise((resolve, reject) => {
    const frame = requestFrame(GET_DATA.code, GET_DATA.request, { path, watch: false }, Infinity);
    const waiter = { resolve: (value: unknown) => resolve((value as { data: Uint8Array | null }).data), reject };
    exchange.sendNow(ownCall(GET_DATA, frame, waiter, path));
  });
}

/** @param onClosed Called when the server confirms that the session is closed. */
export function goodbyeCall(answered: () => void): Call {
  const frame = requestFrame(CLOSE_SESSION.code, null, null, Infinity);
  return ownCall(CLOSE_SESSION, frame, { resolve: answered, reject: () => undefined });
}

function ownCall(kind: CallKind<unknown>, frame: Uint8Array, waiter: CallWaiter, path: string | null = null): Call {
  return new Call({ kind, path, serverPath: path ?? '', chroot: '', frame, watch: null }, waiter);
}
