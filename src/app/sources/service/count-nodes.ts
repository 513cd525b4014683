import type { CancelSignal } from '#core/base/signal.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { OpenFileRegistry } from './opened-files.ts';

/** Counts the nodes at and below a path. Returns null if the source cannot count them. */
export async function countSubtreeNodes(
  files: OpenFileRegistry,
  connections: ConnectionsService,
  connectionId: string,
  path: string,
  signal: CancelSignal,
): Promise<number | null> {
  const file = files.find(connectionId);
  if (file?.pointInTime !== undefined) return file.pointInTime.countNodes(path);
  if (file !== undefined) return path === '/' ? (file.state.source?.nodes ?? null) : null;
  const connection = connections.get(connectionId);
  if ((await connection.client.identifyServer()).features.getAllChildrenNumber !== 'yes') return null;
  try {
    // For any path but the root, the server scans all of its znodes.
    if (path !== '/') {
      const { stat } = await connection.client.exists(path, { signal });
      if (stat === null) throw new KeeperError(ErrorCode.NoNode, path);
      if (stat.numChildren === 0) return 1;
    }
    return (await connection.client.getAllChildrenNumber(path, { signal })) + 1;
  } catch (error) {
    if (isKeeperError(error, 'NoAuth')) return null;
    throw error;
  }
}
