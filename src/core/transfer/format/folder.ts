/** Converts the files of a plain folder to the records of an export. */

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { invariant } from '../../base/invariant.ts';
import type { ExportInput, FolderStrays, TransferPlatformUtils } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { ExportFileMetadata } from '../source.ts';
import {
  createImpliedParentRecord,
  createThirdPartyZnodeRecord,
  ExportNodeSorter,
} from '../third-party/node-sorter.ts';

/** @throws UsageError BadExport or FileFailed. */
export async function readExportFolder(
  { folder }: ExportInput,
  tools: TransferPlatformUtils,
  onNodes: (nodes: number) => void,
): Promise<{
  readonly metadata: ExportFileMetadata;
  readonly records: readonly NodeRecord[];
  readonly strays: FolderStrays;
}> {
  invariant(folder !== undefined, 'the input is not a folder');
  const { nodes, isPartial, excluded, strays } = await folder.read(onNodes);
  const sorter = new ExportNodeSorter(tools);
  for (const { path, data, isStray, hasGitLineEndings, hasLocalCrlf } of nodes) {
    // Solr stores in the root of a configset whether it is trusted, and its own upload keeps that data.
    const record =
      path === '' && data === null
        ? createImpliedParentRecord(path)
        : createThirdPartyZnodeRecord(path, data ?? EMPTY_BYTES);
    sorter.add({
      record: {
        ...record,
        ...(isStray && { isStray }),
        ...(hasGitLineEndings && { hasGitLineEndings }),
        ...(hasLocalCrlf && { hasLocalCrlf }),
        ...(data === null && { lacksData: true }),
      },
      line: 0,
    });
  }
  const metadata = {
    format: 'dir',
    source: null,
    root: null,
    atMs: null,
    zxid: null,
    kinds: false,
    acls: false,
  } as const;
  return {
    metadata: { ...metadata, ...(isPartial && { isPartial }), ...(excluded && { excluded }) },
    records: await sorter.toSortedRecords(),
    strays,
  };
}
