/** Compares the value in a znode's editor with the one that the user last saw, without blocking the window. */

import { watchThrottled } from '@vueuse/core';
import { computed, onScopeDispose, shallowRef } from 'vue';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import { getLayerNames } from '#app/values/view/layered-value.ts';
import type { LineMarks } from '#app/values/view/line-marks/find-line-marks.ts';
import { markInWorker } from '#app/values/view/line-marks/mark-in-worker.ts';
import type { MarkRequest } from '#app/values/view/line-marks/mark-value.ts';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';
import type { ZnodeStamp } from '#app/znodes/core/unread-changes.ts';
import { useSeenValuesStore } from '#app/znodes/view/stores/seen-values.ts';
import type { DataTabModel } from '../use-data-tab-model.ts';
import type { ZnodeTab } from '../znode-tab.ts';

/** Between two comparisons, Monaco moves the marks with the text that the user types. */
const COMPARE_THROTTLE_MS = 400;
const NO_MARKS: LineMarks = { changes: null, marks: [] };

function getLayout({ layout, view }: DataTabModel): MarkRequest['layout'] {
  if (layout === 'decoded') return 'decodedJson';
  const { mode } = view.shown.value;
  const isFormatted = layout === 'formatted' && (mode === 'json' || mode === 'xml' || mode === 'properties');
  return isFormatted ? mode : 'stored';
}

/** @param getSeen Returns the state to compare with, or null if no lines are to be marked. */
export function useLineMarks(tab: ZnodeTab, getSeen: () => ZnodeStamp | null, getNew: () => NodeReadResult | null) {
  const { connectionId, path } = tab;
  const seenValues = useSeenValuesStore();

  const request = computed((): MarkRequest | null => {
    const seen = getSeen();
    const next = getNew();
    // The old value could only be compared by running the format's command.
    const old = seen === null || tab.doc.format !== undefined ? null : seenValues.find(connectionId, path, seen);
    if (old === null || next === null) return null;

    const { layers, editorProps } = tab.data;
    return {
      path,
      values: [old.data, next.data],
      layers: getLayerNames(layers.opened.value),
      layout: getLayout(tab.data),
      isSecret: isSecretZnode(connectionId, path),
      shownText: editorProps.document === null ? null : editorProps.modelValue,
    };
  });

  const latest = shallowRef<(LineMarks & { readonly request: MarkRequest }) | null>(null);
  let isComparing = false;
  let isStopped = false;
  onScopeDispose(() => (isStopped = true));

  /** One comparison runs at a time, so that a znode that changes fast builds no queue. */
  async function compare(): Promise<void> {
    const sent = request.value;
    if (sent === null || isComparing || isStopped) return;

    isComparing = true;
    const reply = await markInWorker(sent);
    isComparing = false;

    latest.value = { ...(reply === 'unfinished' ? NO_MARKS : reply), request: sent };
    if (request.value !== sent) void compare();
  }
  watchThrottled(request, compare, { throttle: COMPARE_THROTTLE_MS, immediate: true, flush: 'post' });

  /** It stays while a newer value or draft is compared, but never outlasts the old value. */
  const result = computed(() =>
    request.value !== null && latest.value?.request.values[0] === request.value.values[0] ? latest.value : null,
  );
  return { result, isPending: computed(() => request.value !== null && result.value === null) };
}
