/**
 * Reads the current state of a znode once, for comparison with another version. No watch is set, and the znode is not
 * opened in the editor.
 */

import { defineStore } from 'pinia';
import type { TransferNode } from '../../contract/jobs.ts';
import { ApiError } from '../api/api-client.ts';
import { backend } from './backend.ts';

export const useNodeNowStore = defineStore('nodeNow', () => {
  /**
   * Reads a znode's data, stat and ACL.
   *
   * @returns Null if the znode does not exist.
   * @throws ApiError if the read fails for another reason.
   */
  async function read(connectionId: string, path: string): Promise<TransferNode | null> {
    try {
      const { data, stat } = await backend().call('node.read', { connectionId, path, watch: false });
      const rights = await backend()
        .call('acl.read', { connectionId, path })
        .catch(() => null);
      const kind = stat.ephemeralOwner === 0n ? 'persistent' : 'ephemeral';
      return { data, acl: rights?.acl ?? null, aclMasked: rights?.masked ?? false, kind, ttlMs: null, stat };
    } catch (thrown) {
      if (thrown instanceof ApiError && thrown.failure.code === 'NoNode') return null;
      throw thrown;
    }
  }

  return { read };
});
