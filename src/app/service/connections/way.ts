/** The way to the servers of a profile. */

import { formatServer } from '../../../core/client/connect-string.ts';
import { digestMd5Login, type SaslLogin } from '../../../core/client/sasl.ts';
import { isTunnelled } from '../../contract/access.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { Ports, Way, WaySettings } from '../ports.ts';
import type { ServerAddress, Transport, WayFailure } from '../../../core/client/transport.ts';
import type { ProfilesService } from '../profiles/profiles-service.ts';
import type { QuestionsService } from '../questions/questions-service.ts';

export type WayPorts = Pick<Ports, 'transport' | 'openWay'>;

/**
 * Who logs in by SASL on each connection; undefined for nobody.
 *
 * @throws UsageError NoMd5 where this machine refuses the digest; KerberosFailed where the host has no Kerberos
 */
export function saslLoginOf(
  { digests, random, kerberos }: Pick<Ports, 'digests' | 'random' | 'kerberos'>,
  { access, secrets }: WaySettings,
): SaslLogin | undefined {
  if (access.kerberos !== undefined) {
    if (kerberos === undefined) throw new UsageError('KerberosFailed', 'this app cannot log in by Kerberos');
    return kerberos.login(access.kerberos, isTunnelled(access) || access.addresses.length > 0);
  }
  return access.sasl === null
    ? undefined
    : digestMd5Login({ digests, random, user: access.sasl.user, password: secrets.sasl ?? '' });
}

/** A host, or a server behind it, that may come back by itself. */
const TUNNEL_WEATHER: readonly string[] = [
  'BastionSilent',
  'BastionRefused',
  'BastionUnreachable',
  'BastionClosed',
  'TunnelCut',
  'ServerRefused',
  'ServerUnreachable',
  'KubeUnreachable',
  'PodUnreachable',
];

/** Whether a way ended at something that no patience mends: a certificate, a file, a login that was refused, a port of something else. */
export function needsPerson({ layer, code }: WayFailure): boolean {
  return layer === 'tls' || code === 'SpeaksHttp' || (layer === 'tunnel' && !TUNNEL_WEATHER.includes(code));
}

/** Who is asked on the way, and where a password goes that the person wants kept. */
export interface WayHelpers {
  readonly questions: QuestionsService;
  readonly profiles: Pick<ProfilesService, 'keepSecret'>;
}

/** @param profileId null: it is not saved yet, and nothing can be kept for it */
export function helpOf(
  { questions, profiles }: WayHelpers,
  profileId: string | null,
  name: string,
): Pick<WaySettings, 'ask' | 'keepSecret'> {
  const ask = questions.asker(name);
  return profileId === null
    ? { ask }
    : { ask, keepSecret: (secret, value) => void profiles.keepSecret(profileId, secret, value) };
}

type Told<Result> = (failure: WayFailure, reason: string, server: ServerAddress) => Result;

/**
 * The same transport; whoever asks is told of each way that ended at something known.
 *
 * @param speaks called whenever a server says something
 */
export function heardTransport(transport: Transport, told: Told<void>, speaks?: () => void): Transport {
  return {
    connect: (server, events) =>
      transport.connect(server, {
        onStep: (step) => events.onStep?.(step),
        onOpen: () => events.onOpen(),
        onData(chunk) {
          speaks?.();
          events.onData(chunk);
        },
        onClose(reason, failure) {
          if (failure !== undefined) told(failure, reason ?? failure.code, server);
          events.onClose(reason, failure);
        },
      }),
  };
}

/**
 * Finds out that every server of an ensemble refuses on the way: seen with the first bytes, long before a session is late.
 *
 * @param judge what is to be said of an end that no patience mends; null: of another one
 * @returns the transport to use, and what was said of each server once it is as many; null once one of them speaks
 */
export function hearRefusals<Refusal>(
  transport: Transport,
  servers: number,
  judge: Told<Refusal | null>,
): { readonly transport: Transport; readonly refusals: Promise<readonly Refusal[] | null> } {
  const found = new Map<string, Refusal>();
  let tell: (refusals: readonly Refusal[] | null) => void = () => undefined;
  const refusals = new Promise<readonly Refusal[] | null>((resolve) => (tell = resolve));
  const ended: Told<void> = (failure, reason, server) => {
    const refusal = judge(failure, reason, server);
    if (refusal !== null) found.set(formatServer(server), refusal);
    if (found.size >= servers) tell([...found.values()]);
  };
  return { transport: heardTransport(transport, ended, () => tell(null)), refusals };
}

/** Opens a way; the one who does closes it. */
export function openWay({ transport, openWay: open }: WayPorts, settings: WaySettings): Way {
  return open === undefined ? { transport, close: () => undefined } : open(settings);
}
