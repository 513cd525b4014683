/**
 * Records the user's manual actions as a Lab script. The script refers to servers by role instead of by id, because a
 * replay may elect a different leader. A replay must either apply the same actions to the same roles, or fail.
 */

import { COMMAND_TO_CREATE_LAB_ROOT, LAB_ROOT_ZNODE_PATH } from './control-scripts.ts';
import { findCurrentLeader, canReachQuorum, type LabClusterState } from './cluster-state.ts';

/** Matches the server ids in a command, including the ids in a comma-separated group. */
const SERVER_ID_PATTERN = /(?<=[ ,])\d+(?=[ ,]|$)/g;
/**
 * Builds a numbered name such as `followerA`. The suffix is a letter, because a digit would be mistaken for a server
 * id.
 */
const appendLetterSuffix = (prefix: string, count: number): string =>
  `${prefix}${'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[count] ?? `-${count + 1}`}`;

function formatScriptHeader({ servers }: LabClusterState): string {
  const observers = servers.filter(({ observer }) => observer).length;
  return `servers ${servers.length - observers}\nobservers ${observers}`;
}

export class LabScriptRecorder {
  readonly #names = new Map<number, string>();
  /**
   * Maps a server's id to the id of the server that was the leader when the script last verified the first server's
   * role.
   */
  readonly #leaderAtLastCheck = new Map<number, number | undefined>();
  /**
   * The Lab's buttons create clients that write znodes. This maps the name of each such client to its name in the
   * recorded script.
   */
  readonly #writers = new Map<string, string>();
  #assignedNames: string[] = [];

  /**
   * Returns the script with the given lines appended. The third argument holds the Lab's state before and after the
   * lines ran.
   *
   * @param lines The commands as they were run, with numeric server ids.
   * @param seconds The time since the previous commands.
   */
  add(
    script: string,
    lines: string,
    [before, after]: readonly [LabClusterState, LabClusterState],
    seconds = 0,
  ): string {
    // Start again if the script is empty or lacks a name that this recorder assigned. The user has then cleared the
    // script or opened another one.
    if (script.trim() === '' || !this.#assignedNames.every((name) => script.includes(` as ${name}`))) this.#reset();
    const output = [
      script.trimEnd() || formatScriptHeader(before),
      ...(seconds > 0 ? [`wait ${seconds}s`] : []),
      ...this.#nameServers(before),
    ];
    for (const line of lines.split('\n'))
      output.push(...this.#replaceIdsWithNames(line, before, after, output.join('\n')));
    return `${output.join('\n')}\n`;
  }

  #reset(): void {
    for (const known of [this.#names, this.#leaderAtLastCheck, this.#writers]) known.clear();
    this.#assignedNames = [];
  }

  #assignName(id: number, role: string, { servers }: LabClusterState): string {
    const name = appendLetterSuffix(role, this.#assignedNames.filter((given) => given.startsWith(role)).length);
    this.#assignedNames.push(name);
    this.#names.set(id, name);
    this.#leaderAtLastCheck.set(id, findCurrentLeader(servers)?.id);
    return name;
  }

  /**
   * Returns script lines that assign a name to each running server that has none yet. All such servers are named
   * together, in id order. A replay must keep that order, because the server id breaks ties in elections.
   */
  #nameServers(labState: LabClusterState): string[] {
    const leader = findCurrentLeader(labState.servers);
    const serving = labState.servers.filter(({ role }) => role === 'follower' || role === 'observer');
    return [...(leader === undefined ? [] : [leader]), ...serving]
      .filter(({ id }) => !this.#names.has(id))
      .map(({ id, role }) => `name ${role} as ${this.#assignName(id, role, labState)}`);
  }

  /**
   * Returns an `expect` script line that checks a server's role, if the leader has changed since the last check. The
   * check is needed because a replay may elect a different leader. If the server is the new leader, the line also gives
   * it a new name.
   */
  #assertRole(id: number, labState: LabClusterState): string[] {
    const leader = findCurrentLeader(labState.servers)?.id;
    const name = this.#names.get(id);
    if (
      name === undefined ||
      leader === undefined ||
      this.#leaderAtLastCheck.get(id) === leader ||
      !canReachQuorum(labState, leader)
    )
      return [];
    if (id === leader) return [`expect leader as ${this.#assignName(id, 'leader', labState)}`];
    if (!labState.servers.some((server) => server.id === id && server.role === 'follower')) return [];
    this.#leaderAtLastCheck.set(id, leader);
    return [`expect ${name} is follower`];
  }

  #replaceIdsWithNames(line: string, before: LabClusterState, after: LabClusterState, script: string): string[] {
    const added = line.startsWith('add ')
      ? after.servers.find(({ id }) => before.servers.every((server) => server.id !== id))
      : undefined;
    if (added !== undefined) return [`${line} as ${this.#assignName(added.id, 'added', after)}`];

    const [writer, serverId = ''] = /writer(\d+)/.exec(line) ?? [];
    const assertions = (writer === undefined ? (line.match(SERVER_ID_PATTERN) ?? []) : [serverId]).flatMap((id) =>
      this.#assertRole(Number(id), before),
    );
    const named = line.replace(SERVER_ID_PATTERN, (id) => this.#names.get(Number(id)) ?? id);
    if (writer === undefined) return [...assertions, named];

    const server = this.#names.get(Number(serverId)) ?? serverId;
    const client = this.#writers.get(writer) ?? appendLetterSuffix('writer', this.#writers.size);
    const createsClient = line.startsWith('client ');

    // The writer client and the parent znode may have been created before the recording started, so the script has to
    // create them.
    const setup = [
      ...(createsClient || this.#writers.has(writer) ? [] : [`client ${client} on ${server} &`]),
      ...(createsClient || `${script}\n${line}`.includes(COMMAND_TO_CREATE_LAB_ROOT)
        ? []
        : [`${client} ${COMMAND_TO_CREATE_LAB_ROOT}`]),
    ];
    this.#writers.set(writer, client);

    return [
      ...assertions,
      ...setup,
      named
        .replace(writer, client)
        .replace(`${LAB_ROOT_ZNODE_PATH}/via${serverId}`, `${LAB_ROOT_ZNODE_PATH}/via-${server}`),
    ];
  }
}
