/** Dispatches the four-letter commands and enforces their whitelist (FourLetterCommands, CommandExecutor). */

import { NO_BYTES } from '../../core/base/bytes.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import type { AskedWord } from '../processors/admission.ts';
import type { AdminView } from './admin-view.ts';
import { cons, crst, dump, srst } from './connection-words.ts';
import { READ_ONLY } from './ensemble-view.ts';
import { mntr } from './mntr.ts';
import { conf, dirs, envi, hash, srvr, stat } from './server-words.ts';
import { wchc, wchp, wchs } from './watch-words.ts';

type Word = (view: AdminView, onSecurePort: boolean, rest: Uint8Array) => string | Promise<string>;

const LONG_BYTES = 8;

const ANSWERS: Readonly<Record<string, Word>> = {
  conf,
  cons,
  crst,
  dirs,
  dump,
  envi,
  hash,
  mntr,
  srst,
  srvr,
  stat,
  wchc,
  wchp,
  wchs,
  ruok: () => 'imok',
  isro: ({ mode }) => (mode === READ_ONLY ? 'ro' : 'rw'),
  gtmk: (view) => String(view.traceMask),
  stmk,
};

/**
 * Returns the response to a four-letter command. As in Apache's server, a command that is not whitelisted gets an
 * explanation, and a command without a handler (orst) gets an empty response.
 *
 * @param allowed The value of 4lw.commands.whitelist.
 */
export async function answerWord(
  { word, rest = NO_BYTES, onSecurePort = false }: AskedWord,
  view: AdminView,
  allowed: ReadonlySet<string> | 'all',
): Promise<string> {
  if (allowed !== 'all' && !allowed.has(word)) return `${word} is not executed because it is not in the whitelist.\n`;
  return (await ANSWERS[word]?.(view, onSecurePort, rest)) ?? '';
}

/**
 * Sets the trace mask, which follows the command as a 64-bit integer (NIOServerCnxn.checkFourLetterWord). The response
 * is empty if the mask is incomplete.
 */
function stmk(view: AdminView, _onSecurePort: boolean, rest: Uint8Array): string {
  if (rest.length < LONG_BYTES) return '';
  view.traceMask = new JuteReader(rest).long();
  return String(view.traceMask);
}
