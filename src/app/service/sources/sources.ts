/** Looks up open connections and files by the id that the UI uses, and handles all calls that read znodes from them. */

import type { TransferSide, TransferWork } from '../../contract/jobs.ts';
import type { IdentityParts } from '../acl/identities.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { Ports } from '../ports.ts';
import { readBriefs } from '../nodes/brief.ts';
import { countNodes } from './count-nodes.ts';
import { liveSource } from './live-source.ts';
import { OpenedFiles } from './opened-files.ts';
import type { Source } from './source.ts';

export interface SourcesParts extends IdentityParts {
  readonly ports: Pick<Ports, 'transfer' | 'clock' | 'random'>;
  readonly connections: ConnectionsService;
  readonly tell: Tell;
}

export class Sources {
  readonly #parts: SourcesParts;
  readonly files: OpenedFiles;

  constructor(parts: SourcesParts) {
    this.#parts = parts;
    this.files = new OpenedFiles(parts.ports, parts.tell);
  }

  /** @throws UsageError UnknownConnection if no connection or file with this id is open. */
  get(connectionId: string): Source {
    return this.files.find(connectionId)?.source ?? liveSource(this.#parts, this.#parts.connections.get(connectionId));
  }

  /** Returns whether a source is read-only, or null if no source with this id is open. */
  guard(connectionId: string): { readonly readOnly: boolean } | null {
    return this.files.find(connectionId)?.state ?? this.#parts.connections.find(connectionId) ?? null;
  }

  /**
   * Replaces each side of a job that refers to an open file with the file itself, so that the job continues after the
   * file is closed in the UI.
   *
   * @throws UsageError UnknownConnection if a side is not open.
   */
  workOn<W extends TransferWork>(work: W): W {
    const side = (each: TransferSide): TransferSide =>
      each.kind === 'live' ? this.get(each.connectionId).side(each.path) : each;
    if (work.kind === 'compare') return { ...work, a: side(work.a), b: side(work.b) };
    if (work.kind === 'export' && this.files.find(work.connectionId)?.pointInTime !== undefined)
      return { ...work, from: this.get(work.connectionId).side(work.path) };
    return work.kind === 'write' ? { ...work, from: side(work.from) } : work;
  }
}

type Names =
  | 'tree.children'
  | 'tree.stats'
  | 'tree.countNodes'
  | 'node.briefs'
  | 'node.read'
  | 'node.stat'
  | 'acl.read'
  | 'connections.list'
  | 'connections.close'
  | 'connections.openFile';

export function sourceHandlers(sources: Sources, connections: ConnectionsService): HandlersOf<Names> {
  const { files } = sources;
  return {
    'tree.children': ({ connectionId, path, wideAbove, watch }, { signal }) =>
      sources.get(connectionId).children(path, { wideAbove, watch }, signal),
    'tree.stats': ({ connectionId, paths }, { signal }) => sources.get(connectionId).rows(paths, signal),
    'tree.countNodes': async ({ connectionId, path }, { signal }) => ({
      nodes: await countNodes(files, connections, connectionId, path, signal),
    }),
    'node.briefs': ({ connectionId, paths }, { signal }) => readBriefs(sources.get(connectionId), paths, signal),
    'node.read': ({ connectionId, path, watch, newest }, { signal }) =>
      sources.get(connectionId).read(path, watch, signal, newest),
    'node.stat': ({ connectionId, path }, { signal }) => sources.get(connectionId).stat(path, signal),
    'acl.read': ({ connectionId, path }, { signal }) => sources.get(connectionId).acl(path, signal),
    'connections.list': () => [...connections.list(), ...files.list()],
    'connections.openFile': ({ file, edited = false }, { signal }) => files.open(file, edited, signal),
    'connections.close': async ({ connectionId }) => {
      if (!files.close(connectionId)) await connections.close(connectionId);
      return null;
    },
  };
}
