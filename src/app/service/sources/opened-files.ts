/**
 * Tracks the open export files and data directories. Each is presented as a source of znodes, with a state like that of
 * a connection. A file is opened only once, even if two renderers request it at the same time.
 */

import { invariant } from '../../../core/base/invariant.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { PROFILE_DEFAULTS, type ConnectionState } from '../../contract/connections.ts';
import type { StillSource } from '../../contract/sources.ts';
import type { SessionDeeds } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import { createThrottle } from '../../../core/tasks/throttle.ts';
import { indexFile, type IndexedFile } from '../../../core/transfer/format/index-file.ts';
import type { Tell } from '../context.ts';
import type { Ports } from '../ports.ts';
import { newId } from '../util/ids.ts';
import { fileSource, type FileName } from './file-source.ts';
import type { Source } from './source.ts';
import type { HistoricalTree, PointInTime, SourceProvider } from './source-provider.ts';

/** The number of open files is limited because the index of each (without znode data) is held in memory. */
export const FILES_MAX = 16;
const PROGRESS_INTERVAL_MS = 200;

export interface OpenedFile {
  readonly state: ConnectionState;
  readonly source: Source;
  /** Absent for an export. */
  readonly pointInTime?: PointInTime;
  /** Releases the file's resources when the user closes it. */
  readonly close?: () => void;
}

/** What a provider has opened. */
export interface ProvidedFile extends Required<Pick<OpenedFile, 'pointInTime' | 'close'>> {
  readonly info: StillSource;
  readonly openedMs: number;
  /** @param name the name under which the app shows the file */
  createSource(name: string): Source;
}

export class OpenedFiles {
  readonly #ports: Pick<Ports, 'transfer' | 'clock' | 'random'>;
  readonly #tell: Tell;
  readonly #open = new Map<string, OpenedFile>();
  #beingRead = 0;
  #provider: SourceProvider | undefined;

  constructor(ports: Pick<Ports, 'transfer' | 'clock' | 'random'>, tell: Tell) {
    this.#ports = ports;
    this.#tell = tell;
  }

  /** There is at most one provider, because a stored job names only its file and not the provider. */
  registerProvider(provider: SourceProvider): void {
    invariant(this.#provider === undefined, 'a source provider is already registered');
    this.#provider = provider;
  }

  find(connectionId: string): OpenedFile | undefined {
    return this.#open.get(connectionId);
  }

  list(): ConnectionState[] {
    return [...this.#open.values()].map(({ state }) => state);
  }

  /**
   * Opens an export file or a data directory.
   *
   * @param edited Whether to accept a file that was edited after the export.
   * @throws UsageError BadFileName, FileFailed, BadExport (with the line number), TooManyNodes or TooManyConnections.
   * @throws CancelledError if the signal is aborted.
   */
  async open(file: string, edited: boolean, signal: CancelSignal): Promise<ConnectionState> {
    const { files, tools } = this.#ports.transfer;
    if (!files.isAbsolute(file))
      throw new UsageError('BadFileName', `${file} is no absolute path: it has to begin at the root of the disk`);
    const provider = (await this.#provider?.canOpen(file)) === true ? this.#provider : undefined;
    const bytes = provider === undefined ? await files.bytes(file) : 0;
    const present = provider === undefined ? this.#present(file, bytes) : undefined;
    if (present !== undefined) return present.state;
    if (this.#open.size + this.#beingRead >= FILES_MAX && this.#provider?.isOpen(file) !== true) {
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
      if (provider !== undefined) return await provider.open(file, { signal, onNodes });
      const indexed = await indexFile({ ...files.input(file), edited }, tools, signal, onNodes);
      return this.#present(file, bytes)?.state ?? this.#take({ file, edited }, bytes, indexed);
    } finally {
      this.#beingRead--;
      progress.stop();
    }
  }

  /** @returns Whether a file with this id was open. */
  close(connectionId: string): boolean {
    this.#open.get(connectionId)?.close?.();
    if (!this.#open.delete(connectionId)) return false;
    this.#tell('connections.closed', { connectionId });
    return true;
  }

  /** Adds a provider's file, or replaces the file that has this id, and notifies every view. */
  publish(connectionId: string, file: ProvidedFile): ConnectionState {
    const { info, openedMs, pointInTime, close } = file;
    const state = stateOf(connectionId, info, '', openedMs);
    this.#open.set(connectionId, { state, source: file.createSource(state.name), pointInTime, close });
    this.#tell('connections.changed', state);
    return state;
  }

  /** The tree of a job's side, also when its directory is not open any more. @throws as SourceProvider.readTreeAt */
  async pastTree(file: string, at: bigint | SessionDeeds, signal = createCancel().signal): Promise<HistoricalTree> {
    if (this.#provider === undefined) throw new UsageError('BadDataDirectory', 'data directories cannot be read here');
    return await this.#provider.readTreeAt(file, at, signal);
  }

  /** Finds an open export by name and size. A different size means that the file has changed and must be read again. */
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

/** Presents a file as a connection that is connected and read-only and has no session. */
function stateOf(connectionId: string, source: StillSource, chroot: string, nowMs: number): ConnectionState {
  const { file, zxid } = source;
  return {
    connectionId,
    source,
    chroot,
    // The UI stores the file's tabs and tree state under this id.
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
