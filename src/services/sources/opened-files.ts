/**
 * Exports that are open. In: names of files. Out: their nodes as sources, and their states beside those of connections.
 * Must hold: a file is gone through once, also where two views open it at the same time.
 */

import type { CancelSignal } from '../../base/signal.ts';
import type { ConnectionState } from '../../contract/connections.ts';
import { UsageError } from '../../model/errors.ts';
import { createThrottle } from '../../tasks/throttle.ts';
import { indexFile, type IndexedFile } from '../../transfer/format/index-file.ts';
import type { Tell } from '../context.ts';
import type { Ports } from '../ports.ts';
import { newId } from '../util/ids.ts';
import { fileSource, type FileName } from './file-source.ts';
import type { Source } from './source.ts';

/** Each is held in memory, without its data. */
export const FILES_MAX = 16;
const PROGRESS_INTERVAL_MS = 200;

export interface OpenedFile {
  readonly state: ConnectionState;
  readonly source: Source;
}

export class OpenedFiles {
  readonly #ports: Pick<Ports, 'transfer' | 'clock' | 'random'>;
  readonly #tell: Tell;
  readonly #open = new Map<string, OpenedFile>();

  constructor(ports: Pick<Ports, 'transfer' | 'clock' | 'random'>, tell: Tell) {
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
    if (!files.isAbsolute(file)) throw new UsageError('BadFileName', `${file} is no absolute path: it has to begin at the root of the disk`);
    const bytes = await files.bytes(file);
    const present = this.#present(file, bytes);
    if (present !== undefined) return present.state;
    if (this.#open.size >= FILES_MAX) {
      throw new UsageError('TooManyConnections', `${this.#open.size} files are open: close one of them`, { key: 'reason.limit.files', params: { most: FILES_MAX } });
    }
    let nodes = 0;
    const progress = createThrottle(this.#ports.clock, PROGRESS_INTERVAL_MS, () => this.#tell('connections.openingFile', { file, nodes }));
    try {
      const indexed = await indexFile({ ...files.input(file), edited }, tools, signal, (count) => {
        nodes = count;
        progress.request();
      });
      return this.#present(file, bytes)?.state ?? this.#take({ file, edited }, bytes, indexed);
    } finally {
      progress.stop();
    }
  }

  /** @returns whether there was such a file */
  close(connectionId: string): boolean {
    if (!this.#open.delete(connectionId)) return false;
    this.#tell('connections.closed', { connectionId });
    return true;
  }

  /** One of another size is another file by now, and is read anew. */
  #present(file: string, bytes: number): OpenedFile | undefined {
    return [...this.#open.values()].find(({ state: { source } }) => source?.file === file && source.bytes === bytes);
  }

  #take({ file, edited }: FileName, bytes: number, indexed: IndexedFile): ConnectionState {
    const nowMs = this.#ports.clock.wallMs();
    const state = stateOf(newId(this.#ports.random), file, bytes, indexed, nowMs);
    const { atMs, zxid } = indexed.facts;
    const source = fileSource({ file, edited }, indexed, { server: state.name, zxid: zxid ?? 0n, atMs: atMs ?? nowMs });
    this.#open.set(state.connectionId, { state, source });
    this.#tell('connections.changed', state);
    return state;
  }
}

/** As a connection that stands, can only be read, and has no session. */
function stateOf(connectionId: string, file: string, bytes: number, { facts, nodes }: IndexedFile, nowMs: number): ConnectionState {
  const { format, source: from, root, atMs, zxid, acls } = facts;
  return {
    connectionId,
    source: { kind: 'file', can: { write: false, watch: false, acls, servers: false }, file, bytes, format, nodes, from, root: from === null ? null : root, atMs, zxid },
    // What is kept of its tabs and its tree goes by this.
    profileId: `file:${file}`,
    name: file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1),
    colour: 'grey', environment: 'local', readOnly: true,
    chroot: root === null || root === '/' ? '' : root,
    servers: [], ensemble: { connectString: null, added: [], removed: [], unknownNames: [] },
    state: 'connected', server: null, sessionId: 0n, sessionTimeoutMs: 0, lastZxid: zxid ?? 0n, reason: null, sinceMs: nowMs,
    juteMaxBuffer: 0, outdated: false, needsPerson: false,
    load: { inFlight: 0, queued: 0, watches: 0 }, totals: { requests: 0, bytesOut: 0, bytesIn: 0 },
  };
}
