/**
 * The script steps that inject and repair faults in processes and network links, and that change the ensemble's
 * membership.
 */

import { labErrors } from '../../core/messages.ts';
import type { LabScriptStep } from '../../core/script/grammar.ts';
import { NO_LINK_FAULT } from '../link-faults.ts';
import type { LinkFault } from '../lab-ports.ts';
import { createLabStepError, type LabSession } from '../lab-session.ts';
import { getLabActor, isServerId, type LabStepHandler, type LabStepContext } from './step-context.ts';

type ProcessVerb = 'kill' | 'stop' | 'start' | 'restart' | 'pause' | 'resume';
export const MAX_LAB_MEMBERS = 9;

async function resolveEndpoints(
  references: readonly string[],
  { labSession: lab, signal }: LabStepContext,
  except: readonly string[] = [],
): Promise<string[]> {
  const endpoints: string[] = [];
  for (const who of references)
    endpoints.push(
      lab.actors.has(who) ? who : String((await lab.resolveServer(who, signal, [...except, ...endpoints])).id),
    );
  return endpoints;
}

/**
 * Describes the servers, clients or programs that a script step acts on, such as "server 2 and client A". Returns
 * undefined if the script names all of them by server id, because no explanation is needed then.
 *
 * @param ends Either one list of targets, or two lists for the two ends of a network link.
 */
function describeTargets(
  lab: LabSession,
  { who, others }: LabScriptStep,
  ...ends: (readonly string[])[]
): string | undefined {
  if ([...who, ...others].every(isServerId)) return undefined;
  const describeEndpoint = (endpoint: string): string =>
    `${isServerId(endpoint) ? 'server' : getLabActor(lab, endpoint).client === undefined ? 'program' : 'client'} ${endpoint}`;
  return ends
    .filter(({ length }) => length > 0)
    .map((endpoints) => endpoints.map(describeEndpoint).join(', '))
    .join(' and ');
}

/**
 * Records an event for the action that is about to run. It also starts a new section in the output of every client and
 * program, which separates the output before the action from the output after it.
 */
function recordAction(
  lab: LabSession,
  { name }: LabScriptStep,
  verb: string,
  endpoints: readonly string[],
  amount?: number,
): void {
  const server = Number(endpoints[0]) || 0;
  if (name !== '' && server > 0) lab.names.set(name, server);
  for (const { transcript } of lab.actors.values()) transcript.startSection();
  lab.observer.recordEvent(
    { kind: 'action', verb, parties: endpoints, ...(amount === undefined ? {} : { amount }) },
    server,
  );
}

/**
 * Throws if a step such as `kill` or `pause` cannot be applied to its target. Call this before recording the step,
 * because the timeline shows every recorded action as if it had happened.
 */
function checkProcessStep(lab: LabSession, endpoint: string, verb: ProcessVerb): void {
  const actor = lab.actors.get(endpoint);
  const state = lab.observer.servers.find(({ id }) => String(id) === endpoint)?.state ?? 'running';
  if (verb === 'start' || verb === 'restart') {
    if (actor === undefined) return;
    throw createLabStepError(
      labErrors.cannotRestart({ name: endpoint, verb: actor.client === undefined ? 'spawn' : 'client' }),
    );
  }
  if (state !== 'running' && state !== 'paused' && state !== 'starting')
    throw createLabStepError(labErrors.notRunning({ id: endpoint }));
  if (verb === 'kill' || verb === 'stop') return;
  if (actor?.client !== undefined) throw createLabStepError(labErrors.cannotPauseClient({ name: endpoint }));
  if (!lab.deps.machine.canPause) throw createLabStepError(labErrors.cannotPauseOnWindows({ name: endpoint }));
  if (verb === 'pause' && state === 'starting') throw createLabStepError(labErrors.stillStarting({ id: endpoint }));
}

async function signalActor(
  name: string,
  verb: ProcessVerb,
  { labSession: lab, signal }: LabStepContext,
): Promise<void> {
  const { client, program } = getLabActor(lab, name);
  if (verb === 'start' || verb === 'restart') return;
  if (client === undefined) {
    program?.signal(verb);
    if (verb === 'kill' || verb === 'stop')
      await lab.waitUntil(
        () => program?.exit !== null,
        () => labErrors.stillRunning({ name }),
        signal,
      );
  } else if (verb === 'kill') client.session.abandon();
  else await lab.closeSession(client.session);
}

