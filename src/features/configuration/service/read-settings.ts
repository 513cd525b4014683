/**
 * Collects the settings below a path: every znode that has a value or has no children. The number of visited znodes and
 * of concurrent requests is limited, and large values are not read.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Setting, SettingsReport } from '../contract.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { Nodes } from '../../../app/service/scan/nodes.ts';
import { plainData } from '../../../app/service/util/plain-bytes.ts';

/** A larger value is not read; only its size is reported. */
export const VALUE_BYTES_MAX = 64 * 1024;
/** The limit for all values together. Once it is reached, only the sizes of further values are reported. */
const BYTES_MAX = 16 * 1024 * 1024;
const AT_ONCE_MAX = 16;

type Found = Pick<SettingsReport, 'settings' | 'nodes' | 'requests' | 'more'>;

/**
 * Reads the settings below `root`, breadth first.
 *
 * @param systemPath The server's own subtree, which holds no settings.
 * @throws KeeperError (NoNode) if `root` does not exist, a transient error, or CancelledError.
 */
export async function readSettings(
  nodes: Nodes,
  root: string,
  nodesMax: number,
  systemPath: string,
  signal: CancelSignal,
): Promise<Found> {
  const reading = new Reading(nodes);
  let more = false;
  let looked = 0;
  for (let level: string[] = [root]; level.length > 0;) {
    const taken = level.slice(0, nodesMax - looked);
    more ||= taken.length < level.length;
    looked += taken.length;
    const below = await mapPooled(taken, AT_ONCE_MAX, signal, (path) => reading.look(path, nodesMax));
    level = below.flat().filter((path) => path !== systemPath);
    if (looked === 1 && reading.gone === 1) throw new KeeperError(ErrorCode.NoNode, root);
  }
  return {
    settings: reading.settings,
    nodes: looked - reading.gone,
    requests: reading.requests,
    more: more || reading.tooWide,
  };
}

class Reading {
  readonly #nodes: Nodes;
  #bytes = 0;
  readonly settings: Setting[] = [];
  requests = 0;
  /** The number of znodes that did not exist, or were deleted after their parent was listed. */
  gone = 0;
  /** Whether a znode was not listed because it has more children than the limit allows. */
  tooWide = false;

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /**
   * Records the znode as a setting if it is one.
   *
   * @returns The paths of its children.
   */
  async look(path: string, childrenMax: number): Promise<string[]> {
    const stat = await this.#ask(() => this.#nodes.stat(path));
    if (stat === null) this.gone++;
    if (stat === null || stat === 'denied') {
      if (stat !== null) this.settings.push({ path, stat: null, value: { kind: 'denied' } });
      return [];
    }
    const isLong = stat.dataLength > VALUE_BYTES_MAX || this.#bytes + stat.dataLength > BYTES_MAX;
    if (isLong) this.settings.push({ path, stat, value: { kind: 'long' } });
    else if (stat.dataLength > 0 || stat.numChildren === 0) {
      this.#bytes += stat.dataLength;
      const read = await this.#ask(() => this.#nodes.read(path));
      if (read === 'denied') this.settings.push({ path, stat, value: { kind: 'denied' } });
      else if (read !== null)
        this.settings.push({ path, stat: read.stat, value: { kind: 'read', data: plainData(read.data) } });
    }
    if (stat.numChildren === 0) return [];
    if (stat.numChildren > childrenMax) {
      this.tooWide = true;
      return [];
    }
    const names = await this.#ask(() => this.#nodes.names(path, false));
    if (names === null || names === 'denied') return [];
    return Array.from({ length: names.count }, (_, index) => joinPath(path, names.at(index)));
  }

  async #ask<T>(request: () => Promise<T>): Promise<T | 'denied' | null> {
    this.requests++;
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof KeeperError)) throw error;
      return error.code === 'NoAuth' ? 'denied' : null;
    }
  }
}
