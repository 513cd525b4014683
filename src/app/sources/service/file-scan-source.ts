/** Provides the znodes of an export file or a data directory for a scan. */

import { serviceMessages } from '#core/messages/service.ts';
import { UsageError } from '#core/model/errors.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { JobController } from '#core/transfer/control.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import type { ExportInput, TransferPlatformUtils } from '#core/transfer/ports.ts';
import { extractSubtreeEntries } from '#core/transfer/read-subtree.ts';
import type { TransferSourceOrTarget } from '../../jobs/contract/jobs.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { ScanSource } from '../../shared/service/znodes/scan-source.ts';
import type { NodeSourceRegistry } from './source-registry.ts';

/**
 * Validates an export file and returns a scan source for it.
 *
 * @throws UsageError (BadExport, FileFailed) or CancelledError.
 */
export async function openFileScanSource(
  input: ExportInput,
  tools: TransferPlatformUtils,
  { signal }: JobController,
): Promise<ScanSource> {
  const checked = await validateExportFile(input, tools, () => throwIfCancelled(signal));
  const { root: exportedRoot, isPartial = false, excluded = [], skippedEphemerals = false, changes } = checked.metadata;
  return {
    endpoint: null,
    kinds: checked.metadata.kinds,
    acls: checked.metadata.acls,
    exportedRoot: exportedRoot === null || exportedRoot === '/' ? undefined : exportedRoot,
    isPartial: isPartial || excluded.length > 0 || skippedEphemerals || changes !== undefined,
    async *entries(root) {
      try {
        for await (const batch of extractSubtreeEntries(checked.records(), toRelativePath('/', root), null)) {
          yield batch;
          await tools.yieldToEventLoop();
        }
      } catch (error) {
        if (!(error instanceof UsageError) || error.code !== 'NotInFile' || (checked.metadata.root ?? '/') === '/')
          throw error;
        throw new UsageError(
          'NotInFile',
          serviceMessages.notInExport({ path: root, root: checked.metadata.root ?? '/' }),
        );
      }
    },
  };
}

/** Returns the scan source of an open export, or of a data directory at the point in time that it is shown at. */
export async function openOfflineScanSource(
  { ports, sources }: { readonly ports: Pick<PlatformAdapters, 'transfer'>; readonly sources: NodeSourceRegistry },
  { file, edited = false, at }: Extract<TransferSourceOrTarget, { kind: 'file' }>,
  control: JobController,
): Promise<ScanSource> {
  const { files, tools } = ports.transfer;
  return at === undefined
    ? openFileScanSource({ ...files.input(file), edited }, tools, control)
    : (await sources.files.pastTree(file, at, control.signal)).toScanSource();
}
