/**
 * Lets a local server tell Zooscope's own sessions from the user's. A server ignores the password in the request for a
 * new session (ZooKeeperServer.createSession), so the mark takes its place and costs no request.
 */

import { encodeUtf8 } from '../base/utf8.ts';

/** It has the length of a session password. */
export const OWN_SESSION_MARK = encodeUtf8('zooscope-session');
