/**
 * Exports and data directories that are open. In: names of files. Out: their nodes as sources, and their states beside those of connections.
 * Must hold: a file is gone through once, also where two views open it at the same time.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { PROFILE_DEFAULTS, type ConnectionState } from '../../contract/connections.ts';
import type { StillSource } from '../../contract/sources.ts';
import type { SessionDeeds } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { DataDir } from '../../../features/data-dir/core/data-dir.ts';
import { newestTree } from '../../../features/data-dir/core/moments.ts';
import type { PastTree } from '../../../features/data-dir/core/past-tree.ts';
import type { DataDisk, ReadWatch } from '../../../features/data-dir/core/ports.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { indexFile, type IndexedFile } from '../../../core/transfer/format/index-file.ts';
import type { Tell } from '../context.ts';
import { OpenDataDir, treeFor } from '../../../features/data-dir/service/open-data-dir.ts';
import { PastSessions } from '../../../features/data-dir/service/past-sessions.ts';
import type { Ports } from '../ports.ts';
import { RememberedSessions } from '../../../features/sessions/service/remembered.ts';
import { newId } from '../util/ids.ts';
import { dataDirFacts, dataDirSource } from '../../../features/data-dir/service/data-dir-source.ts';
import { fileSource, type FileName } from './file-source.ts';
import type { Source } from './source.ts';

/** Each is held in memory, without its data. */
export const FILES_MAX = 16;
const PROGRESS_INTERVAL_MS = 200;

export interface OpenedFile {
  readonly state: ConnectionState;
  readonly source: Source;
  readonly dataDir?: OpenDataDir;
}

export class OpenedFiles {
  readonly #ports: Pick<Ports, 'transfer' | 'clock' | 'random' | 'logger' | 'dataDisk'>;
  readonly #tell: Tell;
  readonly #open = new Map<string, OpenedFile>();
  #beingRead = 0;

  constructor(ports: Pick<Ports, 'transfer' | 'clock' | 'random' | 'logger' | 'dataDisk'>, tell: Tell) {
    this.#ports = ports;
    this.#tell = tell;
  }

  find(connectionId: string): OpenedFile | undefined {
    return this.#open.get(connectionId);
  }

