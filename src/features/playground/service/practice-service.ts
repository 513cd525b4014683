/**
 * The playground, in which the user tries out locks and other recipes with two clients. It works only on ensembles that
 * are marked as local, and its sessions close with the connection or the app.
 */

import { encodeUtf8 } from '../../../core/base/text.ts';
import { PRACTICE_SESSIONS_MAX, type PracticeClient } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { count } from '../../../core/recipes/client/counter.ts';
import { openQueue } from '../../../core/recipes/client/queue.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { OpenConnection } from '../../../app/service/connections/open-connection.ts';
import type { HandlersOf, Tell } from '../../../app/service/context.ts';
import { endpointSourceOf, type SessionParts } from '../../../app/service/jobs/job-sessions.ts';
import { Participant, type Session } from './participant.ts';

/** Long enough to see that the others wait for a crashed client, and short enough to see what happens next. */
const SESSION_TIMEOUT_MS = 10_000;

export interface PracticeParts extends SessionParts {
  readonly connections: ConnectionsService;
  readonly tell: Tell;
}

type Names = 'playground.list' | 'playground.begin' | 'playground.end' | 'playground.crash' | 'playground.put' | 'playground.count';
type Who = Pick<PracticeClient, 'recipe' | 'who'>;

export interface PracticeService {
  readonly handlers: HandlersOf<Names>;
  /** Resolves when all sessions have ended. */
  close(): Promise<void>;
}

export function createPractice(parts: PracticeParts): PracticeService {
  const {
    connections,
    tell,
    ports: { clock, random },
  } = parts;
  const groups = new Map<string, Map<string, Participant>>();

  const clientsOf = (connectionId: string): PracticeClient[] =>
    [...(groups.get(connectionId)?.values() ?? [])].map(({ shown }) => shown);
  const find = (connectionId: string, { recipe, who }: Who): Participant | undefined =>
    groups.get(connectionId)?.get(`${recipe} ${who}`);

  /**
   * Returns the participant for a new action, and creates it if necessary.
   *
   * @throws UsageError (NotLocal, TooManyParticipants, UnknownConnection).
   */
  function enter(connectionId: string, { recipe, who }: Who, path: string): Participant {
    const connection = connections.get(connectionId);
    if (connection.profile.environment !== 'local')
      throw new UsageError('NotLocal', 'locks and their like are tried on local ensembles alone');
    const sessions = [...groups.values()]
      .flatMap((group) => [...group.values()])
      .reduce((sum, each) => sum + each.sessions, 0);
    if (sessions >= PRACTICE_SESSIONS_MAX)
      throw new UsageError('TooManyParticipants', `${sessions} clients take part: let one of them end`);
    const present = find(connectionId, { recipe, who });
    if (present !== undefined) return present;
    const group = groups.get(connectionId) ?? new Map<string, Participant>();
    groups.set(connectionId, group);
    const made = new Participant(
      {
        clock,
        random,
        openSession: () => openSession(parts, connection),
        observer: () => connection.client,
        told: () =>
          groups.get(connectionId) === group &&
          tell('playground.changed', { connectionId, clients: clientsOf(connectionId) }),
      },
      { recipe, who, path },
    );
    group.set(`${recipe} ${who}`, made);
    return made;
  }

  async function leave(connectionId: string): Promise<void> {
    const group = groups.get(connectionId);
    groups.delete(connectionId);
    await Promise.allSettled([...(group?.values() ?? [])].map((each) => each.close()));
  }
  connections.onClosed((connectionId) => void leave(connectionId));

  return {
    handlers: createHandlers({ list: clientsOf, find, enter }),
    close: async () => void (await Promise.all([...groups.keys()].map(leave))),
  };
}

/** The participants of all connections, as the handlers use them. */
interface ParticipantRegistry {
  readonly list: (connectionId: string) => PracticeClient[];
  readonly find: (connectionId: string, who: Who) => Participant | undefined;
  /** Returns the participant, and creates it first if necessary. */
  readonly enter: (connectionId: string, who: Who, path: string) => Participant;
}

function createHandlers({ list, find, enter }: ParticipantRegistry): HandlersOf<Names> {
  return {
    'playground.list': ({ connectionId }) => list(connectionId),
    'playground.begin'({ connectionId, recipe, who, path, name }) {
      enter(connectionId, { recipe, who }, path).begin(recipe, path, name);
      return null;
    },
    async 'playground.end'({ connectionId, ...one }) {
      await find(connectionId, one)?.end();
      return null;
    },
    'playground.crash'({ connectionId, ...one }) {
      find(connectionId, one)?.crash();
      return null;
    },
    async 'playground.put'({ connectionId, who, path, text }) {
      await enter(connectionId, { recipe: 'queue', who }, path).errand(path, async (own, signal) => {
        await openQueue(own, path).put(encodeUtf8(text), { signal });
        return {};
      });
      return null;
    },
    async 'playground.count'({ connectionId, who, path }) {
      await enter(connectionId, { recipe: 'counter', who }, path).errand(path, async (own, signal) => ({
        number: await count(own, path, 1n, { signal }),
      }));
      return null;
    },
  };
}

/** Opens a session with the connection's settings, but with the playground's session timeout. */
async function openSession(parts: SessionParts, connection: OpenConnection): Promise<Session> {
  const source = await endpointSourceOf(
    { ...parts, openClient: (options) => parts.openClient({ ...options, sessionTimeoutMs: SESSION_TIMEOUT_MS }) },
    connection,
  );
  const client = await source.open();
  return { client, identities: source.identities, close: () => source.close(client) };
}
