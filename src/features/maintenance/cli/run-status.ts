/** Runs `zooscope cluster status`, which prints the table of the Cluster view. */

import { formatTimeSpan } from '#core/base/units.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { EXIT_QUERY_FAILED } from '#app/ensemble/cli/run-query.ts';
import { deriveEnsembleStatus, isEnsembleLeaderless, type EnsembleStatus } from '#app/ensemble/core/ensemble-status.ts';
import {
  deriveMemberState,
  describeUnidentifiedFaults,
  isListeningButFaulty,
  MEMBER_STATE_LABELS,
} from '#app/ensemble/core/member-state.ts';
import { toEnsemblePollResult } from '#app/ensemble/core/poll-result.ts';
import type { EnsemblePollResult, MemberState } from '#core/model/ensemble-poll.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { parseMntr, parseReportNumber } from '#app/ensemble/service/parse-srvr.ts';
import { queryFourLetterCommand } from '#app/ensemble/service/queries/server-queries.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { checkMessages } from '../core/check-messages.ts';
import type { EnsembleObservation, ObservedMember, ObservedServer } from '../core/observation.ts';
import { decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import { toQueryDeps } from '../service/ensemble-probe.ts';
import { observeEnsemble } from '../service/observe-ensemble.ts';
import { releaseMainSession } from './run-can-stop.ts';
import { toJsonServerId, type ClusterCommandContext } from './run-cluster.ts';

const HEADINGS = 'myid,Server,Role,State,zxid,Epoch,Lag,Uptime,Version,Connections,Outstanding,Safe to stop'.split(',');
const VERDICT_CELLS = { safe: 'yes', unsafe: 'no', unknown: 'unknown' };

export async function runStatus(context: ClusterCommandContext): Promise<number> {
  const { ensemble, probe, json, signal, stdout, printMessage } = context;
  releaseMainSession(ensemble, probe);
  const observation = await observeEnsemble(probe, signal);

  const members = observation.members ?? [];
  const others = observation.servers.filter((each) =>
    members.every(({ id, server }) => server !== each && id !== each.id),
  );
  const poll = toPollResult(observation);
  const { unidentified = [] } = poll;
  const ensembleStatus = deriveEnsembleStatus(poll);

  const toRow = (member: ObservedMember | null, server: ObservedServer | null) => {
    const tried = member && observation.attempts?.get(member.id)?.server;
    const state = server
      ? ensembleStatus.states.get(server.status.server)
      : unidentified.find((each) => each.server === tried)?.state;
    return createRow(context, observation, member, server, state ?? 'unknown');
  };
  const rows = await Promise.all([
    ...members.map((member) => toRow(member, member.server)),
    ...others.map((server) => toRow(null, server)),
  ]);

  if (json) stdout(rows.map(toJsonOutputLine).join(''));
  else {
    stdout(formatTextTable(HEADINGS, rows.map(formatRow)));
    const notes = rows.flatMap(({ error, server }) =>
      error === null ? [] : error.startsWith(server ?? '') ? error : `${server}: ${error}`,
    );
    const balancers = (observation.balancers ?? []).map((address) => `${address} is a load balancer, and has no row.`);
    stdout(
      [
        '',
        describeOutage(ensembleStatus) ?? summarize(observation),
        ...describeUnidentifiedFaults(unidentified).map((text) => `${text}.`),
        ...explainMissingMembers(observation),
        ...explainRefusal(observation),
        ...balancers,
        ...notes,
      ]
        .map((line) => `${toSingleLine(line)}\n`)
        .join(''),
    );
  }

  if (observation.servers.some(({ status }) => status.reach === 'up')) return 0;
  printMessage(`no server of ${ensemble.connect} reported its status`);
  return EXIT_QUERY_FAILED;
}

function toPollResult({
  atMs,
  servers,
  members,
  attempts,
  balancerReplies = [],
}: EnsembleObservation): EnsemblePollResult {
  const unreached = (members ?? []).filter(({ server }) => server === null);
  const status = {
    atMs,
    servers: servers.map((server) => server.status),
    members: members?.map((member) => ({ ...member, server: member.server?.status.server ?? null })) ?? null,
    unreached: unreached.map(({ id, host }) => ({ id, host, attempt: attempts?.get(id) ?? null })),
    balancerReplies: [...balancerReplies],
    takesWrites: false,
  };
  return toEnsemblePollResult(status, undefined);
}

function describeOutage({ health, quorum }: EnsembleStatus): string | null {
  if (quorum === 'lost') return `${health.up} of ${health.all} servers are running. The ensemble has no leader.`;
  return isEnsembleLeaderless(health)
    ? 'It is unknown whether the other members have a quorum. List all servers in the connection string.'
    : null;
}

async function createRow(
  { probe, signal }: ClusterCommandContext,
  observation: EnsembleObservation,
  member: ObservedMember | null,
  server: ObservedServer | null,
  memberState: MemberState,
) {
  const status = server?.status;
  const mntr =
    server?.status.reach === 'up'
      ? await queryFourLetterCommand(toQueryDeps(probe), server.address, 'mntr', signal)
      : null;
  const id = member?.id ?? server?.id ?? null;
  return {
    id: id === null ? null : toJsonServerId(id),
    server: status?.server ?? null,
    isMember: observation.members === null ? null : member !== null,
    votes: member?.votes ?? null,
    role: status?.role ?? null,
    state: status?.role === 'standalone' ? 'synced' : (member?.state ?? server?.state ?? 'unknown'),
    memberState,
    zxid: status?.zxid ?? null,
    epoch: status?.epoch ?? null,
    lag: status?.lag ?? null,
    uptimeMs: parseReportNumber(parseMntr(mntr ?? '').get('uptime')),
    version: status?.version ?? null,
    connections: status?.connections ?? null,
    outstanding: status?.outstanding ?? null,
    verdict: decideStopVerdict(observation, id ?? -1n).verdict,
    error: status?.failure?.message ?? null,
  };
}

function formatRow(row: Awaited<ReturnType<typeof createRow>>): string[] {
  // The stop checks also know whether a serving member is synced.
  const state = ['up', 'unknown'].includes(row.memberState) ? row.state : MEMBER_STATE_LABELS[row.memberState];
  return [
    row.id,
    row.server,
    row.role,
    row.isMember === false && row.id !== null ? 'not a member' : state,
    row.zxid === null ? null : formatHexId(row.zxid),
    row.epoch,
    row.lag,
    row.uptimeMs === null ? '' : formatTimeSpan(row.uptimeMs),
    row.version,
    row.connections,
    row.outstanding,
    VERDICT_CELLS[row.verdict],
  ].map((cell) => toSingleLine(String(cell ?? '-')));
}

/** Explains a verdict other than "yes" if all voters are synced, because the table then shows no cause. */
export function explainRefusal(observation: EnsembleObservation): string[] {
  const voters = observation.members?.filter(({ votes }) => votes) ?? [];
  if (voters.some(({ state }) => state !== 'synced')) return [];
  const result = voters.map(({ id }) => decideStopVerdict(observation, id)).find(({ verdict }) => verdict !== 'safe');
  return result ? [`Stop checks for server ${result.serverId}: ${describeFailedChecks(result.checks).text}.`] : [];
}

/** Says where each member without a server was looked for, because it may be down and not just unlisted. */
export function explainMissingMembers({ members, attempts }: EnsembleObservation): string[] {
  return (members ?? []).flatMap(({ id, server }) => {
    const attempt = server === null ? attempts?.get(id) : undefined;
    if (attempt?.failure == null) return [];
    const reason = attempt.failure.message.replace(`${attempt.server}: `, '');
    const doubt = isListeningButFaulty(deriveMemberState(attempt))
      ? 'That server cannot confirm its myid'
      : 'It may be down, or have another client address';
    return `Member ${id} was not found at ${attempt.server} (${reason}). ${doubt}.`;
  });
}

function summarize(observation: EnsembleObservation): string {
  const { members } = observation;
  if (members === null) return `Note: ${describeFailedChecks(decideStopVerdict(observation, -1n).checks).text}.`;
  const voters = members.filter(({ votes }) => votes);
  const synced = voters.filter(({ state }) => state === 'synced');
  const quorum = members.some(({ group }) => group !== null)
    ? 'The quorum depends on groups and weights.'
    : `The quorum is ${Math.floor(voters.length / 2) + 1}.`;
  const unknown = voters.filter(({ state }) => state === 'unknown');
  if (unknown.length > 0 && observation.leaders.length === 0)
    return `It is unknown which voters are synced, because ${checkMessages.leaderNotFound().text}. ${quorum}`;
  const hint = unknown.some(({ server }) => server === null) ? ' List all servers in the connection string.' : '';
  const rest = unknown.length === 0 ? '' : `, and the state of ${unknown.length} is unknown`;
  return `${synced.length} of ${voters.length} voters are synced${rest}. ${quorum}${hint}`;
}
