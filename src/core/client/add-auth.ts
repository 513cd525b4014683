/** Implements addAuth. The credential is sent on the current connection and again after every reconnect. */

import { onCancel } from '../base/signal.ts';
import { CancelledError } from '../model/errors.ts';
import { AuthPacket } from '../wire/records/headers.ts';
import { AUTH_OPERATION as authOperation } from '../wire/operations/session.ts';
import type { AuthInfo, CallOptions } from './api.ts';
import type { RequestPromiseCallbacks } from './call.ts';
import { checkAuthArgument } from './argument-checks.ts';
import type { ClientEngine } from './engine.ts';
import { encodeRequestFrame } from './request-frame.ts';

/**
 * Resolves when a server accepts the credential, on this connection or a later one.
 *
 * @throws AuthFailedError if the server rejects the credential, which also ends the client.
 * @throws UsageError with the code RequestTooLarge or BadArguments.
 */
export function addAuth(engine: ClientEngine, info: AuthInfo, options: CallOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    checkAuthArgument(info);
    // Encode a frame only to validate the request size. SessionCredentialList builds the frame that is actually sent.
    encodeRequestFrame(authOperation.code, AuthPacket, { type: 0, ...info }, engine.juteMaxBuffer);
    if (options.signal?.aborted === true) throw new CancelledError();
    let removeAbortListener = (): void => undefined;
    const waiter: RequestPromiseCallbacks = {
      resolve: () => {
        removeAbortListener();
        resolve();
      },
      reject: (error) => {
        removeAbortListener();
        reject(error);
      },
    };
    removeAbortListener = onCancel(options.signal, () => engine.cancelAuth(waiter));
    engine.addAuth(info, waiter);
  });
}
