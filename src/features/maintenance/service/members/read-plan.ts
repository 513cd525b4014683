/** Observes an ensemble, and derives the next step and the preview of a membership change. It changes nothing. */

import { parseSrvr } from '#app/ensemble/service/parse-srvr.ts';
import { queryFourLetterCommand } from '#app/ensemble/service/queries/server-queries.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { listClientConnections } from '#features/sessions/service/list-connections.ts';
import type { MemberChange, MemberChangePlan, RemainingClients } from '../../contract/members.ts';
import { getLeaverId, parseJoiner, validateMemberChange } from '../../core/members/change.ts';
import { memberMessages } from '../../core/members/messages.ts';
import {
  describeNoChange,
  planFromObservation,
  type MemberChangeRequest,
  type PlannedStep,
} from '../../core/members/plan.ts';
import { previewMemberChange } from '../../core/members/preview.ts';
import { refusedStep } from '../../core/members/state.ts';
import { toQueryDeps, type EnsembleProbe } from '../ensemble-probe.ts';
import { observeEnsemble } from '../observe-ensemble.ts';

const MAX_LISTED_CLIENTS = 1_000;

export async function readNextStep(
  probe: EnsembleProbe,
  request: MemberChangeRequest,
  signal: CancelSignal,
): Promise<PlannedStep> {
  const joiner = getJoinerAddress(probe, request.change);
  const servers = [...probe.servers, ...(joiner === undefined ? [] : [joiner])];
  return planFromObservation(await observeEnsemble({ ...probe, servers, joiner }, signal), request, joiner);
}

const getJoinerAddress = ({ usesTls }: EnsembleProbe, change: MemberChange): ServerAddress | undefined =>
  parseJoiner(change)?.clientAddresses.at(usesTls ? -1 : 0);

export async function readMemberChangePlan(
  probe: EnsembleProbe,
  request: MemberChangeRequest,
  signal: CancelSignal,
): Promise<MemberChangePlan> {
  const problem = validateMemberChange(request.change);
  if (problem !== null) return { next: refusedStep(problem), preview: null, clients: null };
  const step = await readNextStep(probe, request, signal);
  const plan = await describePlan(probe, request.change, step, signal);
  return step.next.kind === 'done' ? { ...plan, noChange: describeNoChange(request.change, step) } : plan;
}

/** Adds the preview and the clients of the leaving server to a planned step. */
export async function describePlan(
  probe: EnsembleProbe,
  change: MemberChange,
  { next, progress, observed }: PlannedStep,
  signal: CancelSignal,
): Promise<MemberChangePlan> {
  if (progress === null) return { next, preview: null, clients: null };
  const leader = observed.get(progress.state.leaderId)?.address;
  const needsConf = progress.method === 'restarts' && leader !== undefined;
  const preview = previewMemberChange(progress, {
    releases: new Map([...observed].map(([id, { status }]) => [id, status.version ?? ''])),
    isConfEnabled: needsConf && (await queryFourLetterCommand(toQueryDeps(probe), leader, 'conf', signal)) !== null,
    joinerPort: getJoinerAddress(probe, change)?.port,
  });
  const leaverId = getLeaverId(change);
  // A server that is neither a member nor at a known address may never have existed.
  if (leaverId === null || (next.kind === 'done' && !observed.has(leaverId))) return { next, preview, clients: null };
  return { next, preview, clients: await listClients(probe, leaverId, observed.get(leaverId)?.address, signal) };
}

async function listClients(
  probe: EnsembleProbe,
  serverId: bigint,
  address: ServerAddress | undefined,
  signal: CancelSignal,
): Promise<RemainingClients> {
  const id = String(serverId);
  // An AdminServer is not verified here, and could be that of another server on the same host.
  const deps = { ...toQueryDeps(probe), adminPorts: [] };
  const report = address && parseSrvr((await queryFourLetterCommand(deps, address, 'srvr', signal)) ?? '');
  if (address === undefined || report?.connections == null)
    return { message: memberMessages.clientsUnknown({ id }), count: null, clients: null };
  const list = await listClientConnections(deps, address, report, signal);
  const clients = list.clients.flatMap(({ address, session }) => (session === null ? [] : [{ address, session }]));
  // `srvr` counts the connection that sent it. `cons` omits the clients on the server's other port.
  const count = list.gap === null ? clients.length : Math.max(clients.length, report.connections - 1);
  if (list.listSource === null) return { message: memberMessages.clientsCounted({ id, count }), count, clients: null };
  return { message: memberMessages.clientsListed({ id, count }), count, clients: clients.slice(0, MAX_LISTED_CLIENTS) };
}
