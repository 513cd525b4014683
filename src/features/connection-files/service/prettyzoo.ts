/**
 * Reads PrettyZoo's prettyZoo.cfg, which is also its export format. The file is JSON (ConfigData, ServerConfigData,
 * SSHTunnelConfigData).
 */

import * as v from 'valibot';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { connectionFileMessages } from '../core/messages.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import {
  parseImportedAuth,
  describeSettingIssue,
  getProperty,
  getStringProperty,
  clampImportedTimeouts,
  type ImportedConnection,
} from './import-helpers.ts';

const TextSchema = v.nullish(v.pipe(v.string(), v.trim()), '');
const PortSchema = v.nullish(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)), null);

const ServerSchema = v.object({
  /** Early releases include the port in `host`. Later releases also have a `url` field. */
  host: TextSchema,
  port: PortSchema,
  url: TextSchema,
  aclList: v.nullish(v.array(v.string()), []),
  sshTunnelEnabled: v.nullish(v.boolean(), false),
  sshTunnelConfig: v.nullish(
    v.object({
      sshHost: TextSchema,
      sshPort: PortSchema,
      sshUsername: TextSchema,
      password: v.nullish(v.string(), ''),
      sshKeyFilePath: TextSchema,
      remoteHost: TextSchema,
      remotePort: PortSchema,
    }),
    {},
  ),
  enableConnectionAdvanceConfiguration: v.nullish(v.boolean(), false),
  connectionConfig: v.nullish(
    v.object({ sessionTimeout: v.optional(v.unknown()), connectionTimeout: v.optional(v.unknown()) }),
    {},
  ),
});

/** Reads the connections in a PrettyZoo file. Returns null if the file is in another format. */
export function readPrettyZooConnections(json: unknown): ImportedConnection[] | null {
  const servers = getProperty(json, 'servers');
  return Array.isArray(servers) ? servers.map(readServer) : null;
}

function readServer(entry: unknown): ImportedConnection {
  const name = getStringProperty(entry, 'alias');
  const parsed = v.safeParse(ServerSchema, entry);
  if (!parsed.success) return { name, settings: null, notes: [describeSettingIssue(parsed.issues[0])] };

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

  const notes: KeyedMessage[] = [];
  const common = {
    auth: aclList
      .filter((line) => line.trim() !== '')
      .flatMap((line) => parseImportedAuth('digest', /^digest:(.*)/.exec(line)?.[1] ?? '', notes)),
    ...(enableConnectionAdvanceConfiguration
      ? clampImportedTimeouts(connectionConfig.sessionTimeout, connectionConfig.connectionTimeout)
      : {}),
  };

  if (!sshTunnelEnabled)
    return { name, settings: { ...common, connectString: url === '' ? formatAddress(host, port) : url }, notes };
  if (tunnel.sshHost === '') return { name, settings: null, notes: [connectionFileMessages.noSshHost()] };
  if (tunnel.sshKeyFilePath !== '')
    notes.push(connectionFileMessages.sshKeyNotImported({ file: tunnel.sshKeyFilePath }));

  const ssh = {
    destination: tunnel.sshUsername === '' ? tunnel.sshHost : `${tunnel.sshUsername}@${tunnel.sshHost}`,
    port: tunnel.sshPort,
  };
  const accessSecrets = tunnel.password.trim() === '' ? {} : { ssh: tunnel.password };
  // With an SSH tunnel, PrettyZoo's `host` and `port` are the local end of the tunnel. Use the tunnel's remote address
  // as the connect string.
  return {
    name,
    settings: {
      ...common,
      connectString: formatAddress(tunnel.remoteHost, tunnel.remotePort),
      access: { ...createPlainTcpAccessSettings(), ssh },
      accessSecrets,
    },
    notes,
  };
}

function formatAddress(host: string, port: number | null): string {
  if (port === null || host === '') return host;
  if (/^[\da-f]*:[\da-f]*:[\da-f:]*$/i.test(host)) return `[${host}]:${port}`;
  return /:\d+(\/|$)/.test(host) ? host : `${host}:${port}`;
}
