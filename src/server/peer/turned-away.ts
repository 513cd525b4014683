/**
 * Handles a client connection while the server has no leader (NIOServerCnxn, CommandExecutor). Four-letter commands get
 * a "not serving" response, and all other connections are closed.
 */

import { encodeUtf8 } from '../../core/base/text.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import { WORDS } from '../processors/admission.ts';

/** This message is the same as AbstractFourLetterCommand.ZK_NOT_SERVING. */
const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests\n';
const WORD_BYTES = 4;

/** @param isAllowed Returns whether a command is in 4lw.commands.whitelist. */
export function turnedAway(socket: ClientSocket, allowed: (word: string) => boolean): SocketHandler {
  let begun = '';
  return {
    onData(chunk) {
      for (const byte of chunk.subarray(0, WORD_BYTES - begun.length)) begun += String.fromCharCode(byte);
      if (begun.length < WORD_BYTES) return;
      if (WORDS.has(begun))
        socket.write(
          encodeUtf8(
            allowed(begun) ? answerTo(begun) : `${begun} is not executed because it is not in the whitelist.\n`,
          ),
        );
      socket.end();
    },
    onDrain: () => undefined,
    onEnd: () => begun.length === WORD_BYTES,
    onClose: () => undefined,
  };
}

function answerTo(word: string): string {
  if (word === 'ruok') return 'imok';
  return word === 'isro' ? 'null' : NOT_SERVING;
}
