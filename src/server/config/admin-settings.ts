/** Reads the settings of the AdminServer and the metrics provider (JettyAdminServer, PrometheusMetricsProvider). */

import { ConfigError } from './config-error.ts';
import { ConfigKeyReader } from './keys/key-reader.ts';
import { parseConfigBoolean } from './value-parsers.ts';
import type { JavaProperties } from './zoo-cfg.ts';

export interface HttpListenSettings {
  /** The address to bind to, or null for all addresses. */
  readonly host: string | null;
  readonly port: number;
  readonly idleTimeoutMs: number;
}

/** The settings of the AdminServer's `snapshot` and `restore` commands, which exist since ZooKeeper 3.9. */
export interface SnapshotCommandSettings {
  readonly snapshotEnabled: boolean;
  readonly restoreEnabled: boolean;
  /**
   * The value of serializeLastProcessedZxid.enabled. As in Apache's server, `snapshot` and `restore` work only if this
   * setting is true.
   */
  readonly withLastZxid: boolean;
  /** The minimum interval between two calls of the same command (admin.rateLimiterIntervalInMS). */
  readonly intervalMs: number;
  /** The maximum size of a snapshot that can be restored (zooscope.restoreBytesMax). */
  readonly restoreBytesMax: number;
}

export interface AdminServerSettings extends HttpListenSettings {
  readonly commandUrl: string;
  readonly stateCommands: SnapshotCommandSettings;
}

export interface AdminSettings {
  /**
   * The AdminServer's settings, or null if it is disabled. It is disabled by default, as in Apache 3.10. Apache 3.9 and
   * earlier enable it by default.
   */
  readonly adminServer: AdminServerSettings | null;
  /** Null if the Prometheus endpoint is disabled. */
  readonly prometheus: HttpListenSettings | null;
}

const PROMETHEUS_CLASS_SUFFIX = '.PrometheusMetricsProvider';
const IDLE_TIMEOUT_MS = 30_000;
/** Flags that enable AdminServer features which this server does not implement. */
const UNSUPPORTED_FLAGS = ['portUnification', 'forceHttps', 'needClientAuth'];

/**
 * Reads the settings of the AdminServer and the Prometheus endpoint.
 *
 * @throws ConfigError if a value is invalid. The message names the key.
 */
export function readAdminSettings(properties: JavaProperties): AdminSettings {
  const keys = new ConfigKeyReader(properties);
  const text = (key: string): string | null => keys.text(key)?.trim() ?? null;
  for (const name of UNSUPPORTED_FLAGS) {
    const key = `admin.${name}`;
    const value = keys.rawValue(key)?.trim() ?? null;
    if (value !== null && parseConfigBoolean(key, value)) throw new ConfigError(`${key}=${value}: not supported yet`);
  }
  const adminServer = !keys.flag('admin.enableServer')
    ? null
    : {
        host: toBindHost(text('admin.serverAddress')),
        port: keys.number('admin.serverPort'),
        idleTimeoutMs: keys.number('admin.idleTimeout'),
        commandUrl: commandUrl(text('admin.commandURL') ?? ''),
        stateCommands: readSnapshotCommandSettings(keys),
      };
  const provider = text('metricsProvider.className');
  if (
    provider !== null &&
    !provider.endsWith(PROMETHEUS_CLASS_SUFFIX) &&
    !provider.endsWith('.DefaultMetricsProvider')
  ) {
    throw new ConfigError(
      `metricsProvider.className=${provider}: not supported. Use DefaultMetricsProvider or PrometheusMetricsProvider`,
    );
  }
  const prometheus =
    provider?.endsWith(PROMETHEUS_CLASS_SUFFIX) === true
      ? {
          host: toBindHost(text('metricsProvider.httpHost')),
          port: keys.number('metricsProvider.httpPort'),
          idleTimeoutMs: IDLE_TIMEOUT_MS,
        }
      : null;
  return { adminServer, prometheus };
}

function readSnapshotCommandSettings(keys: ConfigKeyReader): SnapshotCommandSettings {
  return {
    snapshotEnabled: keys.flag('admin.snapshot.enabled'),
    restoreEnabled: keys.flag('admin.restore.enabled'),
    withLastZxid: keys.flag('serializeLastProcessedZxid.enabled'),
    intervalMs: keys.number('admin.rateLimiterIntervalInMS'),
    restoreBytesMax: keys.number('zooscope.restoreBytesMax'),
  };
}

const toBindHost = (text: string | null): string | null =>
  text === null || text === '' || text === '0.0.0.0' ? null : text;

function commandUrl(text: string): string {
  const url = text.replace(/\/+$/, '');
  if (!url.startsWith('/'))
    throw new ConfigError(`admin.commandURL=${text}: must be a path that starts with a slash, such as /commands`);
  return url;
}
