/**
 * The script steps that inject and repair faults in processes and network links, and that change the ensemble's
 * membership.
 */

import type { Step } from '../../core/script/forms.ts';
import { WHOLE } from '../lines.ts';
import type { LineFault } from '../stage-ports.ts';
import { stepFailed, type Stage } from '../stage.ts';
import { actorOf, isNumber, type RunStep, type StepContext } from './step-context.ts';

type ProcessVerb = 'kill' | 'stop' | 'start' | 'restart' | 'pause' | 'resume';
export const MEMBERS_MAX = 9;

async function partiesOf(
  words: readonly string[],
  { stage, signal }: StepContext,
  except: readonly string[] = [],
): Promise<string[]> {
  const parties: string[] = [];
  for (const who of words)
    parties.push(stage.actors.has(who) ? who : String((await stage.server(who, signal, [...except, ...parties])).id));
  return parties;
}

/**
 * Names the targets of a step for the report. Returns undefined if the script already gave them as server ids.
 *
 * @param ends The two ends of a link, or a single target.
 */
function whom(stage: Stage, { who, others }: Step, ...ends: (readonly string[])[]): string | undefined {
  if ([...who, ...others].every(isNumber)) return undefined;
  const called = (party: string): string =>
    `${isNumber(party) ? 'server' : actorOf(stage, party).client === undefined ? 'program' : 'client'} ${party}`;
  return ends
    .filter(({ length }) => length > 0)
    .map((parties) => parties.map(called).join(', '))
    .join(' and ');
}

/** Records the action that is about to run, and starts a new section in every transcript. */
function announce(stage: Stage, { name }: Step, verb: string, parties: readonly string[], amount?: number): void {
  const server = Number(parties[0]) || 0;
  if (name !== '' && server > 0) stage.names.set(name, server);
  for (const { transcript } of stage.actors.values()) transcript.skip();
  stage.seen.note({ kind: 'action', verb, parties, ...(amount === undefined ? {} : { amount }) }, server);
}

/**
 * Rejects an impossible step before it is recorded, because the timeline shows every recorded action as having
 * happened.
 */
function checkProcessStep(stage: Stage, party: string, verb: ProcessVerb): void {
  const actor = stage.actors.get(party);
  const state = stage.seen.servers.find(({ id }) => String(id) === party)?.state ?? 'running';
  if (verb === 'start' || verb === 'restart') {
    if (actor === undefined) return;
    throw stepFailed(`${party} is no server: begin it anew with ${actor.client === undefined ? 'spawn' : 'client'}`);
  }
  if (state !== 'running' && state !== 'paused' && state !== 'starting')
    throw stepFailed(`server ${party} does not run`);
  if (verb === 'kill' || verb === 'stop') return;
  if (actor?.client !== undefined)
    throw stepFailed(`a client of the lab has no process of its own: use cut ${party} and heal ${party}`);
  if (!stage.parts.machine.canPause)
    throw stepFailed(`Windows cannot pause a process: use cut ${party} and heal ${party}`);
  if (verb === 'pause' && state === 'starting') throw stepFailed(`server ${party} is still starting: pause it later`);
}

async function signalActor(name: string, verb: ProcessVerb, { stage, signal }: StepContext): Promise<void> {
  const { client, program } = actorOf(stage, name);
  if (verb === 'start' || verb === 'restart') return;
  if (client === undefined) {
    program?.signal(verb);
    if (verb === 'kill' || verb === 'stop')
      await stage.until(
        () => program?.exit !== null,
        () => `${name} still runs`,
        signal,
      );
  } else if (verb === 'kill') client.session.abandon();
  else await stage.goodbye(client.session);
}

