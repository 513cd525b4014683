/** Runs `zooscope backup list`. */

import { resolve } from 'node:path';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { UsageError } from '#core/model/errors.ts';
import { backupArchiveErrors } from '../contract/archive-errors.ts';
import { isDamaged, isFileSourceKind, lacksLogs, listArchivedFiles } from '../core/manifest.ts';
import { computeRecoveryOverview, type RecoveryOverview } from '../core/recovery-windows.ts';
import { readArchiveState, type ArchiveState } from '../node/archive-documents.ts';
import type { RunStatus } from '../core/run-status.ts';
import { isRunActive } from '../node/run-liveness.ts';
import { formatArchive } from './format-archive.ts';
import type { ListTask } from './list-command.ts';

/** Leaves out the hook's progress, which only the next run needs. */
const toStatusReport = ({ hookedSerial: _forTheNextRun, ...status }: RunStatus) => status;

function toReport({ manifest, status, verification }: ArchiveState, overview: RecoveryOverview) {
  const files = listArchivedFiles(manifest);
  return {
    source: manifest.source,
    pointInTime: isFileSourceKind(manifest.source.kind) && !lacksLogs(manifest),
    encrypted: manifest.recipients.length > 0,
    files: files.length,
    bytes: files.reduce((sum, { bytes }) => sum + bytes, 0),
    windows: overview.windows.map(({ first, last, exact, provisionalFromZxid }) => ({
      first,
      last,
      exact,
      provisionalFromZxid,
    })),
    damaged: files.filter(isDamaged).map(({ path }) => path),
    gaps: overview.gaps,
    provisionalFromZxid: overview.provisionalFromZxid,
    snapshots: manifest.snapshots.map(({ path, bytes, zxid, exactZxid, timeMs, znodes }) => ({
      path,
      bytes,
      zxid,
      exactZxid,
      timeMs,
      znodes,
    })),
    exports: manifest.exports.map(({ path, bytes, timeMs, znodes, unreadable, maskedAcls = 0, consistentZxid }) => ({
      path,
      bytes,
      timeMs,
      znodes,
      unreadable,
      maskedAcls,
      consistentZxid,
    })),
    running: isRunActive(status, Date.now()),
    status: status && toStatusReport(status),
    lastVerification: verification?.results.at(-1) ?? null,
    lastVerifiedRestore: verification?.lastVerified ?? null,
  };
}

export async function runListCommand({ archive, json }: ListTask, { deps }: CliRunContext): Promise<number> {
  try {
    const state = await readArchiveState(archive);
    if (state === null) throw new UsageError('BadDataDirectory', backupArchiveErrors.notAnArchive({ path: archive }));
    const overview = computeRecoveryOverview(state.manifest);
    deps.stdout(
      json
        ? toJsonOutputLine({ archive: resolve(archive), ...toReport(state, overview) })
        : formatArchive(state, overview, Date.now()),
    );
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    deps.reportError(error);
    return EXIT_USAGE;
  }
}
