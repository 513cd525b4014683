/** Finds a saved connection by its name, or by its servers and access settings. */

import { createPlainTcpAccessSettings, usesTunnelOrProxy, type AccessSettings } from '../../contract/access.ts';
import { isRemoteEnsemble, type ConnectionProfile } from '../../contract/connections.ts';
import { getQualifiedProfileName } from '../../contract/profile-name.ts';
import { isWithinEditDistance } from '#core/base/spelling.ts';
import { normalizeConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';

const MAX_LISTED_PROFILES = 20;

/**
 * Returns the saved connection with the given name. An exact match takes precedence over a case-insensitive one.
 *
 * @param name The connection's name, or `group/name`.
 * @throws UsageError UnknownProfile or AmbiguousProfile. The message lists the candidates.
 */
export function getProfileByName(profiles: readonly ConnectionProfile[], name: string): ConnectionProfile {
  const wanted = name.trim();
  const found = [(text: string) => text, (text: string) => text.toLowerCase()]
    .map((normalize) =>
      profiles.filter((profile) => namesOf(profile).some((each) => normalize(each) === normalize(wanted))),
    )
    .find((some) => some.length > 0);
  const [first, second] = found ?? [];
  if (first !== undefined && second === undefined) return first;
  if (first !== undefined) {
    throw new UsageError(
      'AmbiguousProfile',
      `several connections are named '${wanted}': ${formatProfileList(found ?? [])}. Use GROUP/NAME, or rename one of them`,
    );
  }
  throw new UsageError(
    'UnknownProfile',
    `saved connection '${wanted}' not found. ${suggestAlternatives(profiles, wanted)}`,
  );
}

/**
 * Finds the saved connection with these servers and access settings. If `access` has no settings and there is no exact
 * match, any access settings match, except a tunnel to a loopback address, which leads to another computer. Settings
 * that can only be added in the app (accepted certificates, address mappings) are ignored.
 */
export function findProfileByServersAndAccess(
  profiles: readonly ConnectionProfile[],
  connectString: string,
  access: AccessSettings,
): ConnectionProfile | undefined {
  const wanted = toAccessKey(access);
  const wantedServers = normalizeConnectString(connectString);
  const candidates = profiles.filter((profile) => normalizeConnectString(profile.connectString) === wantedServers);
  const exact = candidates.find((profile) => toAccessKey(profile.access) === wanted);
  if (exact !== undefined || wanted !== toAccessKey(createPlainTcpAccessSettings())) return exact;
  const isRemote = isRemoteEnsemble(wantedServers, false);
  return candidates.find((profile) => isRemote || !usesTunnelOrProxy(profile.access));
}

const toAccessKey = ({ tls, sasl, ssh, kerberos, kubernetes, proxy }: AccessSettings): string =>
  JSON.stringify([
    tls && [tls.trustFile, tls.certificateFile, tls.keyFile],
    sasl?.user ?? null,
    ssh?.destination ?? null,
    kerberos && [kerberos.principal, kerberos.keytab, kerberos.serverPrincipal, kerberos.configFile],
    kubernetes && [kubernetes.context, kubernetes.namespace, kubernetes.kubeconfig],
    proxy && [proxy.protocol, proxy.host, proxy.port, proxy.user],
  ]);

const namesOf = (profile: ConnectionProfile): readonly string[] => [profile.name, getQualifiedProfileName(profile)];

/** Returns the connection's name, with its group if another connection has the same name. */
export const getUnambiguousProfileName = (
  profiles: readonly ConnectionProfile[],
  profile: ConnectionProfile,
): string =>
  profiles.some((other) => other !== profile && other.name === profile.name)
    ? getQualifiedProfileName(profile)
    : profile.name;

/** Suggests connections with similar names, or lists all connections if none is similar. */
function suggestAlternatives(profiles: readonly ConnectionProfile[], wanted: string): string {
  if (profiles.length === 0) return 'There are no saved connections';
  const near = profiles.filter((profile) =>
    namesOf(profile).some((name) => isSimilarName(name.toLowerCase(), wanted.toLowerCase())),
  );
  return near.length > 0
    ? `Did you mean ${formatProfileList(near, ' or ')}?`
    : `Saved connections: ${formatProfileList(profiles)}`;
}

function formatProfileList(profiles: readonly ConnectionProfile[], separator = ', '): string {
  const names = profiles
    .slice(0, MAX_LISTED_PROFILES)
    .map((profile) => `'${getQualifiedProfileName(profile)}' (${profile.connectString})`);
  return [
    ...names,
    ...(profiles.length > MAX_LISTED_PROFILES ? [`${profiles.length - MAX_LISTED_PROFILES} more`] : []),
  ].join(separator);
}

/** Whether one name contains the other, or they differ only by a few typos. */
function isSimilarName(name: string, wanted: string): boolean {
  if (Math.min(wanted.length, name.length) >= 3 && (name.includes(wanted) || wanted.includes(name))) return true;
  return isWithinEditDistance(Math.max(1, Math.floor(wanted.length / 3)), name, wanted);
}
