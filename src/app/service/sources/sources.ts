/** All that is open and has nodes in it, by the id that views know it by; and the handlers of everything that reads them. */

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

  /** @throws UsageError UnknownConnection */
  get(connectionId: string): Source {
    return this.files.find(connectionId)?.source ?? liveSource(this.#parts, this.#parts.connections.get(connectionId));
  }

  /** Whether it can only be read; null where nothing of that id is open. */
  guard(connectionId: string): { readonly readOnly: boolean } | null {
    return this.files.find(connectionId)?.state ?? this.#parts.connections.find(connectionId) ?? null;
  }

  /**
   * A work whose sides are what their sources are: a job on an opened file is a job on that file, and goes on when the
   * file is closed here.
   *
   * @throws UsageError UnknownConnection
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
