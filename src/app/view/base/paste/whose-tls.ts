/**
 * Filters out pasted TLS settings that belong to a program other than ZooKeeper. Kafka uses `ssl.keystore.location` for
 * its own key store, and prefixes ZooKeeper's settings with `zookeeper.` (see Kafka's SslConfigs). ZooKeeper's own
 * files may omit the prefix, as in `ssl.keyStore.location`, because QuorumPeerConfig adds it.
 */

import type { Setting } from './settings-text.ts';

/**
 * Lower-cases a setting name and replaces `_` and `-` with dots, so that environment variables match property names.
 */
export const plainName = (name: string): string => name.toLowerCase().replace(/[_-]/g, '.');

const TLS = /(?:^|\.)(ssl\.keystore|ssl\.truststore|client\.secure|ssl\.client\.enable)(?=\.|$)/;
const ZOOKEEPERS = /(^|\.)(zookeeper|zk)\./;
const BARE = /^(ssl|client)\./;
/** Matches the dotted setting names that belong to ZooKeeper's own files or to Java. */
const FAMILIES =
  /^(zookeeper|zk|zoo|jute|ssl|sasl\.client|client\.secure|(server|group|weight)\.\d+$|authprovider|admin|autopurge|quorum|metricsprovider|multiaddress|jvm\.pause|snapshot|fsync|leader|learner|java|javax|jdk|sun|com\.sun|log4j|logback|file\.encoding|(client|server)\.jvmflags$)(\.|$)/;
/** Matches Kafka's settings that share a prefix with ZooKeeper's. */
const KAFKAS =
  /^ssl\.(key\.|provider|cipher\.|enabled\.|keymanager|trustmanager|endpoint|secure\.|client\.auth|engine|principal)|^zookeeper\.(connect|connection\.timeout\.ms|session\.timeout\.ms|set\.acl|sync\.time\.ms|max\.in\.flight\.requests|ssl\.client\.enable)$/;

/**
 * Removes the key stores, trust stores and TLS switches that are not meant for ZooKeeper. The order of the settings
 * does not matter.
 */
export function withoutOthersTls(settings: readonly Setting[]): readonly Setting[] {
  const entries = settings.map((setting) => {
    const plain = plainName(setting.name);
    return { setting, plain, about: TLS.exec(plain)?.[1]?.replace('ssl.client.enable', 'client.secure') };
  });
  const named = new Set(entries.filter(({ plain }) => ZOOKEEPERS.test(plain)).map(({ about }) => about));
  const others = entries.some(
    ({ setting, plain, about }) =>
      (plain.includes('.') && !FAMILIES.test(plain)) ||
      KAFKAS.test(plain) ||
      // The store is configured both with and without the prefix, and the unprefixed name uses Kafka's lower-case
      // spelling.
      (about !== undefined && named.has(about) && /^ssl\.(key|trust)store\./.test(setting.name)),
  );
  return entries
    .filter(
      ({ plain, about }) =>
        about === undefined || ZOOKEEPERS.test(plain) || (BARE.test(plain) && !others && !named.has(about)),
    )
    .map(({ setting }) => setting);
}
