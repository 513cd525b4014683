/**
 * Writes down what is done by hand. Switches name servers by their numbers, and another run has another leader: so the
 * script calls them by the roles that they had. Must hold: a replay does the same to the same roles, or fails.
 */

import { FOLDER_LINE, WRITES_FOLDER } from './by-hand.ts';
import { leaderOf, reachesQuorum, type Standing } from './standing.ts';

/** The words of a switch's line that are servers, also those of a group. */
const SERVERS = /(?<=[ ,])\d+(?=[ ,]|$)/g;
/** Letters, since a digit would be read as the number of a server. */
const nth = (word: string, count: number): string => `${word}${'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[count] ?? `-${count + 1}`}`;

function headOf({ servers }: Standing): string {
  const observers = servers.filter(({ observer }) => observer).length;
  return `servers ${servers.length - observers}\nobservers ${observers}`;
}

export class Recorder {
  readonly #names = new Map<number, string>();
  /** Who led when the script last made sure of a server's role. */
  readonly #sureUnder = new Map<number, number | undefined>();
  /** The script's names of the switches' clients. */
  readonly #writers = new Map<string, string>();
  #given: string[] = [];

  /**
   * The script with more lines.
   *
   * @param lines as they were run, with numbers
   * @param stage before and after them
   * @param seconds since the last ones
   */
  add(script: string, lines: string, [before, after]: readonly [Standing, Standing], seconds = 0): string {
    // It was emptied, or another one was opened.
    if (script.trim() === '' || !this.#given.every((name) => script.includes(` as ${name}`))) this.#forget();
    const written = [
      script.trimEnd() || headOf(before),
      ...(seconds > 0 ? [`wait ${seconds}s`] : []),
      ...this.#cast(before),
    ];
    for (const line of lines.split('\n')) written.push(...this.#byRoles(line, before, after, written.join('\n')));
    return `${written.join('\n')}\n`;
  }

  #forget(): void {
    for (const known of [this.#names, this.#sureUnder, this.#writers]) known.clear();
    this.#given = [];
  }

  #name(id: number, role: string, { servers }: Standing): string {
    const name = nth(role, this.#given.filter((given) => given.startsWith(role)).length);
    this.#given.push(name);
    this.#names.set(id, name);
    this.#sureUnder.set(id, leaderOf(servers)?.id);
    return name;
  }

  /** Names all at once, in the order of their numbers: that order decides elections, and `name follower` keeps it. */
  #cast(stage: Standing): string[] {
    const leader = leaderOf(stage.servers);
    const serving = stage.servers.filter(({ role }) => role === 'follower' || role === 'observer');
    return [...(leader === undefined ? [] : [leader]), ...serving]
      .filter(({ id }) => !this.#names.has(id))
      .map(({ id, role }) => `name ${role} as ${this.#name(id, role, stage)}`);
  }

  /** After an election, which may go otherwise in a replay: the new leader gets a name of its own, and a follower has to be one. */
  #makeSure(id: number, stage: Standing): string[] {
    const leader = leaderOf(stage.servers)?.id;
    const name = this.#names.get(id);
    if (
      name === undefined ||
      leader === undefined ||
      this.#sureUnder.get(id) === leader ||
      !reachesQuorum(stage, leader)
    )
      return [];
    if (id === leader) return [`expect leader as ${this.#name(id, 'leader', stage)}`];
    if (!stage.servers.some((server) => server.id === id && server.role === 'follower')) return [];
    this.#sureUnder.set(id, leader);
    return [`expect ${name} is follower`];
  }

  #byRoles(line: string, before: Standing, after: Standing, script: string): string[] {
    const added = line.startsWith('add ')
      ? after.servers.find(({ id }) => before.servers.every((server) => server.id !== id))
      : undefined;
    if (added !== undefined) return [`${line} as ${this.#name(added.id, 'added', after)}`];
    const [writer, through = ''] = /writer(\d+)/.exec(line) ?? [];
    const sure = (writer === undefined ? (line.match(SERVERS) ?? []) : [through]).flatMap((id) =>
      this.#makeSure(Number(id), before),
    );
    const named = line.replace(SERVERS, (id) => this.#names.get(Number(id)) ?? id);
    if (writer === undefined) return [...sure, named];
    const server = this.#names.get(Number(through)) ?? through;
    const client = this.#writers.get(writer) ?? nth('writer', this.#writers.size);
    const comes = line.startsWith('client ');
    // The stage may have had both before this script began.
    const needed = [
      ...(comes || this.#writers.has(writer) ? [] : [`client ${client} on ${server} &`]),
      ...(comes || `${script}\n${line}`.includes(FOLDER_LINE) ? [] : [`${client} ${FOLDER_LINE}`]),
    ];
    this.#writers.set(writer, client);
    return [
      ...sure,
      ...needed,
      named.replace(writer, client).replace(`${WRITES_FOLDER}/via${through}`, `${WRITES_FOLDER}/via-${server}`),
    ];
  }
}
