/**
 * Whose TLS settings a text holds. In: its settings. Out: the same without stores that are another program's. Kafka names
 * its own `ssl.keystore.location` and has `zookeeper.` before ZooKeeper's (its SslConfigs); ZooKeeper's files may leave
 * that out: `ssl.keyStore.location` (its QuorumPeerConfig puts `zookeeper.` before it). Pure.
 */

import type { Setting } from './settings-text.ts';

/** In small letters, with dots for `_` and `-`: the environment writes names so. */
export const plainName = (name: string): string => name.toLowerCase().replace(/[_-]/g, '.');

const TLS = /(?:^|\.)(ssl\.keystore|ssl\.truststore|client\.secure|ssl\.client\.enable)(?=\.|$)/;
const ZOOKEEPERS = /(^|\.)(zookeeper|zk)\./;
const BARE = /^(ssl|client)\./;
/** Names with dots that stand in ZooKeeper's own files, or are Java's. */
const FAMILIES =
  /^(zookeeper|zk|zoo|jute|ssl|sasl\.client|client\.secure|(server|group|weight)\.\d+$|authprovider|admin|autopurge|quorum|metricsprovider|multiaddress|jvm\.pause|snapshot|fsync|leader|learner|java|javax|jdk|sun|com\.sun|log4j|logback|file\.encoding|(client|server)\.jvmflags$)(\.|$)/;
/** Kafka's names within those families. */
const KAFKAS =
  /^ssl\.(key\.|provider|cipher\.|enabled\.|keymanager|trustmanager|endpoint|secure\.|client\.auth|engine|principal)|^zookeeper\.(connect|connection\.timeout\.ms|session\.timeout\.ms|set\.acl|sync\.time\.ms|max\.in\.flight\.requests|ssl\.client\.enable)$/;

/** Leaves out stores, and switches of TLS, that are not for ZooKeeper; their order does not matter. */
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
      // Named both ways, and the bare one as Kafka spells it.
      (about !== undefined && named.has(about) && /^ssl\.(key|trust)store\./.test(setting.name)),
  );
  return entries
    .filter(
      ({ plain, about }) =>
        about === undefined || ZOOKEEPERS.test(plain) || (BARE.test(plain) && !others && !named.has(about)),
    )
    .map(({ setting }) => setting);
}
