/** The sessions of `zooscope sh`. Must hold: the credentials and the way that it was started with go to no other ensemble. */

import { createHash } from 'node:crypto';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { readConnectString } from '../../../core/model/connect-string.ts';
import { isLoopback } from '../../../core/model/server-names.ts';
import { areServersOf, ownSource } from '../service/own-source.ts';
import type { ConsoleHost } from '../service/ports.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import { checkProduction } from '../../../app/cli/access/production-warning.ts';
import { endpointOf } from '../../../app/cli/endpoint-of.ts';
import type { OneEnsemble, OpenParts } from '../../../app/cli/one-ensemble.ts';
import { identitiesOf } from '../../../app/cli/ensemble.ts';
import { SAVED } from '../../../app/cli/arguments.ts';
import type { LookText } from '../../../app/cli/one-ensemble-options.ts';
import { connectEnsembleOrFiles, type EnsembleOrFiles } from '../../data-dir/cli/ensemble-or-files.ts';
import type { ShCommand } from './command.ts';

/** The same for the same servers in any order. */
function idOf({ asking, client }: OneEnsemble): string {
  const servers = asking.servers
    .map(({ host, port }) => `${isLoopback(host) ? 'localhost' : host.toLowerCase()}:${port}`)
    .sort();
  return createHash('sha256')
    .update(servers.join() + client.chroot)
    .digest('hex')
    .slice(0, 16);
}

export function sessionOpener(command: ShCommand, parts: Omit<OpenParts, 'signal'>): ConsoleHost['open'] {
  const { at, readOnly, texts, words, file } = command;
  // Only the prompt asks for confirmation. Scripts get a warning and keep their exit codes.
  const isInteractive = texts.length + words.length === 0 && file === null && parts.terminal.isTty;
  let first: OneEnsemble | undefined;

  /** Ctrl+C ends the opening; once the session stands, it ends only a command. */
  async function open(text: LookText, signal: CancelSignal): Promise<EnsembleOrFiles> {
    const opening = createCancel(signal);
    return connectEnsembleOrFiles(text, { ...parts, signal: opening.signal }).finally(opening.release);
  }

  return async (hosts, signal) => {
    // Only an opened connection tells which servers it has, and whether it is read-only.
    if (hosts !== null && first === undefined && at.connect === SAVED) await (first = await open(at, signal)).close();
    const reading = readConnectString(first?.connect ?? at.connect);
    const isOwn = hosts === null || (reading.ok && areServersOf(hosts, reading.target.servers));
    const ensemble = await open(
      isOwn ? { ...at, connect: hosts ?? at.connect } : { ...at, connect: hosts, access: null, auth: [] },
      signal,
    );
    if (hosts === null) first ??= ensemble;
    const { client, asking, profile, connect } = ensemble;
    const source = ownSource(client, {
      ...endpointOf(ensemble, signal).source,
      identities: isOwn ? await identitiesOf(at.auth) : [],
    });
    const check = await checkProduction(parts.dataDirectory, ensemble, parts.stderr);
    const isRemote = !asking.servers.every(({ host }) => isLoopback(host));
    const isTunneled = isOwn && at.access?.connection === null && at.access.ssh !== null;
    const isProduction = profile === undefined ? isTunneled || isRemote : profile.environment === 'production';
    return {
      client,
      asking,
      source,
      close: () => ensemble.close(),
      name: profile?.name ?? connect,
      profileId: profile?.id ?? idOf(isOwn && first?.client.chroot === client.chroot ? first : ensemble),
      readOnly: readOnly || ensemble.past !== undefined || first?.profile?.readOnly === true,
      production: isProduction || (isInteractive && check.isProduction),
      beforeWrite: check.warn,
      trouble: () =>
        ensemble.stands || (client.sessionId !== 0n && client.state !== 'authFailed')
          ? null
          : (ensemble.trouble() ?? 'no server answered'),
    };
  };
}
