/** The requests that the client makes by itself: watches registered again, and closeSession. */

import type { Logger } from '../base/logger.ts';
import type { SetWatches2Request } from '../wire/operations/watches.ts';
import { Call, type CallKind } from './call.ts';
import { CLOSE_SESSION, SET_WATCHES, SET_WATCHES2 } from './call-kinds.ts';
import { requestFrame } from './request-frame.ts';
import { RENEWAL_BYTES_MAX, renewalBatches } from './watch-renewal.ts';
import type { Watched } from './zk-watch-manager.ts';

/** setWatches for everything that is watched; setWatches2 only where a persistent watch is: servers before 3.6 do not know it. */
export function renewalCalls(watches: Watched, lastZxid: bigint, requestBytesMax: number, logger: Logger): Call[] {
  const bytesMax = Math.min(RENEWAL_BYTES_MAX, requestBytesMax - 64);
  return renewalBatches(watches, lastZxid, bytesMax).map(({ persistent, request }) => {
    const kind: CallKind<unknown, SetWatches2Request> = persistent ? SET_WATCHES2 : SET_WATCHES;
    return ownCall(kind, requestFrame(kind.code, kind.request, request, Infinity), {
      resolve: () => undefined,
      reject: (error) => logger.log('warn', 'watches could not be registered again', { error: error.message }),
    });
  });
}

/** closeSession. @param answered called when the server has closed the session */
export function goodbyeCall(answered: () => void): Call {
  const frame = requestFrame(CLOSE_SESSION.code, null, null, Infinity);
  return ownCall(CLOSE_SESSION, frame, { resolve: answered, reject: () => undefined });
}

function ownCall(
  kind: CallKind<unknown>,
  frame: Uint8Array,
  waiter: { resolve(): void; reject(error: Error): void },
): Call {
  return new Call({ kind, path: null, serverPath: '', chroot: '', frame, watch: null }, waiter);
}
