/**
 * Reads ZooNavigator's preset connections from the environment variables of its container (zoonavigator.conf.sh) or
 * from the options of its snap.
 */

import { direct } from '../../../contract/access.ts';
import type { ProfileDraft } from '../../../contract/connections.ts';
import { authOf, memberOf, textOf, timeoutsOf, type Found } from './found.ts';
import type { Variables } from './variables.ts';

/** @returns null if none of the variables defines a connection. */
export function readZooNavigator(variables: Variables): Found[] | null {
  const value = (name: string): string => variables.get(name) ?? '';
  const logins = new Map<string, string[]>();
  for (const name of variables.keys())
    if (/^CONNECTION_.+_CONN$/.test(name)) logins.set(name.slice(0, -'_CONN'.length), []);
  if (logins.size === 0) return null;
  for (const name of variables.keys()) {
    if (name.endsWith('_SCHEME'))
      logins.get(name.slice(0, name.indexOf('_AUTH_', 'CONNECTION_'.length)))?.push(name.slice(0, -'_SCHEME'.length));
  }
  const common = commonSettings(value);
  return [...logins].map(([prefix, ofLogins]) => {
    const name = value(`${prefix}_NAME`) === '' ? prefix.slice('CONNECTION_'.length) : value(`${prefix}_NAME`);
    const connectString = variables.get(`${prefix}_CONN`) ?? null;
    if (connectString === null)
      return {
        name,
        settings: null,
        notes: ['its servers are not written out: import what env prints in the container'],
      };
    const notes = [...common.notes];
    const auth = ofLogins.flatMap((login) => authOf(value(`${login}_SCHEME`), value(`${login}_ID`), notes));
    return { name, settings: { ...common.settings, connectString, auth }, notes };
  });
}

/** Reads the settings that apply to all of ZooNavigator's connections. */
function commonSettings(value: (name: string) => string): {
  readonly settings: Partial<ProfileDraft>;
  readonly notes: readonly string[];
} {
  const settings = timeoutsOf(null, value('ZK_CONNECT_TIMEOUT_MILLIS'));
  const notes =
    value('JAVA_JAAS_LOGIN_CONFIG') === ''
      ? []
      : ['its login is in a jaas.conf: edit the connection, and paste that file over its servers'];
  if (value('ZK_CLIENT_SECURE').toLowerCase() !== 'true') return { settings, notes };
  const given = (name: string): string | null => (value(name) === '' ? null : value(name));
  const tls = {
    trustFile: given('ZK_SSL_TRUSTSTORE_PATH'),
    certificateFile: given('ZK_SSL_KEYSTORE_PATH'),
    keyFile: null,
    accepted: [],
  };
  if ((tls.trustFile ?? tls.certificateFile) !== null)
    notes.push('its files for TLS are named as ZooNavigator sees them: check the paths');
  const accessSecrets = {
    trustFile: given('ZK_SSL_TRUSTSTORE_PASSWORD'),
    certificateFile: given('ZK_SSL_KEYSTORE_PASSWORD'),
  };
  return { settings: { ...settings, access: { ...direct(), tls }, accessSecrets }, notes };
}

/** Converts the output of `snap get -d zoonavigator` to the equivalent environment variables. */
export function variablesOfSnap(json: unknown): Variables {
  const at = (path: string): unknown => path.split('.').reduce(memberOf, json);
  const found: Variables = new Map();
  for (const [variable, path] of Object.entries(SNAP_OPTIONS)) {
    const option = at(path);
    if (option !== undefined) found.set(variable, typeof option === 'string' ? option : JSON.stringify(option));
  }
  for (const [id, connection] of Object.entries(at('zoonavigator.connection') ?? {})) {
    found
      .set(`CONNECTION_${id}_CONN`, textOf(connection, 'connection-string'))
      .set(`CONNECTION_${id}_NAME`, textOf(connection, 'name'));
    for (const [authId, auth] of Object.entries(memberOf(connection, 'auth') ?? {})) {
      found
        .set(`CONNECTION_${id}_AUTH_${authId}_SCHEME`, textOf(auth, 'scheme'))
        .set(`CONNECTION_${id}_AUTH_${authId}_ID`, textOf(auth, 'id'));
    }
  }
  return found;
}

const SNAP_OPTIONS = {
  JAVA_JAAS_LOGIN_CONFIG: 'java.security.auth.login.config',
  ZK_CONNECT_TIMEOUT_MILLIS: 'zookeeper.client.connect-timeout',
  ZK_CLIENT_SECURE: 'zookeeper.client.secure',
  ZK_SSL_KEYSTORE_PATH: 'zookeeper.ssl.key-store.location',
  ZK_SSL_KEYSTORE_PASSWORD: 'zookeeper.ssl.key-store.password',
  ZK_SSL_TRUSTSTORE_PATH: 'zookeeper.ssl.trust-store.location',
  ZK_SSL_TRUSTSTORE_PASSWORD: 'zookeeper.ssl.trust-store.password',
};
