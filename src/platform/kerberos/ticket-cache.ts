/**
 * Reads the user's current Kerberos ticket with the system's `klist`, which supports every kind of cache (files,
 * keyrings and KCM).
 */

import { execFile } from 'node:child_process';

export interface CachedKerberosTicket {
  readonly principal: string;
  readonly untilMs: number | null;
}

const KLIST_TIMEOUT_MS = 5_000;

/**
 * Returns the default ticket, `none` if there is no ticket, or `unknown` if `klist` is missing or its output is not
 * recognized.
 */
export function readDefaultKerberosTicket(env: NodeJS.ProcessEnv): Promise<CachedKerberosTicket | 'none' | 'unknown'> {
  return new Promise((resolve) => {
    execFile(
      'klist',
      [],
      { env: { ...env, LC_ALL: 'C', TZ: 'UTC' }, timeout: KLIST_TIMEOUT_MS, windowsHide: true },
      (_error, out, err) => {
        const principal = /^\s*(?:Default principal|Principal): (\S+)/m.exec(out)?.[1];
        if (principal !== undefined) resolve({ principal, untilMs: parseExpiryMs(out) });
        else resolve(/No credentials cache|not found|No ticket file/i.test(err) ? 'none' : 'unknown');
      },
    );
  });
}

/**
 * Parses the ticket's expiry time from the output of `klist`. It is the column just before the first `krbtgt/`
 * principal. MIT Kerberos prints `12/25/26 16:52:39`, and Heimdal prints `Dec 25 16:52:39 2026`.
 */
function parseExpiryMs(listing: string): number | null {
  const end = /([\d/]{8,10} [\d:]{8}|\w{3} [ \d]\d [\d:]{8} \d{4}) +krbtgt\//.exec(listing)?.[1];
  const ms = end === undefined ? NaN : Date.parse(`${end} UTC`);
  return Number.isNaN(ms) ? null : ms;
}
