/** The `expect` steps of lab scripts. Each waits for its condition, and on failure describes the actual state. */

import type { ZooKeeper } from '../../../../core/client/api.ts';
import type { Step } from '../../core/script/forms.ts';
import { reachesQuorum } from '../../core/standing.ts';
import { ConnectionLostError } from '../../../../core/model/errors.ts';
import { pause, withTimeout } from '../../../../core/tasks/cancel.ts';
import { unlessMissing, valueText } from '../stage-client.ts';
import { stepFailed, WITHIN_MS, type Actor } from '../stage.ts';
import type { Said } from '../transcript.ts';
import { actorOf, isNumber, type RunStep, type StepContext } from './step-context.ts';

const READ_AGAIN_MS = 250;

const short = (text: string): string => text.slice(0, 200);
const quoted = (text: string): string => `“${short(text)}”`;
const lastWords = ({ transcript: { last } }: Actor): string =>
  last === undefined ? 'it has said nothing' : `its last line is ${quoted(last)}`;

/**
 * Repeatedly syncs and reads the tree until the expectation is met.
 *
 * @param findMismatch Describes the actual state, or returns null if it is as expected.
 */
async function expectInTree(
  { path, ms }: Step,
  { stage, signal }: StepContext,
  amiss: (session: ZooKeeper) => Promise<string | null>,
): Promise<undefined> {
  const { clock } = stage.parts.ports;
  let found: string | null = 'no server answers';
  const met = await stage.withSession((session) =>
    withTimeout(
      clock,
      ms ?? WITHIN_MS,
      signal,
      async (within) => {
        for (; ; await pause(clock, READ_AGAIN_MS, within)) {
          try {
            await session.sync(path, { signal: within });
            found = await amiss(session);
            if (found === null) return true;
          } catch (error) {
            if (!(error instanceof ConnectionLostError)) throw error;
          }
        }
      },
      false,
    ),
  );
  if (!met) throw stepFailed(`after ${(ms ?? WITHIN_MS) / 1_000} s, ${found}`);
  return undefined;
}

/** Waits for a client or program to print a line. Fails immediately if the program has already exited. */
function waitForLine<T>(
  name: string,
  text: string,
  { stage, signal }: StepContext,
  ms: number | null,
  look: (actor: Actor) => T | undefined | false,
): Promise<T> {
  const actor = actorOf(stage, name);
  const hasSaid = (): T | false => {
    const found = look(actor) ?? false;
    const exit = actor.program?.exit ?? null;
    if (found === false && exit !== null) throw stepFailed(`${name} has ended with ${exit}; ${lastWords(actor)}`);
    return found;
  };
  const silence = (): string =>
    actor.transcript.count(text) > 0
      ? 'has not said it since the last fault or match, only before;'
      : 'has not said it;';
  return stage.until<T>(hasSaid, () => `${name} ${silence()} ${lastWords(actor)}`, signal, ms);
}

const expectSilence: RunStep = async ({ client, others: [successor], value, ms }, context) => {
  const {
    stage,
    signal,
    stage: {
      parts: {
        ports: { clock },
      },
    },
  } = context;
  const text = value ?? '';
  const { transcript } = actorOf(stage, client);
  const begun =
    successor === undefined
      ? undefined
      : await waitForLine<Said>(successor, text, context, null, (actor) => actor.transcript.find(text));
  const endMs = clock.monotonicMs() + (ms ?? 0);
  const wasSilent = (): boolean => {
    const said = transcript.find(text, begun?.atMs);
    if (said === undefined) return clock.monotonicMs() >= endMs;
    const told = `${client} said “${short(said.text)}” ${((said.atMs - (begun ?? transcript.since).atMs) / 1_000).toFixed(2)}`;
    if (begun !== undefined) throw stepFailed(`${told} s after ${successor} said “${short(begun.text)}”`);
    throw stepFailed(transcript.since.isSwitch ? `${told} s after the last switch` : `${told} s after its start`);
  };
  await stage.until(wasSilent, () => '', signal, Infinity);
  return undefined;
};

export const EXPECT_STEPS = {
  async expectLeader({ flags, name, ms }, { stage, signal }) {
    if (flags.includes('no'))
      return stage
        .until(
          () => stage.leader === undefined,
          () => `it is not so: ${stage.standing}`,
          signal,
          ms,
        )
        .then(() => undefined);
    const withQuorum = () => stage.leader !== undefined && reachesQuorum(stage.state, stage.leader.id) && stage.leader;
    const { id, epoch } = await stage.until(withQuorum, () => `nobody leads a quorum: ${stage.standing}`, signal, ms);
    if (name !== '') stage.names.set(name, id);
    return `server ${id}, epoch ${String(epoch)}`;
  },
  async expectRole({ who: [who = ''], choice, ms }, { stage, signal }) {
    const meant = await stage.server(who, signal);
    await stage.until(
      () => stage.seen.servers.some(({ id, state, role }) => id === meant.id && state === 'running' && role === choice),
      () => `it is not so: ${stage.standing}`,
      signal,
      ms,
    );
    return isNumber(who) ? undefined : `server ${meant.id}`;
  },
  expectNode: (step, context) =>
    expectInTree(step, context, async (session) => {
      const node = await session.getData(step.path).catch(unlessMissing);
      const isThere = node !== null && (step.value === null || step.value === valueText(node.data));
      if (isThere !== step.flags.includes('no')) return null;
      return node === null ? 'there is no such node' : `it is there, with the value ${quoted(valueText(node.data))}`;
    }),
  expectChildren: (step, context) =>
    expectInTree(step, context, async (session) => {
      const { stat } = await session.exists(step.path);
      if ((stat?.numChildren ?? 0) === step.amount) return null;
      return stat === null ? 'there is no such node' : `the number of its children is ${stat.numChildren}`;
    }),
  async expectSays({ client, value, ms }, context) {
    await waitForLine(client, value ?? '', context, ms, ({ transcript }) => transcript.hear(value ?? ''));
    return undefined;
  },
  expectSilence,
  expectSaid({ client, value, choice }, { stage }) {
    const count = actorOf(stage, client).transcript.count(value ?? '');
    if (count !== (choice === 'once' ? 1 : 0))
      throw stepFailed(count === 1 ? `${client} said it once` : `${client} said it ${count} times`);
    return undefined;
  },
  expectRuns({ client }, { stage }) {
    const actor = actorOf(stage, client);
    const runs = actor.client?.session.state.startsWith('connect') ?? actor.program?.exit === null;
    if (!runs) throw stepFailed(`${client} has ended; ${lastWords(actor)}`);
    return undefined;
  },
  async expectExit({ client, amount, ms }, { stage, signal }) {
    const actor = actorOf(stage, client);
    const { program } = actor;
    if (program === undefined) throw stepFailed(`${client} is no program`);
    await stage.until(
      () => program.exit !== null,
      () => `${client} still runs; ${lastWords(actor)}`,
      signal,
      ms,
    );
    if (program.exit !== amount)
      throw stepFailed(`${client} has ended with ${String(program.exit)}; ${lastWords(actor)}`);
    return undefined;
  },
} satisfies Record<string, RunStep>;
