/** The `expect` steps of lab scripts. Each waits for its condition, and on failure describes the actual state. */

import type { ZooKeeper } from '../../../../core/client/api.ts';
import type { LabScriptStep } from '../../core/script/grammar.ts';
import { canReachQuorum } from '../../core/cluster-state.ts';
import { ConnectionLostError } from '../../../../core/model/errors.ts';
import { cancellableSleep, withTimeout } from '../../../../core/tasks/cancel.ts';
import { ignoreNoNodeError, decodeZnodeDataForScript } from '../lab-client.ts';
import { createLabStepError, DEFAULT_STEP_TIMEOUT_MS, type LabClientOrProgram } from '../lab-session.ts';
import type { LabOutputLine } from '../transcript.ts';
import { getLabActor, isServerId, type LabStepHandler, type LabStepContext } from './step-context.ts';

const REREAD_INTERVAL_MS = 250;

const truncate = (text: string): string => text.slice(0, 200);
const quote = (text: string): string => `“${truncate(text)}”`;
const describeLastLine = ({ transcript: { last } }: LabClientOrProgram): string =>
  last === undefined ? 'it has said nothing' : `its last line is ${quote(last)}`;

/**
 * Repeatedly syncs and reads the tree until the expectation is met.
 *
 * @param findMismatch Describes the actual state, or returns null if it is as expected.
 */
async function expectInTree(
  { path, ms }: LabScriptStep,
  { labSession: lab, signal }: LabStepContext,
  findMismatch: (session: ZooKeeper) => Promise<string | null>,
): Promise<undefined> {
  const { clock } = lab.deps.ports;
  let found: string | null = 'no server answers';
  const met = await lab.withDirectSession((session) =>
    withTimeout(
      clock,
      ms ?? DEFAULT_STEP_TIMEOUT_MS,
      signal,
      async (timeoutSignal) => {
        for (; ; await cancellableSleep(clock, REREAD_INTERVAL_MS, timeoutSignal)) {
          try {
            await session.sync(path, { signal: timeoutSignal });
            found = await findMismatch(session);
            if (found === null) return true;
          } catch (error) {
            if (!(error instanceof ConnectionLostError)) throw error;
          }
        }
      },
      false,
    ),
  );
  if (!met) throw createLabStepError(`after ${(ms ?? DEFAULT_STEP_TIMEOUT_MS) / 1_000} s, ${found}`);
  return undefined;
}

/** Waits for a client or program to print a line. Fails immediately if the program has already exited. */
function waitForLine<T>(
  name: string,
  text: string,
  { labSession: lab, signal }: LabStepContext,
  ms: number | null,
  check: (actor: LabClientOrProgram) => T | undefined | false,
): Promise<T> {
  const actor = getLabActor(lab, name);
  const checkOutput = (): T | false => {
    const found = check(actor) ?? false;
    const exit = actor.program?.exit ?? null;
    if (found === false && exit !== null)
      throw createLabStepError(`${name} has ended with ${exit}; ${describeLastLine(actor)}`);
    return found;
  };
  const describeSilence = (): string =>
    actor.transcript.count(text) > 0
      ? 'has not said it since the last fault or match, only before;'
      : 'has not said it;';
  return lab.waitUntil<T>(checkOutput, () => `${name} ${describeSilence()} ${describeLastLine(actor)}`, signal, ms);
}

const expectSilence: LabStepHandler = async ({ client, others: [successor], value, ms }, context) => {
  const {
    labSession: lab,
    signal,
    labSession: {
      deps: {
        ports: { clock },
      },
    },
  } = context;
  const text = value ?? '';
  const { transcript } = getLabActor(lab, client);
  const successorLine =
    successor === undefined
      ? undefined
      : await waitForLine<LabOutputLine>(successor, text, context, null, (actor) => actor.transcript.find(text));
  const endMs = clock.monotonicMs() + (ms ?? 0);
  const wasSilent = (): boolean => {
    const printed = transcript.find(text, successorLine?.atMs);
    if (printed === undefined) return clock.monotonicMs() >= endMs;
    const description = `${client} said “${truncate(printed.text)}” ${((printed.atMs - (successorLine ?? transcript.since).atMs) / 1_000).toFixed(2)}`;
    if (successorLine !== undefined)
      throw createLabStepError(`${description} s after ${successor} said “${truncate(successorLine.text)}”`);
    throw createLabStepError(
      transcript.since.isSwitch ? `${description} s after the last switch` : `${description} s after its start`,
    );
  };
  await lab.waitUntil(wasSilent, () => '', signal, Infinity);
  return undefined;
};

