/** The script steps that start clients and programs, and that send client requests. */

import type { StageServer } from '../../contract.ts';
import { ZooError } from '../../../../core/model/errors.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { withTimeout } from '../../../../core/tasks/cancel.ts';
import { localConnectString } from '../../../local-ensemble/service/first-write.ts';
import { StageClient } from '../stage-client.ts';
import { stepFailed, WITHIN_MS, type Actor, type Stage } from '../stage.ts';
import { Transcript } from '../transcript.ts';
import { actorOf, isNumber, type RunStep, type StepContext } from './step-context.ts';

export const ACTORS_MAX = 32;
const SAID_CHARS_SHOWN = 500;
const EXEC_WITHIN_MS = 600_000;

/** Adds a client or program, replacing any existing one with the same name. */
async function enter(name: string, servers: readonly StageServer[], { stage, steps }: StepContext) {
  await stage.dismiss([name]);
  if (stage.actors.size >= ACTORS_MAX)
    throw stepFailed(`there are ${ACTORS_MAX} clients and programs already: use a name again`);
  const ports = new Map(
    await Promise.all(servers.map(async (server) => [server.id, await stage.lineTo(name, server)] as const)),
  );
  const asked = steps
    .filter(({ form }) => form === 'expectSaid' || form === 'expectSilence')
    .map(({ value }) => value ?? '');
  const transcript = new Transcript(asked, () => stage.parts.ports.clock.monotonicMs());
  const actor: Actor = { transcript, ports };
  stage.actors.set(name, actor);
  const say = (text: string): void => {
    transcript.add(text);
    stage.seen.note({ kind: 'said', client: name, text: text.slice(0, SAID_CHARS_SHOWN) });
  };
  return { actor, say, connectString: localConnectString([...ports.values()].map(({ port }) => port)) };
}

/** Returns the servers for a connect string. For `on WHO`, the note tells the report which server that resolved to. */
async function serversFor(
  who: string | undefined,
  { stage, signal }: StepContext,
): Promise<{ readonly servers: readonly StageServer[]; readonly note?: string }> {
  if (who === undefined) return { servers: stage.seen.servers };
  const server = await stage.server(who, signal);
  return { servers: [server], ...(isNumber(who) ? {} : { note: `on server ${server.id}` }) };
}

async function spawn(
  name: string,
  command: readonly string[],
  servers: readonly StageServer[],
  context: StepContext,
): Promise<Actor> {
  const { startProgram } = context.stage.parts;
  const { actor, say, connectString } = await enter(name, servers, context);
  if (startProgram !== undefined) actor.program = await startProgram(command, connectString, say);
  return actor;
}

function clientOf(stage: Stage, name: string): StageClient {
  const { client } = actorOf(stage, name);
  if (client === undefined) throw stepFailed(`${name} is a program, and makes its own requests`);
  return client;
}

const request: RunStep = async (step, { stage, signal }) => {
  const client = clientOf(stage, step.client);
  if (step.flags.includes('&')) {
    void client.request(step).catch((error: unknown) => {
      if (!(error instanceof ZooError)) throw error;
    });
    return undefined;
  }
  const answer = await withTimeout(
    stage.parts.ports.clock,
    WITHIN_MS,
    signal,
    (within) => client.request(step, within),
    null,
  );
  if (answer === null) throw stepFailed(`no answer within ${WITHIN_MS / 1_000} s: ${stage.standing}`);
  return answer.slice(0, SAID_CHARS_SHOWN);
};

export const ACTOR_STEPS = {
  async client({ name, who: [who], ms, flags }, context) {
    const {
      stage,
      signal,
      stage: {
        parts: {
          openClient,
          ports: { transport, clock, random },
        },
      },
    } = context;
    const { servers, note } = await serversFor(who, context);
    const { actor, say, connectString } = await enter(name, servers, context);
    const session = openClient({
      connectString,
      transport,
      clock,
      random,
      // The requests that identify the server's product would appear in the timeline, which should show only what the
      // script does.
      knownServer: stage.parts.engine() === 'embedded' ? { product: 'zookeeper', version: '3.9' } : undefined,
      ...(ms === null ? {} : { sessionTimeoutMs: ms }),
    });
    actor.client = new StageClient(session, random, say);
    session.stateChanges.on(
      ({ state }) => state === 'connected' && stage.sessions.set(formatId(session.sessionId), name),
    );
    if (flags.includes('&')) return note;
    await stage.until(
      () => session.state === 'connected',
      () => `no server gives it a session: ${stage.standing}`,
      signal,
    );
    return `session timeout ${session.sessionTimeoutMs} ms${note === undefined ? '' : `, ${note}`}`;
  },
  async spawn({ name, who: [who], command }, context) {
    const { servers, note } = await serversFor(who, context);
    await spawn(name, command, servers, context);
    return note;
  },
  async exec({ command }, context) {
    const { program } = await spawn('exec', command, context.stage.seen.servers, context);
    await context.stage.until(
      () => program?.exit !== null,
      () => 'it still runs',
      context.signal,
      EXEC_WITHIN_MS,
    );
    if (program?.exit !== 0) throw stepFailed(`it ended with ${String(program?.exit)}`);
    return undefined;
  },
  create: request,
  set: request,
  read: request,
  onPath: request,
  async close({ client }, { stage }) {
    await stage.goodbye(clientOf(stage, client).session);
    stage.lines.heal(client);
    return undefined;
  },
} satisfies Record<string, RunStep>;
