/** The four-letter words (FourLetterCommands, CommandExecutor): which may be asked, and what each answers. */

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
 * The text that answers a word. One that may not be asked is answered by saying so, as Apache's server does; one
 * that nobody has anything to say to (orst) by nothing.
 *
 * @param allowed 4lw.commands.whitelist
 */
export async function answerWord(
  { word, rest = NO_BYTES, onSecurePort = false }: AskedWord,
  view: AdminView,
  allowed: ReadonlySet<string> | 'all',
): Promise<string> {
  if (allowed !== 'all' && !allowed.has(word)) return `${word} is not executed because it is not in the whitelist.\n`;
  return (await ANSWERS[word]?.(view, onSecurePort, rest)) ?? '';
}

/** The mask comes as a long with the word (NIOServerCnxn.checkFourLetterWord); without a whole one there is no answer. */
function stmk(view: AdminView, _onSecurePort: boolean, rest: Uint8Array): string {
  if (rest.length < LONG_BYTES) return '';
  view.traceMask = new JuteReader(rest).long();
  return String(view.traceMask);
}
