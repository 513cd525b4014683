/**
 * Parses the registration of a service instance. Supports Curator's JSON (ServiceInstance), Dubbo's URL in a znode
 * name, and custom JSON with an address and a port.
 */

import { decodeUtf8 } from '../base/utf8.ts';
import { parseRecipeNodeName } from './recipe-node-names.ts';
import type { RecipeChildNode } from './types.ts';
import { parseJsonObject } from './participant-identity.ts';

export interface DiscoveredServiceInstance {
  /** The library whose format the registration uses. Null for generic JSON. */
  readonly madeBy: 'Curator' | 'Dubbo' | null;
  /** The framework that registered the instance through Curator. */
  readonly framework?: 'Spring Cloud' | 'Dubbo' | undefined;
  /** The instance id. Dubbo URLs have none, so the application name is used. */
  readonly id: string;
  /** The address as `host:port`. The host or the port is missing if the registration omits it. */
  readonly address: string;
  /** Whether the instance currently accepts requests. */
  readonly enabled: boolean;
  /** The registration time as Unix time in milliseconds, or null if it is not recorded. */
  readonly registeredMs: number | null;
  /** The fields of the payload, or the query parameters of a Dubbo URL, as text. */
  readonly metadata: readonly (readonly [name: string, value: string])[];
}

/** Parses a znode as a service instance. Returns null if it is not a service registration. */
export function parseServiceInstance({ name, value }: RecipeChildNode): DiscoveredServiceInstance | null {
  if (/^\w+%3A%2F%2F/i.test(name)) return parseDubboUrl(name);
  if (value == null) return null;
  const fields = parseJsonObject(decodeUtf8(value).trim());
  if (fields === null) return null;
  if (
    typeof fields['name'] !== 'string' ||
    typeof fields['id'] !== 'string' ||
    !('address' in fields || 'uriSpec' in fields)
  )
    return parseGenericInstance(name, fields);
  const { id, address, port, sslPort, enabled, registrationTimeUTC: at, payload } = fields;
  const framework = identifyFramework(payload);
  const attributes = flattenPayload(payload);
  const displayPort = framework === 'Spring Cloud' ? (sslPort ?? port) : (port ?? sslPort);
  return {
    madeBy: 'Curator',
    framework,
    id,
    address: `${typeof address === 'string' ? address : ''}${typeof displayPort === 'number' ? `:${displayPort}` : ''}`,
    // Spring Cloud and Dubbo ignore the `enabled` field. Only Curator's own ServiceProvider reads it.
    enabled: framework === 'Spring Cloud' ? isUp(attributes) : framework === 'Dubbo' || enabled !== false,
    registeredMs: typeof at === 'number' ? at : null,
    metadata: attributes,
  };
}

function identifyFramework(payload: unknown): DiscoveredServiceInstance['framework'] {
  const type = typeof payload === 'object' && payload !== null && '@class' in payload ? payload['@class'] : null;
  if (typeof type !== 'string') return undefined;
  if (type.startsWith('org.springframework.cloud.zookeeper.')) return 'Spring Cloud';
  return type.startsWith('org.apache.dubbo.') ? 'Dubbo' : undefined;
}

/**
 * Whether a Spring Cloud instance accepts requests. ZookeeperServiceInstanceListSupplier skips an instance with any
 * status other than UP.
 */
function isUp(attributes: DiscoveredServiceInstance['metadata']): boolean {
  const [, status = ''] = attributes.find(([name]) => name === 'metadata.instance_status') ?? [];
  return status.trim() === '' || status.toUpperCase() === 'UP';
}

/**
 * Parses a service instance from application-specific JSON that has a host and a port. Returns null if the znode's name
 * belongs to a known recipe, because a client that waits for a lock may also store its address.
 */
function parseGenericInstance(
  name: string,
  { address, host = address, port, ...payload }: Readonly<Record<string, unknown>>,
): DiscoveredServiceInstance | null {
  if (typeof host !== 'string' || !Number.isInteger(port) || (parseRecipeNodeName(name)?.row ?? null) !== null)
    return null;
  // A znode with `jmx_port` describes a Kafka broker, which is a cluster member and not a service instance. Its
  // `version` field is the version of the JSON format, not of a service.
  if ('jmx_port' in payload) return null;
  return {
    madeBy: null,
    id: name,
    address: `${host}:${String(port)}`,
    enabled: true,
    registeredMs: null,
    metadata: flattenPayload(payload),
  };
}

/** Flattens a payload into pairs of dotted path and value. Java's `@class` fields are omitted. */
function flattenPayload(payload: unknown, prefix = ''): [string, string][] {
  if (payload === null || payload === undefined) return [];
  if (typeof payload !== 'object' || Array.isArray(payload))
    return [[prefix === '' ? 'payload' : prefix, typeof payload === 'string' ? payload : JSON.stringify(payload)]];
  return Object.entries(payload).flatMap(([name, value]) =>
    name === '@class' ? [] : flattenPayload(value, prefix === '' ? name : `${prefix}.${name}`),
  );
}

/** Parses a percent-encoded URL such as `dubbo://10.0.0.1:20880/com.Api?version=1.0`. */
function parseDubboUrl(name: string): DiscoveredServiceInstance | null {
  let url: string;
  try {
    url = decodeURIComponent(name);
  } catch {
    return null;
  }
  const [, address = '', query = ''] = /^\w+:\/\/(?:[^/?]*@)?([^/?]*)[^?]*\??(.*)$/s.exec(url) ?? [];
  const attributes = query.split('&').flatMap((pair): [string, string][] => {
    const at = pair.indexOf('=');
    return at < 1 ? [] : [[pair.slice(0, at), pair.slice(at + 1)]];
  });
  const stamp = Number(attributes.find(([key]) => key === 'timestamp')?.[1] ?? Number.NaN);
  const enabled = !attributes.some(
    ([key, value]) => (key === 'disabled' && value === 'true') || (key === 'enabled' && value === 'false'),
  );
  return {
    madeBy: 'Dubbo',
    id: attributes.find(([key]) => key === 'application')?.[1] ?? '',
    address,
    enabled,
    registeredMs: Number.isFinite(stamp) ? stamp : null,
    metadata: attributes,
  };
}
