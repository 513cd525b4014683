/** Dispatches the four-letter commands and enforces their whitelist (FourLetterCommands, CommandExecutor). */

import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import type { FourLetterCommandRequest } from '../processors/client-input-decoder.ts';
import type { ServerStateForAdminCommands } from './admin-view.ts';
import { runConsCommand, runCrstCommand, runDumpCommand, runSrstCommand } from './connection-commands.ts';
import { READ_ONLY_SERVER_MODE } from './ensemble-view.ts';
import { runMntrCommand } from './mntr.ts';
import {
  runConfCommand,
  runDirsCommand,
  runEnviCommand,
  runHashCommand,
  runSrvrCommand,
  runStatCommand,
} from './server-commands.ts';
import { runWchcCommand, runWchpCommand, runWchsCommand } from './watch-commands.ts';

type CommandHandler = (
  view: ServerStateForAdminCommands,
  onSecurePort: boolean,
  rest: Uint8Array,
) => string | Promise<string>;

const LONG_BYTES = 8;

const HANDLERS: Readonly<Record<string, CommandHandler>> = {
  conf: runConfCommand,
  cons: runConsCommand,
  crst: runCrstCommand,
  dirs: runDirsCommand,
  dump: runDumpCommand,
  envi: runEnviCommand,
  hash: runHashCommand,
  mntr: runMntrCommand,
  srst: runSrstCommand,
  srvr: runSrvrCommand,
  stat: runStatCommand,
  wchc: runWchcCommand,
  wchp: runWchpCommand,
  wchs: runWchsCommand,
  ruok: () => 'imok',
  isro: ({ mode }) => (mode === READ_ONLY_SERVER_MODE ? 'ro' : 'rw'),
  gtmk: (view) => String(view.traceMask),
  stmk: runStmkCommand,
};

/**
 * Returns the response to a four-letter command. As in Apache's server, a command that is not whitelisted gets an
 * explanation, and a command without a handler (orst) gets an empty response.
 *
 * @param allowed The value of 4lw.commands.whitelist.
 */
export async function executeFourLetterCommand(
  { word, rest = EMPTY_BYTES, onSecurePort = false }: FourLetterCommandRequest,
  view: ServerStateForAdminCommands,
  allowed: ReadonlySet<string> | 'all',
): Promise<string> {
  if (allowed !== 'all' && !allowed.has(word)) return `${word} is not executed because it is not in the whitelist.\n`;
  return (await HANDLERS[word]?.(view, onSecurePort, rest)) ?? '';
}

/**
 * Sets the trace mask, which follows the command as a 64-bit integer (NIOServerCnxn.checkFourLetterWord). The response
 * is empty if the mask is incomplete.
 */
function runStmkCommand(view: ServerStateForAdminCommands, _onSecurePort: boolean, rest: Uint8Array): string {
  if (rest.length < LONG_BYTES) return '';
  view.traceMask = new JuteReader(rest).long();
  return String(view.traceMask);
}
