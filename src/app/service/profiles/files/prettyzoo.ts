/**
 * Reads PrettyZoo's prettyZoo.cfg, which is also its export format. The file is JSON (ConfigData, ServerConfigData,
 * SSHTunnelConfigData).
 */

import * as v from 'valibot';
import { direct } from '../../../contract/access.ts';
import { authOf, issueNote, memberOf, textOf, timeoutsOf, type Found } from './found.ts';

const Text = v.nullish(v.pipe(v.string(), v.trim()), '');
const Port = v.nullish(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)), null);

const Server = v.object({
  /** Early releases include the port in `host`. Later releases also have a `url` field. */
  host: Text,
  port: Port,
  url: Text,
  aclList: v.nullish(v.array(v.string()), []),
  sshTunnelEnabled: v.nullish(v.boolean(), false),
  sshTunnelConfig: v.nullish(
    v.object({
      sshHost: Text,
      sshPort: Port,
      sshUsername: Text,
      password: v.nullish(v.string(), ''),
      sshKeyFilePath: Text,
      remoteHost: Text,
      remotePort: Port,
    }),
    {},
  ),
  enableConnectionAdvanceConfiguration: v.nullish(v.boolean(), false),
  connectionConfig: v.nullish(
    v.object({ sessionTimeout: v.optional(v.unknown()), connectionTimeout: v.optional(v.unknown()) }),
    {},
  ),
});

/** @returns null if the file is not in PrettyZoo's format. */
export function readPrettyZoo(json: unknown): Found[] | null {
  const servers = memberOf(json, 'servers');
  return Array.isArray(servers) ? servers.map(readServer) : null;
}

function readServer(entry: unknown): Found {
  const name = textOf(entry, 'alias');
  const parsed = v.safeParse(Server, entry);
  if (!parsed.success) return { name, settings: null, notes: [issueNote(parsed.issues[0])] };
  const {
    host,
    port,
    url,
    aclList,
    sshTunnelEnabled,
    sshTunnelConfig: tunnel,
    enableConnectionAdvanceConfiguration,
    connectionConfig,
  } = parsed.output;
  const notes: string[] = [];
  const common = {
    auth: aclList
      .filter((line) => line.trim() !== '')
      .flatMap((line) => authOf('digest', /^digest:(.*)/.exec(line)?.[1] ?? '', notes)),
    ...(enableConnectionAdvanceConfiguration
      ? timeoutsOf(connectionConfig.sessionTimeout, connectionConfig.connectionTimeout)
      : {}),
  };
  if (!sshTunnelEnabled)
    return { name, settings: { ...common, connectString: url === '' ? addressOf(host, port) : url }, notes };
  if (tunnel.sshHost === '') return { name, settings: null, notes: ['its SSH tunnel has no host'] };
  if (tunnel.sshKeyFilePath !== '')
    notes.push(`name its SSH key ${tunnel.sshKeyFilePath} as IdentityFile in ~/.ssh/config, or add it to your agent`);
  const ssh = {
    destination: tunnel.sshUsername === '' ? tunnel.sshHost : `${tunnel.sshUsername}@${tunnel.sshHost}`,
    port: tunnel.sshPort,
  };
  const accessSecrets = tunnel.password.trim() === '' ? {} : { ssh: tunnel.password };
  // With a tunnel, `host` and `port` are its local end, so use the remote address instead.
  return {
    name,
    settings: {
      ...common,
      connectString: addressOf(tunnel.remoteHost, tunnel.remotePort),
      access: { ...direct(), ssh },
      accessSecrets,
    },
    notes,
  };
}

function addressOf(host: string, port: number | null): string {
  if (port === null || host === '') return host;
  if (/^[\da-f]*:[\da-f]*:[\da-f:]*$/i.test(host)) return `[${host}]:${port}`;
  return /:\d+(\/|$)/.test(host) ? host : `${host}:${port}`;
}
