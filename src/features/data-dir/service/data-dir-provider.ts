/** Opens ZooKeeper data directories so that the app can browse their znodes, and tracks which directories are open. */

import { dataDirErrors } from '../contract/errors.ts';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { SessionChangeSelector } from '#app/jobs/contract/jobs.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import type { OpenFileRegistry } from '#app/sources/service/opened-files.ts';
import type {
  HistoricalTree,
  DisplayedPointInTime,
  OfflineSourceProvider,
} from '#app/sources/service/source-provider.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import type { SessionHistory } from '../../sessions/service/session-history.ts';
import { DataDir } from '../core/data-dir.ts';
import { rebuildLatestTree } from '../core/point-in-time.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { DataDirFileSystem, DataDirReadOptions } from '../core/ports.ts';
import { describeDataDirSource, createZnodeSourceForDataDir } from './data-dir-source.ts';
import { toHistoricalTree } from './historical-tree.ts';
import { OpenedDataDir, loadHistoricalTreeForJob } from './open-data-dir.ts';
import { PastSessionResolver } from './past-sessions.ts';

export interface DataDirSourceProviderDeps extends Pick<PlatformAdapters, 'transfer' | 'clock' | 'random'> {
  readonly dataDisk?: DataDirFileSystem | undefined;
  readonly sessionHistory: SessionHistory;
}

export class DataDirSourceProvider implements OfflineSourceProvider {
  readonly #ports: DataDirSourceProviderDeps;
  readonly #files: OpenFileRegistry;
  /** The open directories, by connection id. */
  readonly #open = new Map<string, OpenedDataDir>();

  constructor(ports: DataDirSourceProviderDeps, files: OpenFileRegistry) {
    this.#ports = ports;
    this.#files = files;
  }

  /**
   * The file system adapter that reads and writes ZooKeeper data directories.
   *
   * @throws UsageError BadDataDirectory if the app runs without such an adapter.
   */
  get dataDisk(): DataDirFileSystem {
    if (this.#ports.dataDisk === undefined) throw new UsageError('BadDataDirectory', dataDirErrors.unsupported());
    return this.#ports.dataDisk;
  }

  find(connectionId: string): OpenedDataDir | undefined {
    return this.#open.get(connectionId);
  }

  listOpenDirs(): DataDir[] {
    return [...this.#open.values()].map(({ dir }) => dir);
  }

  async canOpen(file: string): Promise<boolean> {
    return (await this.#ports.dataDisk?.recognises(file)) === true;
  }

  isOpen(file: string): boolean {
    return this.#dataDirAt(file) !== undefined;
  }

  /**
   * Opens a data directory. If it is already open, it is reloaded under the same id, because its server may have
   * written more.
   */
  async open(file: string, readOptions: DataDirReadOptions): Promise<ConnectionState> {
    const { clock, random, sessionHistory } = this.#ports;
    const dir = await DataDir.open(await this.dataDisk.open(file, readOptions.signal), readOptions.signal);
    const tree = await rebuildLatestTree(dir, readOptions).catch(async (error: unknown) => {
      await dir.files.close();
      throw error;
    });
    const [previousId, previous] = this.#dataDirAt(dir.files.path) ?? [];
    void previous?.dir.files.close();
    const sessions = new PastSessionResolver(dir, sessionHistory);
    return this.showDataDir(
      previousId ?? createRandomId(random),
      new OpenedDataDir(dir, tree, sessions, clock.wallMs()),
    );
  }

  /**
   * Records an opened data directory as a connection that shows the tree at the selected point in time. Sends the new
   * connection state to all renderers.
   */
  showDataDir(connectionId: string, dataDir: OpenedDataDir): ConnectionState {
    this.#open.set(connectionId, dataDir);
    return this.#files.publish(connectionId, {
      info: describeDataDirSource(dataDir),
      openedMs: dataDir.openedMs,
      createSource: (name) => createZnodeSourceForDataDir(name, dataDir),
      pointInTime: trackPointInTime(dataDir),
      close: () => {
        void dataDir.dir.files.close();
        this.#open.delete(connectionId);
      },
    });
  }

  /** Returns the tree of a data directory at a past point in time. Throws the same errors as `loadHistoricalTreeForJob`. */
  async readTreeAt(file: string, at: bigint | SessionChangeSelector, signal: CancelSignal): Promise<HistoricalTree> {
    return toHistoricalTree(file, await this.#readPastTree(file, at, signal), this.#ports);
  }

  async #readPastTree(file: string, at: bigint | SessionChangeSelector, signal: CancelSignal): Promise<ReplayedTree> {
    const [, open] = this.#dataDirAt(file) ?? [];
    // A server or a backup may have added the zxid since the directory was opened.
    const isNewer = typeof at === 'bigint' && at > (open?.newestZxid ?? 0n);
    if (open !== undefined && !isNewer) return (await open.borrowTree(at, { signal })).past;
    const files = await this.dataDisk.open(file, signal);
    return (
      await loadHistoricalTreeForJob(await DataDir.open(files, signal), at, { signal }).finally(() => files.close())
    ).past;
  }

  #dataDirAt(file: string): readonly [connectionId: string, dataDir: OpenedDataDir] | undefined {
    return [...this.#open].find(([, { dir }]) => dir.files.path === file);
  }
}

/**
 * Returns an object that always describes the point in time that is currently selected in a data directory. Its
 * properties are getters, because the user can select another time later.
 */
function trackPointInTime(dataDir: OpenedDataDir): DisplayedPointInTime {
  return {
    get atMs() {
      return dataDir.shown.atMs;
    },
    get isPartial() {
      return dataDir.shown.precision === 'partial';
    },
    countNodes: (path) => dataDir.runExclusive(({ tree }) => tree.allChildrenNumber(path) + 1),
  };
}
