/**
 * Sends one request, GET /commands/<name>, to Apache's AdminServer. It uses HTTP/1.0, so the response ends when the
 * connection closes.
 */

import { concatBytes } from '../base/bytes.ts';
import type { Clock } from '../base/clock.ts';
import { prefixMessage } from '../base/keyed-message.ts';
import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { clientMessages } from '../messages/client.ts';
import { ConnectionLostError, UsageError, WireError } from '../model/errors.ts';
import { formatServer } from './connect-string.ts';
import { DEFAULT_MAX_COMMAND_RESPONSE_BYTES, PART_BYTES } from './four-letter.ts';
import { runOneShotRequest, type OneShotRequestOptions } from './one-shot.ts';
import type { ServerAddress, Transport } from './transport.ts';

/** The first request makes Apache load the classes of Jetty and Jackson, which takes seconds on a busy host. */
const RESPONSE_TIMEOUT_MS = 10_000;
const COMMA = 44;

interface AdminCommandOptions extends OneShotRequestOptions {
  /** Receives a long body in parts that end with a comma, and are not retained. The call returns only the remainder. */
  readonly onPart?: ((text: string) => void) | undefined;
}

/**
 * Runs a read-only AdminServer command.
 *
 * @param address The host and the port of the AdminServer.
 * @param options `timeoutMs` limits only connecting, which is where a firewall shows.
 * @returns The response body, which is JSON if the peer really is an AdminServer.
 * @throws WireError if the response is too long or is not an HTTP 200 response.
 * @throws UsageError (BadCommandName) if the command name is invalid.
 * @throws ConnectionLostError or CancelledError if the request does not complete.
 */
export function sendAdminServerCommand(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  command: string,
  options: AdminCommandOptions,
): Promise<string> {
  if (!/^[a-z_]+$/.test(command))
    return Promise.reject(new UsageError('BadCommandName', `'${command}' is not a valid AdminServer command`));
  const server = formatServer(address);
  const limits = { responseTimeoutMs: RESPONSE_TIMEOUT_MS, ...options };
  return runOneShotRequest<string>(transport, clock, address, limits, ({ write, succeed, fail }) => {
    const chunks: Uint8Array[] = [];
    let length = 0;
    let isInBody = false;
    const takeBody = (use: (text: string) => void): void => {
      const text = decodeUtf8(concatBytes(chunks.splice(0)));
      length = 0;
      if (isInBody) return use(text);
      const body = text.indexOf('\r\n\r\n');
      isInBody = /^HTTP\/1\.\d 200 /.test(text) && body >= 0;
      if (isInBody) use(text.slice(body + 4));
      else fail(new WireError(clientMessages.noAdminServer({ server, command })));
    };
    return {
      opened: () =>
        write(encodeUtf8(`GET /commands/${command} HTTP/1.0\r\nHost: ${server}\r\nAccept: application/json\r\n\r\n`)),
      data(chunk) {
        const partEnd = options.onPart && length + chunk.length > PART_BYTES ? chunk.lastIndexOf(COMMA) + 1 : 0;
        if (partEnd > 0) {
          chunks.push(chunk.subarray(0, partEnd));
          takeBody((text) => options.onPart?.(text));
        }
        chunks.push(chunk.slice(partEnd));
        length += chunk.length - partEnd;
        if (length > DEFAULT_MAX_COMMAND_RESPONSE_BYTES)
          fail(new WireError(clientMessages.responseTooLarge({ command, max: DEFAULT_MAX_COMMAND_RESPONSE_BYTES })));
      },
      ended(reason) {
        if (reason === null) takeBody(succeed);
        else fail(new ConnectionLostError(prefixMessage(server, reason), true));
      },
    };
  });
}
