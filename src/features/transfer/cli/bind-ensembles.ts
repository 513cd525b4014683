/** Keeps a transfer command on the ensembles on which it started, across new sessions and `--resume`. */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { EnsembleFingerprint } from '#app/connections/contract/target.ts';
import { loadJobFingerprint } from '#app/history/node/archive-records.ts';
import { compareWithFingerprint, readEnsembleFingerprint } from '#core/client/ensemble-fingerprint.ts';
import { joinMessages, toEnglish, type MessageText } from '#core/base/keyed-message.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { replaceFileAtomically } from '#platform/files/replace-file.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import type { EnsembleSubtreeArgument } from './parsed-command.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

/** Makes each side store its ensemble's fingerprint in the job folder, and check later sessions against it. */
export function bindEnsembles(
  sides: TransferSourceAndTarget,
  folder: string,
  isResuming: boolean,
  stderr: (text: string) => void,
): TransferSourceAndTarget {
  const warn = (text: MessageText): void => stderr(`zooscope: warning: ${toEnglish(text)}\n`);
  return {
    ...sides,
    async createSource(side, which) {
      const source = await sides.createSource(side, which);
      const file = join(folder, `fingerprint-${which.toLowerCase()}.json`);
      if (!isResuming) await rm(file, { force: true });
      let fingerprint = await loadJobFingerprint(folder, which.toLowerCase());
      return {
        ...source,
        warn,
        async verify(client) {
          const match = await compareWithFingerprint(client, fingerprint);
          if (match === 'other') {
            const parts = [jobMessages.targetReplaced({ now: source.name }), 'To start over there, use --restart'];
            throw new UsageError('OtherEnsemble', joinMessages('sentence', parts));
          }
          if (match === 'same') return;
          if (fingerprint !== undefined) warn(jobMessages.targetUnproven({ now: source.name }));
          fingerprint = await readEnsembleFingerprint(client, side.path);
          await replaceFileAtomically(file, JSON.stringify(fingerprint)).catch((error: unknown) => {
            throw toFileError(file, error);
          });
        },
      };
    },
  };
}

/** Returns whether the target is provably another ensemble than the one with this fingerprint. */
export async function isTargetReplaced(
  sides: TransferSourceAndTarget,
  to: EnsembleSubtreeArgument,
  fingerprint: EnsembleFingerprint | undefined,
): Promise<boolean> {
  if (fingerprint === undefined) return false;
  const source = await sides.createSource(to, 'TO');
  const connection = new TransferEnsembleConnection(source, nodeJsClock, new AbortController().signal, {});
  try {
    await connection.prepare();
    return (await connection.read((client) => compareWithFingerprint(client, fingerprint))) === 'other';
  } finally {
    await connection.close();
  }
}
