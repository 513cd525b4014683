/** Remembers the access report from which the user has opened an ACL, so that returning to it needs no new scan. */

import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import type { EarlierAccessReport } from '#app/shared/view/stores/dialogs.ts';

interface ReportOrigin {
  readonly connectionId: string;
  /** The znode whose ACL was opened. */
  readonly path: string;
  readonly earlier: EarlierAccessReport;
}

export const useReportOriginStore = defineStore('reportOrigin', () => {
  const latest = shallowRef<ReportOrigin | null>(null);

  onConnectionClosed((connectionId) => {
    if (latest.value?.connectionId === connectionId) latest.value = null;
  });

  function remember(origin: ReportOrigin): void {
    latest.value = origin;
  }

  function findReport(connectionId: string, path: string): EarlierAccessReport | undefined {
    return latest.value?.connectionId === connectionId && latest.value.path === path ? latest.value.earlier : undefined;
  }

  return { remember, findReport };
});
