/** One question to Apache's AdminServer: GET /commands/<name>, in HTTP/1.0, so that the answer ends with the connection. */

import { concatBytes } from '../base/bytes.ts';
import type { Clock } from '../base/clock.ts';
import { decodeUtf8, encodeUtf8 } from '../base/text.ts';
import { ConnectionLostError, UsageError, WireError } from '../model/errors.ts';
import { formatServer } from './connect-string.ts';
import { BYTES_MAX_DEFAULT } from './four-letter.ts';
import { ask, type OneShotOptions } from './one-shot.ts';
import type { ServerAddress, Transport } from './transport.ts';

/**
 * Asks for a command that only reads.
 *
 * @param address with the AdminServer's own port
 * @returns the body, which is JSON where it is an AdminServer that answers
 * @throws ConnectionLostError; WireError for an answer that is too long, or none of a web server that has the command;
 *   CancelledError; UsageError BadWord
 */
export function adminCommand(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  command: string,
  options: OneShotOptions,
): Promise<string> {
  if (!/^[a-z_]+$/.test(command))
    return Promise.reject(new UsageError('BadWord', `'${command}' is no command of an AdminServer`));
  const server = formatServer(address);
  return ask<string>(transport, clock, address, options, ({ write, succeed, fail }) => {
    const chunks: Uint8Array[] = [];
    let length = 0;
    return {
      opened: () =>
        write(encodeUtf8(`GET /commands/${command} HTTP/1.0\r\nHost: ${server}\r\nAccept: application/json\r\n\r\n`)),
      data(chunk) {
        chunks.push(chunk.slice());
        length += chunk.length;
        if (length > BYTES_MAX_DEFAULT)
          fail(new WireError(`the answer to ${command} is longer than ${BYTES_MAX_DEFAULT} bytes`));
      },
      ended(reason) {
        const text = reason === null ? decodeUtf8(concatBytes(chunks)) : '';
        const body = text.indexOf('\r\n\r\n');
        if (reason !== null) fail(new ConnectionLostError(`${server}: ${reason}`, true));
        else if (!/^HTTP\/1\.\d 200 /.test(text) || body < 0)
          fail(new WireError(`${server}: no AdminServer, or it refuses ${command}`));
        else succeed(text.slice(body + 4));
      },
    };
  });
}
