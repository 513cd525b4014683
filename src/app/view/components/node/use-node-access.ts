/** What this session may do with a node now, for reasons that lie in the connection. */

import { computed, type ComputedRef } from 'vue';
import type { SourceAbilities } from '../../../contract/sources.ts';
import { dataBytesMax } from '../../editor/value/value-size.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import { abilitiesOf, healthOf, useConnectionsStore } from '../../stores/connections.ts';

export interface NodeAccess {
  /** Nothing can be written on this connection, connected or not. */
  readonly readOnly: boolean;
  readonly whyReadOnly: string;
  /** What the source of the node can do: a file is not watched. */
  readonly can: SourceAbilities;
  /** Not read-only, and connected. */
  readonly canWrite: boolean;
  readonly connected: boolean;
  readonly production: boolean;
  readonly sessionId: bigint;
  readonly connectionName: string;
  /** The path as it is sent, chroot included. */
  readonly sentPath: string;
  readonly juteMaxBuffer: number;
  /** The most data that one write of this node may carry. */
  readonly dataBytesMax: number;
}

/** What servers take unless they are told otherwise, bytes. */
export const DEFAULT_JUTE_MAX_BUFFER = 1_048_575;

export function useNodeAccess(connectionId: () => string, path: () => string): ComputedRef<NodeAccess> {
  const text = useText();
  const connections = useConnectionsStore();
  const app = useAppStore();
  return computed<NodeAccess>((before) => {
    const state = connections.byId.get(connectionId());
    // What the page has lost the app for, it cannot know to be connected.
    const reached = app.link.kind !== 'lost' && app.link.kind !== 'closed';
    const connected = reached && state !== undefined && healthOf(state) === 'fine';
    const serverReadOnly = state?.state === 'connectedReadOnly';
    const readOnly = state?.readOnly === true || serverReadOnly;
    const can = abilitiesOf(state);
    const chroot = state?.chroot ?? '';
    const sentPath = chroot === '' || chroot === '/' ? path() : `${chroot}${path() === '/' ? '' : path()}`;
    const juteMaxBuffer = state?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER;
    const now = {
      readOnly,
      whyReadOnly: readOnly
        ? text.t(
            !can.write ? 'file.readOnly' : serverReadOnly ? 'node.data.readOnlyServer' : 'node.data.readOnlyConnection',
          )
        : '',
      can,
      canWrite: connected && !readOnly,
      connected,
      production: state?.environment === 'production',
      sessionId: state?.sessionId ?? 0n,
      connectionName: state?.name ?? '',
      sentPath,
      juteMaxBuffer,
      // What is never sent has no limit.
      dataBytesMax: can.write ? dataBytesMax(sentPath, juteMaxBuffer) : Number.POSITIVE_INFINITY,
    };
    return before !== undefined && isSame(before, now) ? before : now;
  });
}

/** States are told with every few requests, for their counters: what is drawn from this would be drawn anew each time. */
function isSame(a: NodeAccess, b: NodeAccess): boolean {
  return (Object.keys(b) as (keyof NodeAccess)[]).every((key) => a[key] === b[key]);
}
