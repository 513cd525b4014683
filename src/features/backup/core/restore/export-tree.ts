/** Loads an export into a server's database, so that it can be browsed and restored like a snapshot. */

import { EMPTY_BYTES } from '#core/base/bytes.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { getParentPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { ExportHeader } from '#core/transfer/format/layout.ts';
import type { ExportStreamItem } from '#core/transfer/format/read.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import type { TreeOmissions } from '#features/data-dir/core/ports.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';

export interface ExportTree {
  readonly database: ZkDatabase;
  /** The number of znodes in the export. */
  readonly znodes: number;
  readonly omissions: TreeOmissions;
}

/** Returns the absolute path of the export's root, which is empty for `/`. A server's files have no chroot. */
function getAbsoluteRoot({ source, root }: ExportHeader): string {
  const parsed = tryParseConnectString(source);
  return `${parsed.ok ? parsed.target.chroot : ''}${root}`.replace(/\/+$/, '');
}

/** @throws UsageError BadExport if the export is invalid. */
export async function loadExportTree(items: AsyncIterable<ExportStreamItem>): Promise<ExportTree> {
  const database = new ZkDatabase({ extendedTypes: true, digestEnabled: false });
  const aclKeys = new Map([[JSON.stringify(OPEN_ACL), -1n]]);
  const add = (path: string, { data, acl, stat }: Pick<NodeRecord, 'data' | 'acl' | 'stat'>): void => {
    const aclText = JSON.stringify(acl ?? OPEN_ACL);
    const aclKey = aclKeys.get(aclText) ?? BigInt(aclKeys.size);
    if (!aclKeys.has(aclText)) database.addAcl({ key: aclKey, acl: acl ?? OPEN_ACL });
    aclKeys.set(aclText, aclKey);
    // A client sees twice the stored cversion, minus the number of children (DataNode.copyStat).
    const cversion = ((stat?.cversion ?? 0) + (stat?.numChildren ?? 0)) >>> 1;
    const empty = {
      czxid: 0n,
      mzxid: 0n,
      pzxid: 0n,
      ctime: 0n,
      mtime: 0n,
      version: 0,
      aversion: 0,
      ephemeralOwner: 0n,
    };
    database.addNode({ ...(stat ?? empty), cversion, path: encodeUtf8(path), data, aclKey });
  };
  let root = '';
  let znodes = 0;
  let maskedAcls = 0;
  let unreadable = 0;
  const missing = new Map<string, number>();
  for await (const item of items) {
    if (item.kind === 'header') {
      root = getAbsoluteRoot(item.header);
      for (const path of listPathsFromRoot(root || '/').slice(0, -1))
        add(path === '/' ? '' : path, { data: EMPTY_BYTES, acl: null, stat: null });
    } else if (item.kind === 'nodes') {
      for (const node of item.nodes) {
        const path = node.path === '' ? root : `${root}/${node.path}`;
        add(path, node);
        countMissingChildren(missing, path || '/', node.stat?.numChildren ?? 0);
      }
      znodes += item.nodes.length;
      maskedAcls += item.nodes.filter(({ aclMasked }) => aclMasked).length;
    } else {
      unreadable = item.trailer.left.unreadable;
      // The server's own subtree is no loss.
      if (item.trailer.left.system > 0) countMissingChildren(missing, '/zookeeper', 0);
    }
  }
  // The highest possible zxid makes a snapshot include the znodes that were created during the export.
  database.finish((1n << 63n) - 1n, null);

  // Unless a read was denied, each missing child is ephemeral. The ancestors of a chroot can have any other children.
  const children = unreadable > 0 ? missing : new Map<string, number>();
  const ephemerals = unreadable > 0 ? new Map<string, number>() : missing;
  for (const path of listPathsFromRoot(root || '/').slice(0, -1)) children.set(path, 1);
  return { database, znodes, omissions: { root: root || '/', unreadable, maskedAcls, children, ephemerals } };
}

/** Adds a znode's children to the missing ones, and removes the znode itself from those of its parent. */
function countMissingChildren(missing: Map<string, number>, path: string, numChildren: number): void {
  if (numChildren > 0) missing.set(path, numChildren);

  const parent = getParentPath(path) ?? '';
  const left = (missing.get(parent) ?? 0) - 1;
  if (left > 0) missing.set(parent, left);
  else missing.delete(parent);
}
