/**
 * The console's messages advise steps that work in the window's console. These templates replace those whose step
 * differs on the command line.
 */

import type { Translation } from '#core/base/keyed-message.ts';
import { CONSOLE_TEXTS_EN } from '../core/texts/output.ts';
import type { ConsoleTextKey } from '../service/texts/texts.ts';

type Templates = Partial<Record<ConsoleTextKey, string>>;

const SASL_OPTIONS = '--sasl USER or --kerberos';

const UNDO_ADVICE_KEYS = [
  'undoConflict',
  'undoAllOrNothing',
  'undoInterrupted',
  'undoUnconfirmed',
  'undoExposes',
] as const;

const SH_TEMPLATES = {
  saslAcl: `The ACL of {path} names the SASL user {saslUser}. Digest credentials do not count as a SASL login. Connect with ${SASL_OPTIONS}.`,
  digestDenied: `The digest credentials of {users} do not grant this permission. Check the password, because servers accept any. If the application logs in with SASL, connect with ${SASL_OPTIONS}.`,
  SessionClosedRequireSaslAuth: `The server requires authentication (SessionClosedRequireAuth). Connect with ${SASL_OPTIONS}, or run "addauth" as the first command. Digest credentials do not count as a SASL login.`,
} satisfies Templates;

/** A command such as `zooscope get` has no prompt, at which the user could type another console command. */
const SINGLE_COMMAND_TEMPLATES = {
  ...SH_TEMPLATES,
  NoAuth: 'Insufficient permission: {path} (NoAuth). To authenticate, use --auth digest:USER:PASSWORD.',
  InvalidAcl:
    'Acl is not valid: {path} (InvalidACL). Check the scheme and the ID. An "ip" ID looks like 10.0.0.7 or 10.0.0.0/24, and only newer servers accept IPv6. The "x509" and "sasl" schemes require an authProvider on the server. The "auth" scheme requires --auth.',
  QuotaExceeded: 'Quota has exceeded: {path} (QuotaExceeded). To see the limits, run "listquota" in "zooscope sh".',
  SessionClosedRequireSaslAuth: `The server requires authentication (SessionClosedRequireAuth). Connect with ${SASL_OPTIONS}, or with --auth if the server enforces another scheme. Digest credentials do not count as a SASL login.`,
  noServer: 'Cannot connect to any server of {name}. Run "zooscope check" to check the servers.',
  sessionOver:
    'The session has ended ({reason}). Its ephemeral znodes and watches were removed. Run the command again.',
  written: 'Saved as version {version}.',
  unknownOperation: 'Operation {id} was recorded for other servers than its connection has now.',
  ...Object.fromEntries(
    UNDO_ADVICE_KEYS.map((key) => [key, CONSOLE_TEXTS_EN[key].replaceAll('"undo ', '"zooscope undo ')]),
  ),
} satisfies Templates;

export const SH_ADVICE: Translation = { language: 'en', templates: SH_TEMPLATES };
export const SINGLE_COMMAND_ADVICE: Translation = { language: 'en', templates: SINGLE_COMMAND_TEMPLATES };
