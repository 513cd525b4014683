/** Provides the znodes of an export file for a search or for a space usage report. */

import { serviceMessages } from '#core/messages/service.ts';
import { UsageError } from '#core/model/errors.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { JobController } from '#core/transfer/control.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import type { ExportInput, TransferPlatformUtils } from '#core/transfer/ports.ts';
import { extractSubtreeEntries } from '#core/transfer/read-subtree.ts';
import type { ScanSource } from '#app/shared/service/znodes/scan-source.ts';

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
  return {
    endpoint: null,
    kinds: checked.metadata.kinds,
    acls: checked.metadata.acls,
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
