/** Names the counters that a report is based on, what they cannot see, and the settings that would show more. */

import { FOUR_LETTER_WHITELIST_CONFIG_LINE } from '#app/ensemble/core/whitelist.ts';
import { joinMessages, type KeyedMessage } from '#core/base/keyed-message.ts';
import { counterMessages } from '../../contract/counter-messages.ts';
import type { TrafficSource } from '../../contract/report.ts';
import type { ServerSample } from './sample.ts';
import type { CounterTally } from './tally.ts';

/** The share and the rate from which requests without a client are more than the skew between two commands. */
const MIN_UNATTRIBUTED_SHARE = 0.2;
const MIN_UNATTRIBUTED_PER_SECOND = 10;

export interface EnsembleSample {
  readonly servers: readonly ServerSample[];
  /** The number of servers in the ensemble's configuration, or null if it could not be read. */
  readonly configuredMembers: number | null;
  /** The AdminServer ports are `unknown` if the user has named none, and the default port is not safe to try. */
  readonly adminPorts: 'named' | 'default' | 'unknown';
}

export function describeCounterSource(ensemble: EnsembleSample, tally: CounterTally): TrafficSource {
  const { servers } = ensemble;
  const withPaths = servers.filter(({ namespaces }) => namespaces !== null);
  const withClients = servers.filter(({ connections }) => connections !== null);

  const notVisible = [
    ...listCoverageGaps(ensemble, tally),
    ...listMissingCounters(
      servers.filter(({ failure }) => failure === null),
      describeAdminServerUse(ensemble),
    ),
    ...(withClients.length > 0 ? describeUnattributed(tally) : []),
  ];

  const first = joinDistinct(withPaths.map(({ metricsCommand }) => metricsCommand));
  const second = joinDistinct(withClients.map(({ connectionsCommand }) => connectionsCommand));
  const n = new Set([...withPaths, ...withClients]).size;
  if (n === 0) return { kind: 'none', description: counterMessages.noSource(), notVisible };

  notVisible.push(counterMessages.notLinked());
  if (withPaths.length > 0) notVisible.push(counterMessages.pathLimits());
  if (withClients.length > 0) notVisible.push(counterMessages.clientLimits());

  const description =
    withPaths.length > 0 && withClients.length > 0
      ? counterMessages.sourceBoth({ first, second, n })
      : counterMessages.source({ commands: withPaths.length > 0 ? first : second, n });
  return { kind: 'counters', description, notVisible };
}

/** Lists the reasons why the figures may lack some of the ensemble's servers, clients or intervals. */
export function listCoverageGaps(ensemble: EnsembleSample, tally: CounterTally): KeyedMessage[] {
  const { servers } = ensemble;
  const responding = servers.filter(({ failure }) => failure === null);
  return [
    ...servers.flatMap(({ server, failure }) =>
      failure === null ? [] : [counterMessages.unreachable({ server, reason: failure })],
    ),
    ...describeMembership(ensemble),
    ...describeServers(responding, ({ server }) => tally.missedServers.has(server), counterMessages.missedSamples),
    ...describeServers(servers, ({ server }) => tally.resetServers.has(server), counterMessages.reset),
    ...describeServers(servers, ({ isListPartial }) => isListPartial, counterMessages.partialList),
  ];
}

function describeMembership({ servers, configuredMembers }: EnsembleSample): KeyedMessage[] {
  if (servers.every(({ role }) => role === null || role === 'standalone')) return [];
  const members = Math.max(configuredMembers ?? 0, ...servers.map(({ minMembers }) => minMembers ?? 0));
  if (members > servers.length) return [counterMessages.partOfEnsemble({ listed: servers.length, members })];
  const hasLeaderCount = servers.some(({ role, minMembers }) => role === 'leader' && minMembers !== null);
  return configuredMembers !== null || hasLeaderCount ? [] : [counterMessages.maybePartOfEnsemble()];
}

function describeAdminServerUse({ adminPorts, servers }: EnsembleSample): KeyedMessage {
  if (adminPorts === 'named') return counterMessages.noAdminReply();
  if (adminPorts === 'default') return counterMessages.adminAlternative();
  const ports = servers.length === 1 ? '8080' : servers.map((_, index) => `PORT${index + 1}`).join(',');
  return counterMessages.adminPortNeeded({ option: `--admin-port ${ports}` });
}

function listMissingCounters(servers: readonly ServerSample[], adminAdvice: KeyedMessage): KeyedMessage[] {
  const keepers = servers.filter(({ isKeeper }) => isKeeper);
  const others = servers.filter(({ isKeeper }) => !isKeeper);
  const old = others.find(isBeforeNamespaces);
  const listMissing = (sample: ServerSample, isRefused: boolean): string[] =>
    [
      ...(sample.metricsCommand === null && !isBeforeNamespaces(sample) ? ['mntr'] : []),
      ...(sample.connections === null ? ['cons'] : []),
    ].filter((command) => sample.refused.includes(command) === isRefused);
  const describeMissing = (isRefused: boolean, create: typeof counterMessages.disabled): KeyedMessage[] => {
    const commands = joinDistinct(others.flatMap((sample) => listMissing(sample, isRefused)));
    return describeServers(
      others,
      (sample) => listMissing(sample, isRefused).length > 0,
      (params) => create({ ...params, commands, line: FOUR_LETTER_WHITELIST_CONFIG_LINE }),
    );
  };
  const disabled = describeMissing(true, counterMessages.disabled);
  const hasAdminServer = others.some(({ version }) => !/^3\.[0-4]\./.test(version ?? ''));
  return [
    ...disabled,
    ...(disabled.length > 0 && hasAdminServer ? [adminAdvice] : []),
    ...describeMissing(false, counterMessages.unreadable),
    ...(old === undefined ? [] : [counterMessages.oldRelease({ version: old.version ?? '' })]),
    ...describeServers(
      others,
      (sample) => sample.metricsCommand !== null && sample.namespaces === null && !isBeforeNamespaces(sample),
      counterMessages.noMetricsProvider,
    ),
    ...(keepers.length > 0 ? [counterMessages.keeperHasNoPaths()] : []),
    ...describeServers(keepers, ({ connections }) => connections === null, counterMessages.keeperDisabled),
  ];
}

const isBeforeNamespaces = ({ version }: ServerSample): boolean => /^3\.[0-5]\./.test(version ?? '');

function describeUnattributed({ requests, sessions, evictedRequests, durationMs }: CounterTally): KeyedMessage[] {
  const rest = [...sessions.values()].reduce((sum, session) => sum - session.requests, requests - evictedRequests);
  return rest > requests * MIN_UNATTRIBUTED_SHARE && rest * 1000 > durationMs * MIN_UNATTRIBUTED_PER_SECOND
    ? [counterMessages.unattributed({ percent: Math.round((100 * rest) / requests) })]
    : [];
}

/** Returns one message that names all matching servers, or no message if none matches. */
function describeServers(
  samples: readonly ServerSample[],
  matches: (sample: ServerSample) => boolean,
  create: (params: { servers: KeyedMessage; n: number }) => KeyedMessage,
): KeyedMessage[] {
  const names = samples.filter(matches).map(({ server }) => server);
  return names.length === 0 ? [] : [create({ servers: joinDistinct(names), n: names.length })];
}

const joinDistinct = (names: readonly (string | null)[]): KeyedMessage =>
  joinMessages(
    'list',
    [...new Set(names)].filter((name) => name !== null),
  );
