/** Loads the `conf` and `mntr` output of the server that the Cluster view has selected. */

import { ref, watch, type Ref } from 'vue';
import type { ServerReports } from '../contract/cluster.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useClusterStore } from './stores/cluster.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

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
  const { result: reports, failure, load, cancel } = useRequest<ServerReports>({ keepsResult: true });
  const isStale = ref<boolean>(false);

  async function read(signal: AbortSignal): Promise<ServerReports> {
    const reply = await cluster.readServerReports(connectionId, server().address, signal);
    if (signal.aborted) return reply;
    const previous = reports.value;
    const kept = previous !== null && hasReply(previous) && !hasReply(reply) ? previous : reply;
    isStale.value = kept !== reply;
    return kept;
  }

  watch(
    [onScreen, refreshCount, () => server().state, () => server().latest.role],
    () => (onScreen.value && server().unreached === undefined ? load(read) : cancel()),
    { immediate: true },
  );
  return { reports, isStale, failure };
}

const hasReply = ({ conf, mntr }: ServerReports): boolean =>
  conf.state !== 'unavailable' || mntr.state !== 'unavailable';
