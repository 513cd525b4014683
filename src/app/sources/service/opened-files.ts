/**
 * Tracks the open export files and data directories. The UI browses each of them like a connection to an ensemble. If
 * two windows open the same file at the same time, it is opened only once.
 */

import { invariant } from '#core/base/invariant.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { PROFILE_DEFAULTS, type ConnectionState } from '../../connections/contract/connections.ts';
import type { OfflineSourceMetadata } from '../contract/sources.ts';
import type { SessionChangeSelector } from '../../jobs/contract/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import { createThrottle } from '#core/tasks/throttle.ts';
import { indexExportFile, type IndexedExportFile } from '#core/transfer/format/index-file.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import { createExportFileSource, type ExportFileRef } from './file-source.ts';
import { KeptTree } from './kept-tree.ts';
import type { ZnodeTreeSource } from '../../shared/service/znodes/node-source.ts';
import type { HistoricalTree, DisplayedPointInTime, OfflineSourceProvider } from './source-provider.ts';

/** The maximum number of open files. The index of each file (without znode data) is held in memory. */
export const MAX_OPEN_FILES = 16;
const PROGRESS_INTERVAL_MS = 200;

export interface FileBackedConnection {
  readonly state: ConnectionState;
  readonly source: ZnodeTreeSource;
  /** The point in time that a data directory is shown at. Absent for an export file. */
  readonly pointInTime?: DisplayedPointInTime;
  /** Releases the file's resources when the user closes it. */
  readonly close?: () => void;
}

/** A data directory that a `OfflineSourceProvider` has opened. */
export interface OpenedDataDirectory extends Required<Pick<FileBackedConnection, 'pointInTime' | 'close'>> {
  readonly info: OfflineSourceMetadata;
  readonly openedMs: number;
  /**
   * Creates the source from which the UI reads znodes.
   *
   * @param name The name under which the app shows the directory.
   */
  createSource(name: string): ZnodeTreeSource;
}

export class OpenFileRegistry {
  readonly keptTree: KeptTree;
  readonly #ports: Pick<PlatformAdapters, 'transfer' | 'clock' | 'random'>;
  readonly #emit: ServiceEventEmitFn;
  readonly #open = new Map<string, FileBackedConnection>();
  #loadingCount = 0;
  #provider: OfflineSourceProvider | undefined;

  constructor(ports: Pick<PlatformAdapters, 'transfer' | 'clock' | 'random'>, emit: ServiceEventEmitFn) {
    this.#ports = ports;
    this.#emit = emit;
    this.keptTree = new KeptTree(ports.clock);
  }

  /**
   * Registers the provider that opens data directories. Only one provider may be registered, because a saved job does
   * not record which provider it needs when it is resumed.
   */
  registerProvider(provider: OfflineSourceProvider): void {
    invariant(this.#provider === undefined, 'a source provider is already registered');
    this.#provider = provider;
  }

  find(connectionId: string): FileBackedConnection | undefined {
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
  async open(entered: string, edited: boolean, signal: CancelSignal): Promise<ConnectionState> {
    const { files, tools } = this.#ports.transfer;
    const file = resolveEnteredPath(files, entered);
    const provider = (await this.#provider?.canOpen(file)) === true ? this.#provider : undefined;
    const bytes = provider === undefined ? await files.bytes(file) : 0;

    const existing = provider === undefined ? this.#findOpenExport(file, bytes) : undefined;
    if (existing !== undefined) return existing.state;
    if (this.#open.size + this.#loadingCount >= MAX_OPEN_FILES && this.#provider?.isOpen(file) !== true) {
      throw new UsageError('TooManyConnections', serviceMessages.tooManyFiles({ max: MAX_OPEN_FILES }), {
        key: 'reason.limit.files',
        params: { most: MAX_OPEN_FILES },
      });
    }

    let nodes = 0;
    const progress = createThrottle(this.#ports.clock, PROGRESS_INTERVAL_MS, () =>
      this.#emit('connections.openingFile', { file: entered, nodes }),
    );
    const onNodes = (count: number): void => {
      nodes = count;
      progress.request();
    };

    this.#loadingCount++;
    try {
      if (provider !== undefined) return await provider.open(file, { signal, onNodes });
      const indexed = await indexExportFile({ ...files.input(file), edited }, tools, signal, onNodes);
      return this.#findOpenExport(file, bytes)?.state ?? this.#addExport({ file, edited }, bytes, indexed);
    } finally {
      this.#loadingCount--;
      progress.stop();
    }
  }

  /** Closes a file. Returns false if no file with this ID is open. */
  close(connectionId: string): boolean {
    this.#open.get(connectionId)?.close?.();
    if (!this.#open.delete(connectionId)) return false;
    this.#emit('connections.closed', { connectionId });
    return true;
  }

  /** Adds or replaces the open data directory with this ID, and notifies every renderer. */
  publish(connectionId: string, file: OpenedDataDirectory): ConnectionState {
    const { info, openedMs, pointInTime, close } = file;
    const state = toConnectionState(connectionId, info, '', openedMs);
    this.#open.set(connectionId, { state, source: file.createSource(state.name), pointInTime, close });
    this.#emit('connections.changed', state);
    return state;
  }

  /**
   * Returns the tree of a data directory at a past point in time, for a job. The directory does not have to be open.
   */
  async pastTree(
    file: string,
    at: bigint | SessionChangeSelector,
    signal = createCancelSource().signal,
  ): Promise<HistoricalTree> {
    const provider = this.#provider;
    if (provider === undefined) throw new UsageError('BadDataDirectory', 'this build cannot read data directories');

    const load = (loading: CancelSignal): Promise<HistoricalTree> => provider.readTreeAt(file, at, loading);
    return await (this.keptTree.read(file, at, load) ?? load(signal));
  }

  /** Finds an open export by name and size. A different size means that the file has changed and must be read again. */
  #findOpenExport(file: string, bytes: number): FileBackedConnection | undefined {
    return [...this.#open.values()].find(({ state: { source } }) => source?.file === file && source.bytes === bytes);
  }

  #addExport({ file, edited }: ExportFileRef, bytes: number, indexed: IndexedExportFile): ConnectionState {
    const nowMs = this.#ports.clock.wallMs();
    const { format, source: from, root, atMs, zxid, acls, isRedacted } = indexed.metadata;
    const can = { write: false, watch: false, acls, servers: false };
    const sourceInfo: OfflineSourceMetadata = {
      kind: 'file',
      can,
      file,
      bytes,
      format,
      ...(isRedacted && { isRedacted }),
      nodes: indexed.nodes,
      from,
      root: from === null ? null : root,
      atMs,
      zxid,
    };
    const state = toConnectionState(
      createRandomId(this.#ports.random),
      sourceInfo,
      root === null || root === '/' ? '' : root,
      nowMs,
    );
    const source = createExportFileSource({ file, edited }, indexed, {
      server: state.name,
      zxid: zxid ?? 0n,
      atMs: atMs ?? nowMs,
    });
    this.#open.set(state.connectionId, { state, source });
    this.#emit('connections.changed', state);
    return state;
  }
}

/** Presents a file as a connection that is connected and read-only and has no session. */
function toConnectionState(
  connectionId: string,
  source: OfflineSourceMetadata,
  chroot: string,
  nowMs: number,
): ConnectionState {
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
    needsUserAction: false,
    load: { inFlight: 0, queued: 0, watches: 0 },
    totals: { requests: 0, bytesOut: 0, bytesIn: 0 },
  };
}
