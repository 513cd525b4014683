/**
 * Records the user's manual actions as a Lab script. Buttons identify servers by id, but another run may elect another
 * leader, so the script names servers by their roles. A replay must either apply the same actions to the same roles, or
 * fail.
 */

import { FOLDER_LINE, WRITES_FOLDER } from './by-hand.ts';
import { leaderOf, reachesQuorum, type Standing } from './standing.ts';

/** Matches the server ids in a command, including the ids in a comma-separated group. */
const SERVERS = /(?<=[ ,])\d+(?=[ ,]|$)/g;
/** The suffix is a letter, because a digit would be mistaken for a server id. */
const nth = (word: string, count: number): string => `${word}${'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[count] ?? `-${count + 1}`}`;

function headOf({ servers }: Standing): string {
  const observers = servers.filter(({ observer }) => observer).length;
  return `servers ${servers.length - observers}\nobservers ${observers}`;
}

export class Recorder {
  readonly #names = new Map<number, string>();
  /** For each server, the id of the leader when the script last checked that server's role. */
  readonly #sureUnder = new Map<number, number | undefined>();
  /** Maps each client that a button created to its name in the script. */
  readonly #writers = new Map<string, string>();
  #given: string[] = [];

  /**
   * Returns the script with the given lines appended. The third argument holds the Lab's state before and after the
   * lines ran.
   *
   * @param lines The commands as they were run, with numeric server ids.
   * @param seconds The time since the previous commands.
   */
  add(script: string, lines: string, [before, after]: readonly [Standing, Standing], seconds = 0): string {
    // The user has cleared the script or opened another one.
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

  /**
   * Names all serving servers at the same time, in id order. Server ids break ties in elections, and `name follower`
   * preserves their order.
   */
  #cast(stage: Standing): string[] {
    const leader = leaderOf(stage.servers);
    const serving = stage.servers.filter(({ role }) => role === 'follower' || role === 'observer');
    return [...(leader === undefined ? [] : [leader]), ...serving]
      .filter(({ id }) => !this.#names.has(id))
      .map(({ id, role }) => `name ${role} as ${this.#name(id, role, stage)}`);
  }

  /**
   * Returns the `expect` lines needed after an election, which may have another result in a replay. The new leader gets
   * a new name, and a follower is checked to be a follower.
   */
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
    // The writer client and the parent znode may have been created before the recording started, so the script has to
    // create them.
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
