/**
 * Collects the settings below a path: every znode that has a value or has no children. The number of visited znodes is
 * limited, and large values are not read.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ConfigEntry, ConfigEntriesReport } from '../contract.ts';
import { getConfigReadLimits, type ConfigReadLimits } from '../core/limits.ts';
import { reportDenied, reportLimit } from '#core/model/completeness.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { mapReads } from '#core/client/map-reads.ts';
import type { NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import { asArrayBufferBytesOrNull } from '#app/shared/service/util/plain-bytes.ts';

/** The maximum size of a value that is read. For a larger value, only the size is reported. */
export const MAX_SETTING_VALUE_BYTES = 64 * 1024;
const compareNaturally = new Intl.Collator('en', { numeric: true }).compare;

type SettingsScanResult = Pick<ConfigEntriesReport, 'settings' | 'nodes' | 'requests' | 'incomplete'>;

/**
 * Reads the settings below `root`, breadth first.
 *
 * @param systemPath The path of the server's own subtree, such as /zookeeper. That subtree holds no settings.
 * @throws KeeperError (NoNode) if `root` does not exist.
 * @throws A transient error, such as a lost connection, or CancelledError.
 */
export async function readConfigEntries(
  nodes: NodeReadOperations,
  root: string,
  maxNodes: number,
  systemPath: string,
  signal: CancelSignal,
): Promise<SettingsScanResult> {
  const limits = getConfigReadLimits(maxNodes);
  const options = { scheduler: nodes.scheduler, signal };
  const collector = new SettingsCollector(nodes, systemPath, limits);
  let isCut = false;
  let visitedCount = 0;
  for (let level: string[] = [root]; level.length > 0;) {
    const batch = level.slice(0, maxNodes - visitedCount);
    isCut ||= batch.length < level.length;
    visitedCount += batch.length;
    const stats = await mapReads(batch, options, async (path) => ({ path, stat: await collector.readStat(path) }));
    let room = maxNodes - visitedCount;
    const children = await mapReads(stats, options, async ({ path, stat }) => {
      if (stat === null) return [];
      // The children of earlier parents may already fill the table. This list is then not needed.
      const listing = room < 0 ? [] : collector.listChildren(path, stat, maxNodes - visitedCount);
      isCut ||= room < 0 && stat.numChildren > 0;
      if (stat.numChildren <= limits.children) room -= stat.numChildren;
      return (await Promise.all([listing, collector.readValue(path, stat)]))[0];
    });
    level = children.flat();
    if (visitedCount === 1 && collector.gone === 1) throw new KeeperError(ErrorCode.NoNode, root);
  }
  return {
    settings: collector.settings,
    nodes: visitedCount - collector.gone,
    requests: collector.requests,
    incomplete: [
      ...reportLimit(isCut, 'znodes', maxNodes),
      ...reportLimit(collector.widePath !== undefined, 'children', limits.children, collector.widePath),
      ...reportLimit(
        collector.settings.some(({ value }) => value.kind === 'unread'),
        'bytes',
        limits.bytes,
      ),
      ...reportDenied(collector.settings.flatMap(({ path, value }) => (value.kind === 'denied' ? [path] : []))),
    ],
  };
}

class SettingsCollector {
  readonly #nodes: NodeReadOperations;
  readonly #systemPath: string;
  readonly #limits: ConfigReadLimits;
  #bytes = 0;
  readonly settings: ConfigEntry[] = [];
  requests = 0;
  /** The number of znodes that did not exist, or were deleted after their parent was listed. */
  gone = 0;
  /** The first znode that has too many children to list. */
  widePath: string | undefined;

  constructor(nodes: NodeReadOperations, systemPath: string, limits: ConfigReadLimits) {
    this.#limits = limits;
    this.#systemPath = systemPath;
    this.#nodes = nodes;
  }

  /** Returns null for a missing or unreadable znode. */
  async readStat(path: string): Promise<Stat | null> {
    const stat = await this.#sendRequest(() => this.#nodes.stat(path));
    if (stat === null) this.gone++;
    if (stat !== 'denied') return stat;
    this.settings.push({ path, stat: null, value: { kind: 'denied' } });
    return null;
  }

  /** Records a znode as a setting if it has a value or has no children. */
  async readValue(path: string, stat: Stat): Promise<void> {
    if (stat.dataLength > MAX_SETTING_VALUE_BYTES) this.settings.push({ path, stat, value: { kind: 'long' } });
    else if (this.#bytes + stat.dataLength > this.#limits.bytes)
      this.settings.push({ path, stat, value: { kind: 'unread' } });
    else {
      // An empty parent is read too, so that a subscription sets a watch for its first value.
      this.#bytes += stat.dataLength;
      const read = await this.#sendRequest(() => this.#nodes.read(path, stat));
      if (read === 'denied') this.settings.push({ path, stat, value: { kind: 'denied' } });
      else if (read !== null && (read.stat.dataLength > 0 || read.stat.numChildren === 0))
        this.settings.push({
          path,
          stat: read.stat,
          value: { kind: 'read', data: asArrayBufferBytesOrNull(read.data) },
        });
    }
  }

  /**
   * @param room The number of znodes that may still be visited.
   * @returns The paths of the znode's first children. One more than `room` shows the caller that there are more.
   */
  async listChildren(path: string, stat: Stat, room: number): Promise<string[]> {
    // An empty leaf is often a new parent, so it is listed to set a child watch.
    if (stat.numChildren === 0 && stat.dataLength > 0) return [];
    if (stat.numChildren > this.#limits.children) {
      this.widePath ??= path;
      return [];
    }
    const list = await this.#sendRequest(() => this.#nodes.names(path, stat));
    if (list === null || list === 'denied') return [];
    const names = Array.from({ length: list.count }, (_, index) => list.at(index));
    // The table sorts numbers by value, so the rows that are left out must be the last in that order.
    if (names.length > room) names.sort(compareNaturally);
    return names
      .map((name) => joinPath(path, name))
      .filter((child) => child !== this.#systemPath)
      .slice(0, room + 1);
  }

  async #sendRequest<T>(request: () => Promise<T>): Promise<T | 'denied' | null> {
    this.requests++;
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof KeeperError)) throw error;
      return error.code === 'NoAuth' ? 'denied' : null;
    }
  }
}
