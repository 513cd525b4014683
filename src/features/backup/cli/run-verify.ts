/** Runs `zooscope backup verify`. */

import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { formatByteSize, formatQuantity } from '#core/base/units.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { EXIT_FAILED, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { readVerificationRecord } from '../node/archive-documents.ts';
import { checkArchive, verifyArchive, type VerificationReport } from '../node/verify-archive.ts';
import { EXIT_INCOMPLETE, runArchiveWork, type ArchiveWorkControl } from './run-archive-work.ts';
import type { VerifyTask } from './verify-restore-commands.ts';

function formatReport(report: VerificationReport): string {
  const { outcome, files, bytes, bases, transactions, digestsCompared, replayed, problems } = report;
  if (outcome === 'failed')
    return `${problems.map(({ message }) => `${toSingleLine(message)}\n`).join('')}Verification FAILED with ${formatQuantity(problems.length, 'problem')}.\n`;
  const checksums = `The checksums of ${formatQuantity(files, 'file')} (${formatByteSize(bytes)}) match.\n`;
  if (outcome === 'checksumsOnly')
    return `${checksums}The restore was NOT verified, because the archive is encrypted. Specify its age identity file with --identity.\n`;
  if (outcome === 'incomplete')
    return `${checksums}The restore was NOT verified, because the newest export lacks znodes or the password hashes of ACLs. Back up with credentials that have READ and ADMIN permission. zooscope backup list shows any complete exports.\n`;
  if (replayed === null)
    return `${checksums}Verified: restored ${formatQuantity(bases, 'export')}. Exports have no digests.\n`;
  const digests =
    digestsCompared === 0
      ? 'The server wrote no digests to compare.'
      : `Compared ${formatQuantity(digestsCompared, 'digest')} without a mismatch.`;
  return `${checksums}Verified: restored ${formatQuantity(bases, 'snapshot')} and replayed ${formatQuantity(transactions, 'transaction')}, from zxid ${formatHexId(replayed.firstZxid)} to ${formatHexId(replayed.lastZxid)}. ${digests}\n`;
}

/** Verifies for the follower that has started this process. The follower records the result. */
async function verifyForFollower(archive: string, { signal }: ArchiveWorkControl): Promise<VerificationReport> {
  // The end of the input means that the follower is gone.
  const input = createInterface({ input: process.stdin }).once('close', () => process.exit(EXIT_FAILED));
  const identity = await new Promise<string>((done) => input.once('line', done));
  const previous = (await readVerificationRecord(archive))?.results.at(-1);
  const verifiedZxid =
    previous?.outcome === 'verified' || previous?.outcome === 'incomplete' ? (previous.replayed?.lastZxid ?? 0n) : null;
  return checkArchive(archive, { signal, automatic: { identity: identity === '' ? null : identity, verifiedZxid } });
}

export function runVerifyCommand(task: VerifyTask, context: CliRunContext): Promise<number> {
  const { archive, identity: identityFile, automatic = false, json = false } = task;
  const { stdout, stderr } = context.deps;
  return runArchiveWork('verifying', context, async (control) => {
    const report = await (automatic
      ? verifyForFollower(archive, control)
      : verifyArchive(archive, { ...control, identityFile }));
    stdout(json ? toJsonOutputLine({ archive: resolve(archive), ...report }) : formatReport(report));
    if ('recorded' in report && report.recorded === false)
      stderr(
        'warning: the result was not recorded, because verification.json in the archive cannot be written or is from a newer release\n',
      );
    return report.outcome === 'failed' ? EXIT_FAILED : report.outcome === 'incomplete' ? EXIT_INCOMPLETE : 0;
  });
}
