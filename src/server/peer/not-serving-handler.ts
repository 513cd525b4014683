/**
 * Handles a client connection while the server has no leader (NIOServerCnxn, CommandExecutor). Four-letter commands get
 * a "not serving" response, and all other connections are closed.
 */

import { encodeUtf8 } from '../../core/base/utf8.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { FOUR_LETTER_COMMANDS } from '../processors/client-input-decoder.ts';

/** This message is the same as AbstractFourLetterCommand.ZK_NOT_SERVING. */
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';
const COMMAND_BYTES = 4;

/**
 * Creates the handler for a client connection while the server has no leader.
 *
 * @param isAllowed Returns whether a command is in 4lw.commands.whitelist.
 */
export function createNotServingSocketHandler(
  socket: ClientSocket,
  isAllowed: (command: string) => boolean,
): SocketHandler {
  let prefix = '';
  return {
    onData(chunk) {
      for (const byte of chunk.subarray(0, COMMAND_BYTES - prefix.length)) prefix += String.fromCharCode(byte);
      if (prefix.length < COMMAND_BYTES) return;
      if (FOUR_LETTER_COMMANDS.has(prefix))
        socket.write(
          encodeUtf8(
            isAllowed(prefix) ? getResponse(prefix) : `${prefix} is not executed because it is not in the whitelist.\n`,
          ),
        );
      socket.end();
    },
    onDrain: () => undefined,
    onEnd: () => prefix.length === COMMAND_BYTES,
    onClose: () => undefined,
  };
}

function getResponse(command: string): string {
  if (command === 'ruok') return 'imok';
  return command === 'isro' ? 'null' : NOT_SERVING;
}
