/** Derives what the session can currently do with a znode from the state of the connection. ACLs are not considered. */

import { computed, type ComputedRef } from 'vue';
import { prependChroot } from '#core/model/znode-path.ts';
import type { ZnodeSourceCapabilities } from '../../sources/contract/sources.ts';
import { getMaxSetDataBytes } from '../../values/view/value-size.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import {
  getSourceCapabilities,
  getConnectionHealth,
  useConnectionsStore,
} from '../../connections/view/stores/connections.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

export interface ZnodeEditRestrictions {
  /** Whether the connection or its server is read-only, regardless of whether it is connected. */
  readonly readOnly: boolean;
  readonly readOnlyReason: string;
  /**
   * The operations that are supported by the ensemble or file that contains the znode. For example, a znode in a file
   * cannot be watched.
   */
  readonly capabilities: ZnodeSourceCapabilities;
  /** True if the connection is connected and not read-only. */
  readonly canWrite: boolean;
  /** Whether the editors accept a draft. They do even while nothing can be written. */
  readonly canEdit: boolean;
  /** Like `canWrite`, but also true if the user only has to allow writes. See `getWriteUnlock`. */
  readonly canSubmit: boolean;
  readonly connected: boolean;
  readonly production: boolean;
  readonly sessionId: bigint;
  readonly connectionName: string;
  /** The path that is sent to the server, including the chroot. */
  readonly sentPath: string;
  readonly juteMaxBuffer: number;
  /** The maximum data size in bytes for one write to this znode. */
  readonly maxDataBytes: number;
}

/** ZooKeeper's default for jute.maxbuffer, in bytes. */
export const DEFAULT_JUTE_MAX_BUFFER = 1_048_575;

export function useZnodeEditRestrictions(
  connectionId: () => string,
  path: () => string,
): ComputedRef<ZnodeEditRestrictions> {
  const text = useText();
  const connections = useConnectionsStore();
  const app = useAppStore();
  return computed<ZnodeEditRestrictions>((previous) => {
    const state = connections.byId.get(connectionId());
    // If the UI has lost its link to the backend, the connection state is unknown, so treat it as disconnected.
    const isBackendReachable = app.link.kind !== 'lost' && app.link.kind !== 'closed';
    const connected = isBackendReachable && state !== undefined && getConnectionHealth(state) === 'fine';

    const serverReadOnly = state?.state === 'connectedReadOnly';
    const readOnly = state?.readOnly === true || serverReadOnly;
    const capabilities = getSourceCapabilities(state);
    const sentPath = prependChroot(state?.chroot ?? '', path());
    const juteMaxBuffer = state?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER;

    const current = {
      readOnly,
      readOnlyReason: readOnly ? text.t(getReadOnlyReasonKey(capabilities, serverReadOnly)) : '',
      capabilities,
      canWrite: connected && !readOnly,
      canEdit: capabilities.write,
      canSubmit: connected && capabilities.write && !serverReadOnly,
      connected,
      production: state?.environment === 'production',
      sessionId: state?.sessionId ?? 0n,
      connectionName: state?.name ?? '',
      sentPath,
      juteMaxBuffer,
      // The size limit applies only to writes. A read-only origin of znodes, such as an opened file, has no limit.
      maxDataBytes: capabilities.write ? getMaxSetDataBytes(sentPath, juteMaxBuffer) : Number.POSITIVE_INFINITY,
    };
    return previous !== undefined && isSameAccess(previous, current) ? previous : current;
  });
}

function getReadOnlyReasonKey(capabilities: ZnodeSourceCapabilities, isServerReadOnly: boolean) {
  if (!capabilities.write && !isViewer()) return 'file.readOnly';
  return isServerReadOnly ? 'node.data.readOnlyServer' : 'node.data.readOnlyConnection';
}

/**
 * Compares two results of this composable field by field, so that the previous object can be reused if nothing has
 * changed. The connection state is updated whenever its request counters change. Returning a new object on each update
 * would cause needless rendering.
 */
function isSameAccess(a: ZnodeEditRestrictions, b: ZnodeEditRestrictions): boolean {
  return (Object.keys(b) as (keyof ZnodeEditRestrictions)[]).every((key) => a[key] === b[key]);
}
