/** One command that looks at an ensemble, to its end. */

import { join } from 'node:path';
import { formatId } from '../../../core/model/zxid.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { nodeLogFolder } from '../../../platform/transfer/log-folder.ts';
import { ClientBook } from '../service/client-book.ts';
import { RememberedSessions } from '../service/remembered.ts';
import type { LookCommand, LookTask } from './command.ts';
import { noSessionText, openEnsemble, type OneEnsemble } from '../../../app/cli/one-ensemble.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import { EXIT_NOT_KNOWN, runQuery, type QueryDeps, type Say } from '../../../app/cli/run-query.ts';
import { lastText, peopleText, sessionsNotes, sessionsTable, sessionText } from './text.ts';

const EXIT_TOLD = 0;

export interface LookOptions extends QueryDeps {
  readonly command: LookCommand;
}

/** @returns the exit code */
export function runLook(options: LookOptions): Promise<number> {
  const { task, at } = options.command;
  const path = pathOf(task);
  return runQuery(options, {
    path,
    readsNodes: path !== null,
    open: () => openEnsemble(at, options),
    answer: (ensemble, say) => look(task, ensemble, options, say),
  });
}

type Report = Awaited<ReturnType<ClientBook['list']>>;
const pathOf = (task: LookTask): string | null => (task.verb === 'who' && 'path' in task.of ? task.of.path : null);

function look(task: LookTask, ensemble: OneEnsemble, options: LookOptions, say: Say): Promise<number> {
  const memory = new RememberedSessions({
    folder: nodeLogFolder(join(options.dataDirectory, 'sessions')),
    clock: nodeClock,
    random: nodeRandom,
    logger: options.logger,
  });
  const book = new ClientBook({
    asking: () => ensemble.asking,
    client: () => ensemble.client,
    // The app remembers; a command only reads it.
    memory: { see: () => Promise.resolve(), find: (session, servers) => memory.find(session, servers) },
  });
  if (task.verb === 'sessions') return listSessions(task, book, ensemble, options, say);
  return 'path' in task.of
    ? tellNode(task.of.path, task.watches, book, ensemble, options, say)
    : tellSession(task.of.session, task.watches, book, ensemble, options, say);
}

/** Servers may tell something although no session stands. */
const isUnreached = ({ stands }: OneEnsemble, { servers }: Report): boolean =>
  !stands && servers.every(({ connections }) => connections === null);

async function listSessions(
  { watches, everything, further }: LookTask & { verb: 'sessions' },
  book: ClientBook,
  ensemble: OneEnsemble,
  { command, stdout, stderr, signal }: LookOptions,
  say: Say,
): Promise<number> {
  if (watches) await book.listWatches(signal);
  const report = await book.list({ everything, further }, signal);
  if (isUnreached(ensemble, report)) {
    say(noSessionText(ensemble));
    return EXIT_NOT_KNOWN;
  }
  if (!ensemble.stands)
    say(`no session, so no node can be read: ${ensemble.trouble() ?? 'no server took one in time'}`);
  if (command.at.json) for (const session of report.sessions) stdout(jsonLine({ ...session }));
  else if (report.sessions.length > 0) stdout(sessionsTable(report));
  stderr(sessionsNotes(report));
  return EXIT_TOLD;
}

async function tellNode(
  path: string,
  watches: boolean,
  book: ClientBook,
  ensemble: OneEnsemble,
  { command, stdout, signal }: LookOptions,
  say: Say,
): Promise<number> {
  if (!ensemble.stands) {
    say(noSessionText(ensemble));
    return EXIT_NOT_KNOWN;
  }
  const people = await book.people(path, watches, signal);
  const all = people.owner === null ? [] : book.belongings(people.owner.session).nodes;
  const nodes = all.length === 0 ? (people.owner?.nodes ?? []) : all;
  if (command.at.json)
    stdout(
      jsonLine({
        path,
        kind: people.owner === null ? 'persistent' : 'ephemeral',
        owner: people.owner === null ? null : { ...people.owner, nodes },
        watchers: people.watchers,
        listsAllWatchers: people.listsAllWatchers,
        gap: people.gap,
        setting: people.setting,
      }),
    );
  else stdout(peopleText(people, nodes, ensemble.asking.clock.wallMs()));
  return EXIT_TOLD;
}

async function tellSession(
  session: bigint,
  watches: boolean,
  book: ClientBook,
  ensemble: OneEnsemble,
  { command, stdout, stderr, signal }: LookOptions,
  say: Say,
): Promise<number> {
  if (watches) await book.listWatches(signal);
  const report = await book.list({}, signal);
  const found = report.sessions.find((each) => each.session === session);
  if (isUnreached(ensemble, report)) {
    say(noSessionText(ensemble));
    return EXIT_NOT_KNOWN;
  }
  const last = found === undefined ? await book.remembered(session) : null;
  if (last !== null) {
    const connected = report.gap === null && report.more === 0 ? false : null;
    stdout(command.at.json ? jsonLine({ session, connected, last }) : `${formatId(session)} was ${lastText(last)}\n`);
    if (connected === null) stderr(sessionsNotes(report));
    return EXIT_TOLD;
  }
  if (found === undefined) {
    say(
      report.listsAllSessions
        ? `there is no session ${formatId(session)}: it has ended`
        : `no server lists the session ${formatId(session)}; whether it has ended is unknown`,
    );
    stderr(sessionsNotes(report));
    return EXIT_NOT_KNOWN;
  }
  const { nodes, watched } = book.belongings(session);
  stdout(command.at.json ? jsonLine({ ...found, nodes, watched }) : sessionText(found, nodes, watched, report.atMs));
  return EXIT_TOLD;
}
