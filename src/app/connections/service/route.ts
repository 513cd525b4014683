/** Opens the route to a profile's servers, sets up its SASL login, and classifies route failures. */

import type { MessageText } from '#core/base/keyed-message.ts';
import { kerberosMessages } from '#core/messages/kerberos.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { createDigestMd5Login, type SaslLogin } from '#core/client/sasl.ts';
import { usesTunnelOrProxy } from '../contract/access.ts';
import { UsageError } from '#core/model/errors.ts';
import type { PlatformAdapters, ConnectionRoute, RouteSettings } from '../../shared/service/ports.ts';
import type { ServerAddress, Transport, ConnectAttemptFailure } from '#core/client/transport.ts';
import type { ProfilesService } from './profiles/profiles-service.ts';
import type { RoutePromptService } from './prompt-service.ts';

export type RouteAdapters = Pick<PlatformAdapters, 'transport' | 'openRoute'>;

/**
 * Creates the SASL login (Kerberos or DIGEST-MD5) for a route's settings, or returns undefined if none is configured.
 *
 * @throws UsageError NoMd5 if MD5 is unavailable on this machine, or KerberosFailed if the host does not support
 *   Kerberos.
 */
export function createSaslLogin(
  { digests, random, kerberos }: Pick<PlatformAdapters, 'digests' | 'random' | 'kerberos'>,
  { access, secrets }: RouteSettings,
): SaslLogin | undefined {
  if (access.kerberos !== undefined) {
    if (kerberos === undefined) throw new UsageError('KerberosFailed', kerberosMessages.unavailable());
    return kerberos.login(access.kerberos, usesTunnelOrProxy(access) || access.addresses.length > 0);
  }
  return access.sasl === null
    ? undefined
    : createDigestMd5Login({ digests, random, user: access.sasl.user, password: secrets.sasl ?? '' });
}

/** Tunnel failures that can resolve themselves, because the tunnel host or the server behind it may come back. */
const TRANSIENT_TUNNEL_CODES: readonly string[] = [
  'BastionSilent',
  'BastionRefused',
  'BastionUnreachable',
  'BastionClosed',
  'TunnelCut',
  'ServerRefused',
  'ServerUnreachable',
  'KubeUnreachable',
  'PodUnreachable',
  'ProxyUnreachable',
];

/**
 * Whether a route failure needs action by the user because retrying cannot fix it. Examples are a bad certificate or
 * file, a rejected SSH login, and a port that serves HTTP.
 */
export function requiresUserAction({ layer, code }: ConnectAttemptFailure): boolean {
  if (code === 'SpeaksHttp' || code === 'ProxyForbidden') return true;
  return layer === 'tls' || (layer === 'tunnel' && !TRANSIENT_TUNNEL_CODES.includes(code));
}

/**
 * The services that are needed while a route such as an SSH tunnel opens. One prompts the user, and the other saves a
 * password if the user asks for that.
 */
export interface RoutePromptDeps {
  readonly questions: RoutePromptService;
  readonly profiles: Pick<ProfilesService, 'saveAccessSecret'>;
}

/**
 * Creates the callbacks with which a route prompts the user and stores passwords.
 *
 * @param profileId Null if the profile is not saved yet. Passwords cannot be stored in that case.
 */
export function createRoutePromptCallbacks(
  { questions, profiles }: RoutePromptDeps,
  profileId: string | null,
  name: string,
): Pick<RouteSettings, 'ask' | 'keepSecret'> {
  const ask = questions.createPrompter(name, profileId);
  return profileId === null
    ? { ask }
    : { ask, keepSecret: (secret, value) => void profiles.saveAccessSecret(profileId, secret, value) };
}

type RouteFailureCallback<Result> = (
  failure: ConnectAttemptFailure,
  reason: MessageText,
  server: ServerAddress,
) => Result;

/**
 * Wraps a transport to observe its connections. `onFailure` is called when a connection closes with a known cause, such
 * as a TLS or tunnel error.
 *
 * @param onServerData Called whenever a server sends data.
 */
export function observeTransport(
  transport: Transport,
  onFailure: RouteFailureCallback<void>,
  onServerData?: () => void,
): Transport {
  return {
    connect: (server, events) =>
      transport.connect(server, {
        onStep: (step) => events.onStep?.(step),
        onOpen: () => events.onOpen(),
        onData(chunk) {
          onServerData?.();
          events.onData(chunk);
        },
        onClose(reason, failure) {
          if (failure !== undefined) onFailure(failure, reason ?? failure.code, server);
          events.onClose(reason, failure);
        },
      }),
  };
}

/**
 * Detects when every server of an ensemble has failed with a permanent error, which retrying cannot fix. The caller can
 * then give up without waiting for a timeout.
 *
 * @param classify Returns a description of a permanent failure, or null for a transient failure.
 * @returns The transport to use, and the promise `refusals`. If every server fails permanently, the promise resolves
 *   with the descriptions. If any server sends data, it resolves with null.
 */
export function watchForPermanentFailures<Refusal>(
  transport: Transport,
  serverCount: number,
  classify: RouteFailureCallback<Refusal | null>,
): { readonly transport: Transport; readonly refusals: Promise<readonly Refusal[] | null> } {
  const refusalsByServer = new Map<string, Refusal>();
  let settle: (refusals: readonly Refusal[] | null) => void = () => undefined;
  const refusals = new Promise<readonly Refusal[] | null>((resolve) => (settle = resolve));
  const handleFailure: RouteFailureCallback<void> = (failure, reason, server) => {
    const refusal = classify(failure, reason, server);
    if (refusal !== null) refusalsByServer.set(formatServer(server), refusal);
    if (refusalsByServer.size >= serverCount) settle([...refusalsByServer.values()]);
  };
  return { transport: observeTransport(transport, handleFailure, () => settle(null)), refusals };
}

/**
 * Opens the route to a connection's servers. If `openRoute` is not available, the default transport is used. The caller
 * must close the returned route.
 */
export function openProfileRoute(
  { transport, openRoute: open }: RouteAdapters,
  settings: RouteSettings,
): ConnectionRoute {
  return open === undefined ? { transport, close: () => undefined } : open(settings);
}
