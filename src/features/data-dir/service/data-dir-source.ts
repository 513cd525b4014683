/** Presents a data directory as a read-only source that shows the tree at the selected point in time. */

import type { ReadInfo } from '../../../app/contract/shapes.ts';
import type { StillSource } from '../../../app/contract/sources.ts';
import { ErrorCode } from '../../../core/model/error-code.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import type { Stat } from '../../../core/model/stat.ts';
import type { PastTree } from '../core/past-tree.ts';
import { relativePath } from '../../../core/transfer/order.ts';
import type { OpenDataDir } from './open-data-dir.ts';
import { plainData } from '../../../app/service/util/plain-bytes.ts';
import { namesVector, NO_RIGHTS } from '../../../app/service/sources/file-source.ts';
import type { Source } from '../../../app/service/sources/source.ts';

/** @param name The name that is reported in place of a server for each read. */
export function dataDirSource(name: string, open: OpenDataDir): Source {
  const readOf = ({ zxid, atMs }: PastTree): ReadInfo => ({ server: name, zxid, atMs });
  const withNode = <T>(
    path: string,
    answer: (found: { stat: Stat; read: ReadInfo }, tree: PastTree['tree']) => T,
  ): Promise<T> =>
    open.inTurn((past) => {
      const stat = past.tree.stat(path);
      if (stat === undefined) throw new KeeperError(ErrorCode.NoNode, path);
      return answer({ stat, read: readOf(past) }, past.tree);
    });
  return {
    children: (path, { wideAbove }) =>
      withNode(path, (found, tree) => {
        const count = found.stat.numChildren;
        return wideAbove !== null && count > wideAbove
          ? { kind: 'wide', count, ...found }
          : { kind: 'listed', count, names: namesVector(tree.children(path) ?? []), ...found };
      }),
    rows: (paths) =>
      open.inTurn(({ tree }) =>
        paths.map((path) => {
          const stat = tree.stat(path);
          return stat === undefined
            ? { stat: null, locked: null, error: 'NoNode' }
            : { stat, locked: false, error: null };
        }),
      ),
    read: (path) =>
      withNode(path, (found, tree) => ({ path, data: plainData(tree.node(path)?.data ?? null), ...found })),
    stat: (path) =>
      open.inTurn((past) => {
        const stat = past.tree.stat(path);
        return stat === undefined ? null : { stat, read: readOf(past) };
      }),
    acl: (path) =>
      withNode(path, (found, tree) => ({
        path,
        acl: [...(tree.summary(path)?.acl ?? [])],
        rights: NO_RIGHTS,
        identities: null,
        masked: false,
        ...found,
      })),
    side: (path) => ({ kind: 'file', file: open.dir.files.path, below: relativePath('/', path), at: open.shown.zxid }),
  };
}

/** Describes an open data directory for the UI. */
export function dataDirFacts({ dir, shown, openedMs }: OpenDataDir): StillSource {
  const { nodes, atMs, zxid, precision } = shown;
  return {
    kind: 'file',
    format: 'dataDir',
    can: { write: false, watch: false, acls: true, servers: false },
    file: dir.files.path,
    bytes: dir.files.files.reduce((sum, { bytes }) => sum + bytes, 0),
    from: null,
    root: null,
    nodes,
    atMs,
    zxid,
    dataDir: {
      snapshots: dir.snapshots.length,
      logs: dir.logs.length,
      precision,
      openedMs,
      suspectLogs: [...dir.suspectLogs],
      suspectSource: shown.findSuspectSource(dir)?.name ?? null,
    },
  };
}
