/** The ticket that a person has, by the system's `klist`: that knows every kind of cache (files, keyrings, KCM). */

import { execFile } from 'node:child_process';

export interface Ticket {
  readonly principal: string;
  readonly untilMs: number | null;
}

const KLIST_TIMEOUT_MS = 5_000;

/** @returns `unknown` where there is no klist, or its words are not known */
export function readTicket(env: NodeJS.ProcessEnv): Promise<Ticket | 'none' | 'unknown'> {
  return new Promise((resolve) => {
    execFile(
      'klist',
      [],
      { env: { ...env, LC_ALL: 'C', TZ: 'UTC' }, timeout: KLIST_TIMEOUT_MS, windowsHide: true },
      (_error, out, err) => {
        const principal = /^\s*(?:Default principal|Principal): (\S+)/m.exec(out)?.[1];
        if (principal !== undefined) resolve({ principal, untilMs: endOf(out) });
        else resolve(/No credentials cache|not found|No ticket file/i.test(err) ? 'none' : 'unknown');
      },
    );
  });
}

/** The column before the first ticket-granting ticket: `12/25/26 16:52:39` by MIT, `Dec 25 16:52:39 2026` by Heimdal. */
function endOf(listing: string): number | null {
  const end = /([\d/]{8,10} [\d:]{8}|\w{3} [ \d]\d [\d:]{8} \d{4}) +krbtgt\//.exec(listing)?.[1];
  const ms = end === undefined ? NaN : Date.parse(`${end} UTC`);
  return Number.isNaN(ms) ? null : ms;
}