export const LAB_EXPECT_STEPS = {
  async expectLeader({ flags, name, ms }, { labSession: lab, signal }) {
    if (flags.includes('no'))
      return lab
        .waitUntil(
          () => lab.leader === undefined,
          () => `it is not so: ${lab.statusText}`,
          signal,
          ms,
        )
        .then(() => undefined);
    const withQuorum = () => lab.leader !== undefined && canReachQuorum(lab.state, lab.leader.id) && lab.leader;
    const { id, epoch } = await lab.waitUntil(withQuorum, () => `nobody leads a quorum: ${lab.statusText}`, signal, ms);
    if (name !== '') lab.names.set(name, id);
    return `server ${id}, epoch ${String(epoch)}`;
  },
  async expectRole({ who: [who = ''], choice, ms }, { labSession: lab, signal }) {
    const server = await lab.resolveServer(who, signal);
    await lab.waitUntil(
      () =>
        lab.observer.servers.some(({ id, state, role }) => id === server.id && state === 'running' && role === choice),
      () => `it is not so: ${lab.statusText}`,
      signal,
      ms,
    );
    return isServerId(who) ? undefined : `server ${server.id}`;
  },
  expectNode: (step, context) =>
    expectInTree(step, context, async (session) => {
      const node = await session.getData(step.path).catch(ignoreNoNodeError);
      const isThere = node !== null && (step.value === null || step.value === decodeZnodeDataForScript(node.data));
      if (isThere !== step.flags.includes('no')) return null;
      return node === null
        ? 'there is no such node'
        : `it is there, with the value ${quote(decodeZnodeDataForScript(node.data))}`;
    }),
  expectChildren: (step, context) =>
    expectInTree(step, context, async (session) => {
      const { stat } = await session.exists(step.path);
      if ((stat?.numChildren ?? 0) === step.amount) return null;
      return stat === null ? 'there is no such node' : `the number of its children is ${stat.numChildren}`;
    }),
  async expectSays({ client, value, ms }, context) {
    await waitForLine(client, value ?? '', context, ms, ({ transcript }) => transcript.matchNext(value ?? ''));
    return undefined;
  },
  expectSilence,
  expectSaid({ client, value, choice }, { labSession: lab }) {
    const count = getLabActor(lab, client).transcript.count(value ?? '');
    if (count !== (choice === 'once' ? 1 : 0))
      throw createLabStepError(count === 1 ? `${client} said it once` : `${client} said it ${count} times`);
    return undefined;
  },
  expectRuns({ client }, { labSession: lab }) {
    const actor = getLabActor(lab, client);
    const runs = actor.client?.session.state.startsWith('connect') ?? actor.program?.exit === null;
    if (!runs) throw createLabStepError(`${client} has ended; ${describeLastLine(actor)}`);
    return undefined;
  },
  async expectExit({ client, amount, ms }, { labSession: lab, signal }) {
    const actor = getLabActor(lab, client);
    const { program } = actor;
    if (program === undefined) throw createLabStepError(`${client} is no program`);
    await lab.waitUntil(
      () => program.exit !== null,
      () => `${client} still runs; ${describeLastLine(actor)}`,
      signal,
      ms,
    );
    if (program.exit !== amount)
      throw createLabStepError(`${client} has ended with ${String(program.exit)}; ${describeLastLine(actor)}`);
    return undefined;
  },
} satisfies Record<string, LabStepHandler>;
