/** Connect strings for the dialog: the servers as text, and a fault that names a message under `connection.problem`. */

import { readConnectString as read, type ConnectFault } from '../../../core/model/connect-string.ts';
import { formatAddress } from '../../../core/model/server-names.ts';

export type ConnectString =
  | { readonly ok: true; readonly servers: readonly string[]; readonly chroot: string | null }
  | { readonly ok: false; readonly problem: ConnectFault };

/** `127.0.0.1:27444 +2 /app`: enough to tell it by, where the whole of it has no room. As it stands where it cannot be read. */
export function briefConnectString(connectString: string): string {
  const [servers = '', ...chroot] = connectString.trim().split('/');
  const [first = '', ...others] = servers
    .split(',')
    .map((server) => server.trim())
    .filter((server) => server !== '');
  return [
    first,
    ...(others.length === 0 ? [] : [`+${others.length}`]),
    ...(chroot.length === 0 ? [] : [`/${chroot.join('/')}`]),
  ].join(' ');
}

/** Reads a connect string. */
export function readConnectString(typed: string): ConnectString {
  const reading = read(typed);
  if (!reading.ok) return { ok: false, problem: reading.fault };
  const { servers, chroot } = reading.target;
  return { ok: true, servers: servers.map(formatAddress), chroot: chroot === '' ? null : chroot };
}
