/** Sends four-letter commands, which query a server's state on the client port without a session. */

import { concatBytes } from '../base/bytes.ts';
import type { Clock } from '../base/clock.ts';
import { prefixMessage } from '../base/keyed-message.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { clientMessages } from '../messages/client.ts';
import { ConnectionLostError, UsageError, WireError } from '../model/errors.ts';
import { formatServer } from './connect-string.ts';
import { runOneShotRequest, type OneShotRequestOptions } from './one-shot.ts';
import type { ServerAddress, Transport } from './transport.ts';

const DEFAULT_TIMEOUT_MS = 3_000;
/**
 * The default size limit for the reply to a four-letter or AdminServer command. It is generous because `dump` and
 * `wchp` return long replies on a busy server.
 */
export const DEFAULT_MAX_COMMAND_RESPONSE_BYTES = 8 * 1024 * 1024;

export const PART_BYTES = 64 * 1024;
const LINE_FEED = 10;

export interface FourLetterOptions extends Partial<OneShotRequestOptions> {
  /** The maximum size of the response. A longer response is rejected. */
  readonly bytesMax?: number | undefined;
  /**
   * Receives a long response in parts of whole lines, which are not retained and do not count towards `bytesMax`. The
   * call then returns only the remainder.
   */
  readonly onPart?: ((lines: string) => void) | undefined;
}

/**
 * Sends a four-letter command and returns the whole response, which ends when the server closes the connection.
 *
 * @param command A command such as `srvr`, `mntr` or `isro`.
 * @throws ConnectionLostError if the connection fails. Its `retrySafe` is true if no connection was established.
 * @throws WireError if the response is too long.
 * @throws UsageError (BadCommandName) if the command is not four lowercase letters.
 * @throws CancelledError if the signal is aborted.
 */
export function sendFourLetterCommand(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  command: string,
  options: FourLetterOptions = {},
): Promise<string> {
  if (!/^[a-z]{4}$/.test(command))
    return Promise.reject(new UsageError('BadCommandName', clientMessages.notFourLetters({ command })));
  const bytesMax = options.bytesMax ?? DEFAULT_MAX_COMMAND_RESPONSE_BYTES;
  const limits = { ...options, timeoutMs: options.timeoutMs ?? DEFAULT_TIMEOUT_MS };
  return runOneShotRequest<string>(transport, clock, address, limits, ({ write, succeed, fail }) => {
    const chunks: Uint8Array[] = [];
    let length = 0;
    return {
      opened: () => write(encodeUtf8(command)),
      data(chunk) {
        const partEnd = options.onPart && length + chunk.length > PART_BYTES ? chunk.lastIndexOf(LINE_FEED) + 1 : 0;
        if (partEnd > 0) {
          options.onPart?.(decodeUtf8(concatBytes([...chunks.splice(0), chunk.subarray(0, partEnd)])));
          length = 0;
        }
        chunks.push(chunk.slice(partEnd));
        length += chunk.length - partEnd;
        if (length > bytesMax) fail(new WireError(clientMessages.responseTooLarge({ command, max: bytesMax })));
      },
      ended(reason) {
        if (reason === null) succeed(decodeUtf8(concatBytes(chunks)));
        else fail(new ConnectionLostError(prefixMessage(formatServer(address), reason), true));
      },
    };
  });
}

/** Whether a reply to `srvr` comes from a server in read-only mode. */
export const isReadOnlyReply = (reply: string): boolean => /^Mode: read-only/m.test(reply);