const changeLines =
  (faultOf: (step: Step) => Partial<LineFault>): RunStep =>
  async (step, context) => {
    const { stage } = context;
    const these = await partiesOf(step.who, context);
    const named = await partiesOf(step.others, context, these);
    const rest = stage.seen.servers.map(({ id }) => String(id)).filter((id) => !these.includes(id));
    const those = named.length > 0 ? named : rest;
    if (those.length === 0 || those.some((each) => these.includes(each)))
      throw stepFailed('a line has two different ends');
    if ([...these, ...those].every((each) => stage.actors.has(each)))
      throw stepFailed('there is no line between two clients');
    const fault = faultOf(step);
    const parties = step.form === 'partition' ? [these.join(', '), those.join(', ')] : [...these, ...named];
    announce(stage, step, step.form, parties, fault.delayMs ?? fault.lossPercent);
    if (step.form === 'heal' && named.length === 0) stage.lines.heal(these[0]);
    else stage.lines.change(these, those, fault);
    const note = whom(stage, step, these, named);
    return named.length === 0 && these.length === 1 && stage.actors.has(these[0] ?? '')
      ? `the lines of ${note} to all servers`
      : note;
  };

/**
 * Requires a healthy ensemble. Changing the quorum is safe only when every voter has caught up with the current one.
 */
async function requireWhole({ stage, signal }: StepContext, except = 0): Promise<void> {
  const down = stage.seen.servers.some(({ id, state }) => id !== except && state !== 'running');
  if (down || stage.lines.faulty.some(({ cut }) => cut))
    throw stepFailed('the members can change only while the others run and no line is cut: start them and heal first');
  await stage.settled(signal);
}

/**
 * Applies a membership change. Voters read the member list from zoo.cfg only at startup, so they are restarted unless
 * the change concerns an observer.
 */
async function changeMembers(
  { stage, signal }: StepContext,
  observer: boolean,
  change: () => Promise<void>,
): Promise<void> {
  const { run } = stage.parts;
  if (!observer) await run.stop();
  try {
    await change();
  } finally {
    await run.reload();
    await Promise.all(stage.seen.servers.map(({ id }) => run.startServer(id)));
  }
  await stage.settled(signal);
}

const countOf = (stage: Stage, observers: boolean): number =>
  stage.seen.servers.filter(({ observer }) => observer === observers).length;

export const FAULT_STEPS = {
  async process(step, context) {
    const { stage } = context;
    const verb = step.choice as ProcessVerb;
    const [party = ''] = await partiesOf(step.who, context);
    checkProcessStep(stage, party, verb);
    const note = whom(stage, step, [party]);
    announce(stage, step, verb, [party]);
    await (stage.actors.has(party)
      ? signalActor(party, verb, context)
      : stage.parts.run[`${verb}Server`](Number(party)));
    return note;
  },
  async name({ who: [who = ''], name }, { stage, signal }) {
    const { id } = await stage.server(who, signal);
    stage.names.set(name, id);
    return `server ${id}`;
  },
  cut: changeLines(() => ({ cut: true })),
  partition: changeLines(() => ({ cut: true })),
  slow: changeLines(({ ms }) => ({ delayMs: ms ?? 0 })),
  lose: changeLines(({ amount }) => ({ lossPercent: amount })),
  heal: changeLines(() => WHOLE),
  async add(step, context) {
    const {
      stage,
      stage: {
        parts: { machine, dir },
      },
    } = context;
    const observer = step.choice === 'observer';
    if (countOf(stage, observer) >= MEMBERS_MAX)
      throw stepFailed(`a local ensemble has ${MEMBERS_MAX} ${step.choice}s at most`);
    await requireWhole(context);
    let note: string | undefined;
    await changeMembers(context, observer, async () => {
      const id = await machine.addServer(dir, observer);
      announce(stage, step, 'add', [String(id)]);
      note = `server ${id}`;
    });
    return note;
  },
  async remove(step, context) {
    const { stage, signal } = context;
    const { id, observer } = await stage.server(step.who[0] ?? '', signal);
    if (!observer && countOf(stage, false) <= 2) throw stepFailed('two servers that vote have to stay');
    await requireWhole(context, id);
    announce(stage, step, 'remove', [String(id)]);
    await changeMembers(context, observer, () => stage.takeAway(id));
    return whom(stage, step, [String(id)]);
  },
} satisfies Record<string, RunStep>;
