/** Reads the settings of the AdminServer and the metrics provider (JettyAdminServer, PrometheusMetricsProvider). */

import { ConfigError } from './config-error.ts';
import { KeyReader } from './keys/key-reader.ts';
import { parseFlag } from './values.ts';
import type { Properties } from './zoo-cfg.ts';

export interface HttpSettings {
  /** The address to bind to, or null for all addresses. */
  readonly host: string | null;
  readonly port: number;
  readonly idleTimeoutMs: number;
}

/** The settings of the AdminServer's `snapshot` and `restore` commands, which exist since ZooKeeper 3.9. */
export interface StateCommandSettings {
  readonly snapshotEnabled: boolean;
  readonly restoreEnabled: boolean;
  /** The value of serializeLastProcessedZxid.enabled. As in Apache's server, both commands require it. */
  readonly withLastZxid: boolean;
  /** The minimum interval between two calls of the same command (admin.rateLimiterIntervalInMS). */
  readonly intervalMs: number;
  /** The maximum size of a snapshot that can be restored (zooscope.restoreBytesMax). */
  readonly restoreBytesMax: number;
}

export interface AdminServerSettings extends HttpSettings {
  readonly commandUrl: string;
  readonly stateCommands: StateCommandSettings;
}

export interface AdminSettings {
  /**
   * Null if the AdminServer is disabled. That is the default, as in Apache 3.10. Up to 3.9, Apache enables it by
   * default.
   */
  readonly adminServer: AdminServerSettings | null;
  /** Null if the Prometheus endpoint is disabled. */
  readonly prometheus: HttpSettings | null;
}

const PROMETHEUS = '.PrometheusMetricsProvider';
const IDLE_MS = 30_000;
/** Flags that enable AdminServer features which this server does not implement. */
const REFUSED_WHEN_TRUE = ['portUnification', 'forceHttps', 'needClientAuth'];

/** @throws ConfigError if a value is invalid. The message names the key. */
export function readAdminSettings(properties: Properties): AdminSettings {
  const keys = new KeyReader(properties);
  const text = (key: string): string | null => keys.text(key)?.trim() ?? null;
  for (const name of REFUSED_WHEN_TRUE) {
    const key = `admin.${name}`;
    const value = keys.given(key)?.trim() ?? null;
    if (value !== null && parseFlag(key, value)) throw new ConfigError(`${key}=${value}: not supported yet`);
  }
  const adminServer = !keys.flag('admin.enableServer')
    ? null
    : {
        host: hostOf(text('admin.serverAddress')),
        port: keys.whole('admin.serverPort'),
        idleTimeoutMs: keys.whole('admin.idleTimeout'),
        commandUrl: commandUrl(text('admin.commandURL') ?? ''),
        stateCommands: readStateCommands(keys),
      };
  const provider = text('metricsProvider.className');
  if (provider !== null && !provider.endsWith(PROMETHEUS) && !provider.endsWith('.DefaultMetricsProvider')) {
    throw new ConfigError(
      `metricsProvider.className=${provider}: not supported; there are DefaultMetricsProvider and PrometheusMetricsProvider`,
    );
  }
  const prometheus =
    provider?.endsWith(PROMETHEUS) === true
      ? {
          host: hostOf(text('metricsProvider.httpHost')),
          port: keys.whole('metricsProvider.httpPort'),
          idleTimeoutMs: IDLE_MS,
        }
      : null;
  return { adminServer, prometheus };
}

function readStateCommands(keys: KeyReader): StateCommandSettings {
  return {
    snapshotEnabled: keys.flag('admin.snapshot.enabled'),
    restoreEnabled: keys.flag('admin.restore.enabled'),
    withLastZxid: keys.flag('serializeLastProcessedZxid.enabled'),
    intervalMs: keys.whole('admin.rateLimiterIntervalInMS'),
    restoreBytesMax: keys.whole('zooscope.restoreBytesMax'),
  };
}

const hostOf = (text: string | null): string | null =>
  text === null || text === '' || text === '0.0.0.0' ? null : text;

function commandUrl(text: string): string {
  const url = text.replace(/\/+$/, '');
  if (!url.startsWith('/'))
    throw new ConfigError(`admin.commandURL=${text}: it has to begin with a slash, and name something`);
  return url;
}