  list(): ConnectionState[] {
    return [...this.#open.values()].map(({ state }) => state);
  }

  /** @param edited as in ExportInput @throws UsageError BadFileName, FileFailed, BadExport with the line, TooManyNodes, TooManyConnections; CancelledError */
  async open(file: string, edited: boolean, signal: CancelSignal): Promise<ConnectionState> {
    const { files, tools } = this.#ports.transfer;
    if (!files.isAbsolute(file))
      throw new UsageError('BadFileName', `${file} is no absolute path: it has to begin at the root of the disk`);
    const isDataDir = (await this.#ports.dataDisk?.recognises(file)) === true;
    const bytes = isDataDir ? 0 : await files.bytes(file);
    const present = isDataDir ? undefined : this.#present(file, bytes);
    if (present !== undefined) return present.state;
    if (this.#open.size + this.#beingRead >= FILES_MAX && this.#dataDirAt(file) === undefined) {
      throw new UsageError('TooManyConnections', `${FILES_MAX} files are open: close one of them`, {
        key: 'reason.limit.files',
        params: { most: FILES_MAX },
      });
    }
    let nodes = 0;
    const progress = createThrottle(this.#ports.clock, PROGRESS_INTERVAL_MS, () =>
      this.#tell('connections.openingFile', { file, nodes }),
    );
    const onNodes = (count: number): void => {
      nodes = count;
      progress.request();
    };
    this.#beingRead++;
    try {
      if (isDataDir) return await this.#openDataDir(file, { signal, onNodes });
      const indexed = await indexFile({ ...files.input(file), edited }, tools, signal, onNodes);
      return this.#present(file, bytes)?.state ?? this.#take({ file, edited }, bytes, indexed);
    } finally {
      this.#beingRead--;
      progress.stop();
    }
  }

  /** @returns whether there was such a file */
  close(connectionId: string): boolean {
    void this.#open.get(connectionId)?.dataDir?.dir.files.close();
    if (!this.#open.delete(connectionId)) return false;
    this.#tell('connections.closed', { connectionId });
    return true;
  }

  /** @throws UsageError BadDataDirectory on a host that reads none */
  get dataDisk(): DataDisk {
    if (this.#ports.dataDisk === undefined)
      throw new UsageError('BadDataDirectory', 'data directories cannot be read here');
    return this.#ports.dataDisk;
  }

  /** Tells every view at which moment a data directory stands. */
  showDataDir(connectionId: string, dataDir: OpenDataDir): ConnectionState {
    const state = stateOf(connectionId, dataDirFacts(dataDir), '', dataDir.openedMs);
    this.#open.set(connectionId, { state, source: dataDirSource(state.name, dataDir), dataDir });
    this.#tell('connections.changed', state);
    return state;
  }

  /** The tree of a job's side, also when its directory is not open any more. @throws as treeFor */
  async pastTree(file: string, at: bigint | SessionDeeds, signal = createCancel().signal): Promise<PastTree> {
    const open = this.#dataDirAt(file)?.dataDir;
    if (open !== undefined) return (await open.lend(at, { signal })).past;
    const files = await this.dataDisk.open(file, signal);
    return (await treeFor(await DataDir.open(files, signal), at, { signal }).finally(() => files.close())).past;
  }

  #dataDirAt(file: string): OpenedFile | undefined {
    return [...this.#open.values()].find(({ dataDir }) => dataDir?.dir.files.path === file);
  }

  /** One that is open is read again in its place: its server may have gone on. */
  async #openDataDir(file: string, watch: ReadWatch): Promise<ConnectionState> {
    const { clock, random, logger, transfer } = this.#ports;
    const dir = await DataDir.open(await this.dataDisk.open(file, watch.signal), watch.signal);
    const shown = await newestTree(dir, watch).catch(async (error: unknown) => {
      await dir.files.close();
      throw error;
    });
    const former = this.#dataDirAt(dir.files.path);
    void former?.dataDir?.dir.files.close();
    const sessions = new PastSessions(
      dir,
      new RememberedSessions({ folder: transfer.sessions, clock, random, logger }),
    );
    return this.showDataDir(
      former?.state.connectionId ?? newId(random),
      new OpenDataDir(dir, shown, sessions, clock.wallMs()),
    );
  }

  /** One of another size is another file by now, and is read anew. */
  #present(file: string, bytes: number): OpenedFile | undefined {
    return [...this.#open.values()].find(({ state: { source } }) => source?.file === file && source.bytes === bytes);
  }

  #take({ file, edited }: FileName, bytes: number, indexed: IndexedFile): ConnectionState {
    const nowMs = this.#ports.clock.wallMs();
    const { format, source: from, root, atMs, zxid, acls } = indexed.facts;
    const can = { write: false, watch: false, acls, servers: false };
    const facts: StillSource = {
      kind: 'file',
      can,
      file,
      bytes,
      format,
      nodes: indexed.nodes,
      from,
      root: from === null ? null : root,
      atMs,
      zxid,
    };
    const state = stateOf(newId(this.#ports.random), facts, root === null || root === '/' ? '' : root, nowMs);
    const source = fileSource({ file, edited }, indexed, { server: state.name, zxid: zxid ?? 0n, atMs: atMs ?? nowMs });
    this.#open.set(state.connectionId, { state, source });
    this.#tell('connections.changed', state);
    return state;
  }
}

/** As a connection that stands, can only be read, and has no session. */
function stateOf(connectionId: string, source: StillSource, chroot: string, nowMs: number): ConnectionState {
  const { file, zxid } = source;
  return {
    connectionId,
    source,
    chroot,
    // What is kept of its tabs and its tree goes by this.
    profileId: `file:${file}`,
    name: file.split(/[\\/]/).findLast((name) => name !== 'version-2' && name !== 'data') || file,
    colour: 'grey',
    environment: 'local',
    readOnly: true,
    servers: [],
    ensemble: { connectString: null, added: [], removed: [], unknownNames: [] },
    state: 'connected',
    server: null,
    sessionId: 0n,
    sessionTimeoutMs: 0,
    lastZxid: zxid ?? 0n,
    reason: null,
    sinceMs: nowMs,
    juteMaxBuffer: PROFILE_DEFAULTS.juteMaxBuffer,
    outdated: false,
    needsPerson: false,
    load: { inFlight: 0, queued: 0, watches: 0 },
    totals: { requests: 0, bytesOut: 0, bytesIn: 0 },
  };
}
