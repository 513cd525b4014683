/** Opens the list of the exports and added files in a data directory. */

import { createNodeExportFiles } from '#platform/transfer/export-files.ts';
import { Trash } from '#platform/files/trash.ts';
import { createMultiProcessLogFolder } from '#platform/transfer/shared-log.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { SharedAppendLog } from '../../shared/service/ports.ts';
import { KnownFiles } from '../service/known-files.ts';

export const openKnownFilesLog = (dataDirectory: string): SharedAppendLog =>
  createMultiProcessLogFolder(dataDirectory).log('known-files.log');

export function openKnownFiles(dataDirectory: string): KnownFiles {
  const files = createNodeExportFiles(dataDirectory, new Trash(dataDirectory));
  return new KnownFiles({ log: openKnownFilesLog(dataDirectory), files, tools: nodeJsTransferPlatformUtils });
}
