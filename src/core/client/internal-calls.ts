/** Builds the requests that the client sends on its own: watch renewal, reads of system znodes, and closeSession. */

import type { Logger } from '../base/logger.ts';
import { decodeUtf8 } from '../base/utf8.ts';
import { isKeeperError } from '../model/errors.ts';
import { KeeperState } from '../model/watch.ts';
import { CONFIG_NODE_PATH } from '../model/znode-path.ts';
import type { SetWatches2Request } from '../wire/operations/watches.ts';
import { ClientCall, type RequestDefinition, type RequestPromiseCallbacks } from './call.ts';
import {
  CLOSE_SESSION_REQUEST_DEFINITION,
  GET_DATA_REQUEST_DEFINITION,
  SET_WATCHES_REQUEST_DEFINITION,
  SET_WATCHES2_REQUEST_DEFINITION,
} from './call-kinds.ts';
import type { RequestPipeline } from './request-pipeline.ts';
import { encodeRequestFrame } from './request-frame.ts';
import { MAX_SET_WATCHES_BYTES, buildWatchRenewalBatches } from './watch-renewal.ts';
import type { WatchedPaths } from './zk-watch-manager.ts';

export interface SetWatchesCallDeps {
  readonly exchange: RequestPipeline;
  readonly juteMaxBuffer: number;
  readonly logger: Logger;
}

/**
 * Creates the setWatches requests for the given watches. setWatches2 is used only for persistent watches, because
 * servers before 3.6 do not support it.
 */
export function createSetWatchesCalls(
  { exchange: pipeline, juteMaxBuffer, logger }: SetWatchesCallDeps,
  watches: WatchedPaths,
): ClientCall[] {
  const maxBytes = Math.min(MAX_SET_WATCHES_BYTES, juteMaxBuffer - 64);
  return buildWatchRenewalBatches(watches, pipeline.lastZxid, maxBytes).map(({ persistent, request }) => {
    const kind: RequestDefinition<unknown, SetWatches2Request> = persistent
      ? SET_WATCHES2_REQUEST_DEFINITION
      : SET_WATCHES_REQUEST_DEFINITION;
    return createInternalCall(kind, encodeRequestFrame(kind.code, kind.request, request, Infinity), {
      resolve: () => undefined,
      reject(error) {
        logger.log('warn', 'failed to re-register watches', { error: error.message });
        if (isKeeperError(error, 'Unimplemented')) pipeline.endPersistentWatches(KeeperState.SyncConnected);
      },
    });
  });
}

/**
 * Registers all watches again on a new connection.
 *
 * @param mayBeOldServer Whether the server may be too old to support persistent watches. If true, the requests for
 *   those watches are not sent yet, because the server's version must be determined first.
 * @returns The requests that were not sent yet. The caller must add them to the queue.
 */
export function renewWatches(deps: SetWatchesCallDeps, mayBeOldServer: boolean): ClientCall[] {
  const select = (deferred: boolean): WatchedPaths => ({
    paths: (kind) =>
      (mayBeOldServer && (kind === 'persistent' || kind === 'recursive')) === deferred
        ? deps.exchange.watches.paths(kind)
        : [],
  });
  for (const call of createSetWatchesCalls(deps, select(false))) deps.exchange.sendNow(call);
  return createSetWatchesCalls(deps, select(true));
}

/** Reads a znode without adding the chroot to `path`. The request is sent immediately, ahead of any queued requests. */
export function readSystemZnode(pipeline: RequestPipeline, path: string): Promise<Uint8Array | null> {
  return new Promise((resolve, reject) => {
    const frame = encodeRequestFrame(
      GET_DATA_REQUEST_DEFINITION.code,
      GET_DATA_REQUEST_DEFINITION.request,
      { path, watch: false },
      Infinity,
    );
    const waiter = { resolve: (value: unknown) => resolve((value as { data: Uint8Array | null }).data), reject };
    pipeline.sendNow(createInternalCall(GET_DATA_REQUEST_DEFINITION, frame, waiter, path));
  });
}

/** Returns the ensemble's member list, or an empty text if it cannot be read. */
export const readConfigText = (pipeline: RequestPipeline): Promise<string> =>
  readSystemZnode(pipeline, CONFIG_NODE_PATH).then(
    (data) => (data === null ? '' : decodeUtf8(data)),
    () => '',
  );

/**
 * Creates the closeSession request.
 *
 * @param onClosed Called when the server confirms that the session is closed.
 */
export function createCloseSessionCall(onClosed: () => void): ClientCall {
  const frame = encodeRequestFrame(CLOSE_SESSION_REQUEST_DEFINITION.code, null, null, Infinity);
  return createInternalCall(CLOSE_SESSION_REQUEST_DEFINITION, frame, { resolve: onClosed, reject: () => undefined });
}

function createInternalCall(
  kind: RequestDefinition<unknown>,
  frame: Uint8Array,
  waiter: RequestPromiseCallbacks,
  path: string | null = null,
): ClientCall {
  return new ClientCall({ kind, path, serverPath: path ?? '', chroot: '', frame, watch: null }, waiter);
}
