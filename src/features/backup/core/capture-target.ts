/** Stores the snapshots and exports of a source that has no transaction logs. */

import type { ZooKeeper } from '#core/client/api.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId, getZxidEpoch } from '#core/model/zxid.ts';
import { formatSnapshotFileName } from '#server/log/file-names.ts';
import { backupRunErrors } from '../contract/run-errors.ts';
import { compareArchiveWithEnsemble, hasSameChroot, readArchiveFingerprint } from './archive-identity.ts';
import type { CopyDeps } from './copy/context.ts';
import { addSnapshot } from './copy/copy-snapshots.ts';
import { scanSnapshot } from './copy/snapshot-scanner.ts';
import { isDamaged, type ArchivedExport } from './manifest.ts';
import { contradictsArchive } from './same-history.ts';
import type { CaptureTarget, ExportSummary } from './source.ts';
import { withPendingFile, type ArchiveStore } from './store.ts';

async function checkSameOrigin(source: string, client: ZooKeeper, { store, signal, emit }: CopyDeps): Promise<void> {
  const { manifest } = store;
  const identity = await compareArchiveWithEnsemble({ manifest }, client, signal);
  const previous = manifest.source.label;
  if (identity === 'other' || (identity === 'doubtful' && source !== previous) || !hasSameChroot(manifest, client))
    throw new UsageError('OtherEnsemble', backupRunErrors.otherExports({ source }));
  if (identity !== 'same' && source !== previous)
    emit({ event: 'warning', message: backupRunErrors.exportsUncompared({ source, previous }) });
}

/** Whether a stored export has everything that a new one has, and can be read in the same way. */
async function canReplaceNewExport(store: ArchiveStore, stored: ArchivedExport, next: ExportSummary): Promise<boolean> {
  const isEqual = next.statDigest !== undefined && next.statDigest === stored.statDigest;
  if (!isEqual || next.unreadable !== stored.unreadable) return false;
  if (next.consistentZxid !== undefined && stored.consistentZxid === undefined) return false;

  // A follower can verify only the files that its temporary identity decrypts.
  const isReadable = store.hasCurrentKeys(stored) && stored.temporaryRecipient === store.temporaryRecipient;
  return isReadable && !isDamaged(stored) && store.isIntact(stored, 'checksum');
}

export function createCaptureTarget(label: string, deps: CopyDeps): CaptureTarget {
  const { store, clock, onCopied } = deps;
  let { fingerprint, highestEpoch } = store.manifest;
  return {
    async checkEnsemble(client) {
      if (store.manifest.exports.length > 0) await checkSameOrigin(label, client, deps);
      fingerprint = (await readArchiveFingerprint(client)) ?? fingerprint;
      highestEpoch = Math.max(highestEpoch, getZxidEpoch(client.lastZxid));
    },
    addSnapshot: (zxid, chunks) =>
      withPendingFile(store, async (file) => {
        const name = formatSnapshotFileName(zxid);
        const scan = await scanSnapshot(
          (async function* () {
            for await (const chunk of chunks) {
              await file.write(chunk);
              onCopied(name, chunk.length);
              yield chunk;
            }
          })(),
        );
        if (typeof scan === 'string')
          throw new UsageError('SnapshotCorrupt', backupRunErrors.damagedDownload({ source: label }));
        const { znodes, oldestZnode, newestZxid } = scan;
        const details = {
          zxid,
          exactZxid: newestZxid > zxid ? newestZxid : zxid,
          timeMs: clock.wallMs(),
          znodes,
          oldestZnode,
        };
        const latest = store.manifest.snapshots.at(-1);
        if (latest !== undefined && contradictsArchive(store.manifest, zxid, oldestZnode))
          throw new UsageError(
            'OtherEnsemble',
            backupRunErrors.otherHistory({ source: label, zxid: formatHexId(latest.zxid) }),
          );
        // An idle server sends the same state again. The earlier copy has the time since which that state is valid.
        const isKnown = latest?.zxid === zxid && latest.temporaryRecipient === store.temporaryRecipient;
        if (isKnown && (await store.isIntact(latest, 'checksum'))) return;
        if (latest?.zxid === zxid) details.timeMs = latest.timeMs;
        await file.commit(name, (stored, manifest) => addSnapshot(manifest, { ...stored, ...details }));
      }),
    addExport: (extension, produce) =>
      withPendingFile(store, async (file) => {
        const counts = await produce(async (bytes) => {
          await file.write(bytes);
          onCopied('export', bytes.length);
        });
        const timeMs = clock.wallMs();

        const latest = store.manifest.exports.at(-1);
        if (latest !== undefined && (await canReplaceNewExport(store, latest, counts))) {
          const exports = [...store.manifest.exports.slice(0, -1), { ...latest, confirmedMs: timeMs }];
          return store.commit({ ...store.manifest, fingerprint, highestEpoch, exports });
        }

        await file.commit(`export.${Math.floor(timeMs / 1000)}.${extension}`, (stored, manifest) => ({
          ...manifest,
          fingerprint,
          highestEpoch,
          exports: [...manifest.exports, { ...stored, timeMs, ...counts }],
        }));
      }),
  };
}
