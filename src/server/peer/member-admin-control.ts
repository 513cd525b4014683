/** Implements the AdminServer's operations for an ensemble member. */

import { UsageError } from '../../core/model/errors.ts';
import type { AdminServerOperations } from '../admin/admin-control.ts';
import type { ServerStateForAdminCommands } from '../admin/admin-view.ts';
import type { ServerPlatformDeps } from '../environment.ts';
import type { MemberDatabase } from './member-database.ts';

/**
 * Creates the AdminServer's operations for an ensemble member.
 *
 * @param view Returns the server state that admin commands read, or null while the server is not serving.
 */
export function createMemberAdminControl(
  { clock, logger, snapshots }: ServerPlatformDeps,
  stored: MemberDatabase,
  view: () => ServerStateForAdminCommands | null,
): AdminServerOperations {
  return {
    get view() {
      return view();
    },
    nowMs: () => clock.monotonicMs(),
    warn: (message, reason) => logger.log('warn', message, { reason }),
    takeSnapshot: async () => {
      const { name, zxid } = await stored.takeAdminSnapshot();
      return { zxid, bytes: await snapshots.size(name), read: () => snapshots.stream(name) };
    },
    // Restoring a single member would make its state diverge from the rest of the ensemble.
    restore: () =>
      Promise.reject(new UsageError('Unsupported', 'cannot restore a snapshot on a single member of an ensemble')),
  };
}
