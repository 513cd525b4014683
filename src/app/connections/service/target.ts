/** Builds and compares targets, and checks a recorded target before a job or an undo uses a connection. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { CallOptions, ZooKeeper } from '#core/client/api.ts';
import { compareWithFingerprint } from '#core/client/ensemble-fingerprint.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import type { ParsedConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import { applyAddressOverrides, formatStoredAddress } from '#core/model/server-address.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { getSshHost, type AccessSettings } from '../contract/access.ts';
import { formatTarget, isSameTarget, type EnsembleTarget } from '../contract/target.ts';

const CHECK_TIMEOUT_MS = 30_000;

export function createTarget({ servers, chroot }: ParsedConnectString, access: AccessSettings): EnsembleTarget {
  const addresses = servers.map((server) => formatStoredAddress(applyAddressOverrides(server, access.addresses)));
  return { servers: [...new Set(addresses)].sort(), route: formatRoute(access), chroot };
}

function formatRoute({ ssh, kubernetes, proxy }: AccessSettings): string {
  if (proxy !== undefined) return `proxy ${formatStoredAddress(proxy)}`;
  if (kubernetes !== undefined) {
    const { context, namespace, kubeconfig } = kubernetes;
    return `kubectl ${context ?? ''}/${namespace ?? ''} ${kubeconfig ?? ''}`.trim();
  }
  return ssh === null ? '' : `ssh ${getSshHost(ssh)}${ssh.port === null ? '' : `:${ssh.port}`}`;
}

/**
 * Compares the target of a job or an undo record with that of a session.
 *
 * @param recorded Undefined for a record without a target.
 * @returns Null if there is evidence that they are the same. Otherwise the error OtherEnsemble if they certainly differ, or TargetUnconfirmed
 *   if only the user can tell.
 * @throws ZooError if a request fails.
 */
export async function findTargetMismatch(
  recorded: EnsembleTarget | undefined,
  { target, client }: { readonly target: EnsembleTarget; readonly client: ZooKeeper },
  options?: CallOptions,
): Promise<UsageError | null> {
  const now = formatTarget(target);
  if (recorded === undefined) return new UsageError('TargetUnconfirmed', jobMessages.targetUnknown({ now }));
  const names = { before: formatTarget(recorded), now };
  const isSame = isSameTarget(recorded, target);
  if (recorded.lineage !== undefined && recorded.lineage === target.lineage) return null;
  const match =
    recorded.chroot === target.chroot ? await compareWithFingerprint(client, recorded.fingerprint, options) : 'other';
  if (match === 'other')
    return new UsageError(
      'OtherEnsemble',
      isSame ? jobMessages.targetReplaced({ now }) : jobMessages.otherTarget(names),
    );
  if (!isSame) return new UsageError('TargetUnconfirmed', jobMessages.targetMoved(names));
  return match === 'same' ? null : new UsageError('TargetUnconfirmed', jobMessages.targetUnproven({ now }));
}

/**
 * Like `findTargetMismatch`, for callers that the user cannot cancel. A request waits for a connection without limit.
 *
 * @throws UsageError Unreachable if the ensemble does not respond in time.
 */
export async function findTargetMismatchInTime(
  clock: Clock,
  recorded: EnsembleTarget | undefined,
  session: Parameters<typeof findTargetMismatch>[1] & {
    readonly binding: { waitForCheck(signal: CancelSignal): Promise<void> | null };
  },
): Promise<UsageError | null> {
  const mismatch = await withTimeout(
    clock,
    CHECK_TIMEOUT_MS,
    undefined,
    async (signal) => {
      await session.binding.waitForCheck(signal);
      return findTargetMismatch(recorded, session, { signal });
    },
    undefined,
  );
  if (mismatch !== undefined) return mismatch;
  const name = formatTarget(session.target);
  throw new UsageError(
    'Unreachable',
    jobMessages.unreachable({ name, seconds: CHECK_TIMEOUT_MS / 1000, cause: jobMessages.noResponse() }),
  );
}
