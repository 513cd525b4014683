/** Loads the `conf` and `mntr` output of the server that the Cluster view has selected. */

import { onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue';
import type { ServerReports } from '../contract/cluster.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { isCallCancelledError, toUiFailure } from '../../shared/view/stores/backend.ts';
import { useClusterStore } from './stores/cluster.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';

export interface ServerReportsState {
  readonly reports: Readonly<Ref<ServerReports | null>>;
  /** Whether the latest read got no reply, so that `reports` is the result of an earlier one. */
  readonly isStale: Readonly<Ref<boolean>>;
  readonly failure: Readonly<Ref<Failure | null>>;
}

/**
 * Reads the reports when the view comes on screen, when the server's state or role changes, and when `refreshCount`
 * changes. They are not read with every poll, because `mntr` has hundreds of lines.
 */
export function useServerReports(
  connectionId: string,
  server: () => DisplayedServer,
  refreshCount: () => number,
): ServerReportsState {
  const cluster = useClusterStore();
  const onScreen = useIsOnScreen();
  const reports = shallowRef<ServerReports | null>(null);
  const isStale = ref<boolean>(false);
  const failure = shallowRef<Failure | null>(null);
  let running: AbortController | undefined;

  async function read(): Promise<void> {
    running?.abort();
    if (!onScreen.value || server().unreached !== undefined) return;
    running = new AbortController();
    const { signal } = running;
    try {
      const result = await cluster.readServerReports(connectionId, server().address, signal);
      if (signal.aborted) return;
      isStale.value = reports.value !== null && hasReply(reports.value) && !hasReply(result);
      if (!isStale.value) reports.value = result;
      failure.value = null;
    } catch (error) {
      if (!signal.aborted && !isCallCancelledError(error)) failure.value = toUiFailure(error);
    }
  }

  watch([onScreen, refreshCount, () => server().state, () => server().latest.role], read, { immediate: true });
  onScopeDispose(() => running?.abort());
  return { reports, isStale, failure };
}

const hasReply = ({ conf, mntr }: ServerReports): boolean =>
  conf.state !== 'unavailable' || mntr.state !== 'unavailable';