const createLinkFaultStep =
  (toFault: (step: LabScriptStep) => Partial<LinkFault>): LabStepHandler =>
  async (step, context) => {
    const { labSession: lab } = context;
    const sources = await resolveEndpoints(step.who, context);
    const named = await resolveEndpoints(step.others, context, sources);
    const rest = lab.observer.servers.map(({ id }) => String(id)).filter((id) => !sources.includes(id));
    const targets = named.length > 0 ? named : rest;

    if (targets.length === 0 || targets.some((each) => sources.includes(each)))
      throw createLabStepError(labErrors.sameEndpoints());
    if ([...sources, ...targets].every((each) => lab.actors.has(each)))
      throw createLabStepError(labErrors.linkBetweenClients());

    const fault = toFault(step);
    const endpoints = step.form === 'partition' ? [sources.join(', '), targets.join(', ')] : [...sources, ...named];
    recordAction(lab, step, step.form, endpoints, fault.delayMs ?? fault.lossPercent);
    if (step.form === 'heal' && named.length === 0) lab.links.heal(sources[0]);
    else lab.links.applyFault(sources, targets, fault);

    const note = describeTargets(lab, step, sources, named);
    return named.length === 0 && sources.length === 1 && lab.actors.has(sources[0] ?? '')
      ? `the links between ${note} and all servers`
      : note;
  };

/**
 * Throws if a server other than `except` is not running, or if a network link is cut. Then waits until the ensemble is
 * stable. Changing the membership is safe only after every voter has caught up with the current quorum.
 */
async function requireHealthyEnsemble({ labSession: lab, signal }: LabStepContext, except = 0): Promise<void> {
  const down = lab.observer.servers.some(({ id, state }) => id !== except && state !== 'running');
  if (down || lab.links.faulty.some(({ cut }) => cut)) throw createLabStepError(labErrors.unhealthy());
  await lab.waitUntilStable(signal);
}

/**
 * Adds or removes an ensemble member. Voters read the member list from zoo.cfg only at startup, so adding or removing a
 * voter restarts all servers. Adding or removing an observer needs no such restart.
 */
async function changeMembers(
  { labSession: lab, signal }: LabStepContext,
  observer: boolean,
  change: () => Promise<void>,
): Promise<void> {
  const { run } = lab.deps;
  if (!observer) await run.stop();
  try {
    await change();
  } finally {
    await run.reload();
    await Promise.all(lab.observer.servers.map(({ id }) => run.startServer(id)));
  }
  await lab.waitUntilStable(signal);
}

const countServers = (lab: LabSession, observers: boolean): number =>
  lab.observer.servers.filter(({ observer }) => observer === observers).length;

export const LAB_FAULT_STEPS = {
  async process(step, context) {
    const { labSession: lab } = context;
    const verb = step.choice as ProcessVerb;
    const [endpoint = ''] = await resolveEndpoints(step.who, context);
    checkProcessStep(lab, endpoint, verb);
    const note = describeTargets(lab, step, [endpoint]);
    recordAction(lab, step, verb, [endpoint]);
    await (lab.actors.has(endpoint)
      ? signalActor(endpoint, verb, context)
      : lab.deps.run[`${verb}Server`](Number(endpoint)));
    return note;
  },
  async name({ who: [who = ''], name }, { labSession: lab, signal }) {
    const { id } = await lab.resolveServer(who, signal);
    lab.names.set(name, id);
    return `server ${id}`;
  },
  cut: createLinkFaultStep(() => ({ cut: true })),
  partition: createLinkFaultStep(() => ({ cut: true })),
  slow: createLinkFaultStep(({ ms }) => ({ delayMs: ms ?? 0 })),
  lose: createLinkFaultStep(({ amount }) => ({ lossPercent: amount })),
  heal: createLinkFaultStep(() => NO_LINK_FAULT),
  async add(step, context) {
    const {
      labSession: lab,
      labSession: {
        deps: { machine, dir },
      },
    } = context;
    const observer = step.choice === 'observer';
    if (countServers(lab, observer) >= MAX_LAB_MEMBERS)
      throw createLabStepError(labErrors[observer ? 'tooManyObservers' : 'tooManyVoters']({ n: MAX_LAB_MEMBERS }));
    await requireHealthyEnsemble(context);
    let note: string | undefined;
    await changeMembers(context, observer, async () => {
      const id = await machine.addServer(dir, observer);
      recordAction(lab, step, 'add', [String(id)]);
      note = `server ${id}`;
    });
    return note;
  },
  async remove(step, context) {
    const { labSession: lab, signal } = context;
    const { id, observer } = await lab.resolveServer(step.who[0] ?? '', signal);
    if (!observer && countServers(lab, false) <= 2) throw createLabStepError(labErrors.tooFewVoters());
    await requireHealthyEnsemble(context, id);
    recordAction(lab, step, 'remove', [String(id)]);
    await changeMembers(context, observer, () => lab.removeServer(id));
    return describeTargets(lab, step, [String(id)]);
  },
} satisfies Record<string, LabStepHandler>;
