<script setup lang="ts">
/**
 * Says in one line what has changed in the editor's value since the user last saw it, and provides the marks of its
 * lines. It describes the value that the editor has, because another banner reports a newer one on the server.
 */
import { computed, onBeforeUnmount, watchEffect } from 'vue';
import { openHistory } from '#app/compare/view/changes/open-history.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import type { TextDecorations } from '#app/values/view/editor/model-text.ts';
import { focusEditor } from '#app/workbench/view/editor-focus.ts';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';
import { compareStamps, toStamp, type UnreadChange } from '#app/znodes/core/unread-changes.ts';
import { isSameNodeData } from '#app/znodes/view/stores/node.ts';
import { useUnreadStore } from '#app/znodes/view/stores/unread.ts';
import type { ZnodeTab } from '../znode-tab.ts';
import { listMarkedLines, toDecoration } from './line-decorations.ts';
import './messages.ts';
import { useLineMarks } from './use-line-marks.ts';

const MAX_SPOKEN_LINES = 50;

const { tab, change } = defineProps<{ tab: ZnodeTab; change: UnreadChange }>();
const emit = defineEmits<{ decorate: [decorations: TextDecorations | null]; goTo: [line: number] }>();
const { t, count } = useText();
const { shortTime } = useFormat();
const app = useAppStore();
const unread = useUnreadStore();

/** The value that the line describes. It is null if the editor's value is unconfirmed, or older than the seen one. */
const described = computed<NodeReadResult | null>((previous = null) => {
  const { base, gone, isProvisional } = tab.doc;
  if (base === null || gone || isProvisional) return null;

  const { mzxid } = base.stat;
  const currentZxid = change.current?.mzxid ?? 0n;
  // The author of a newer value is not known yet, and may be the user.
  if (mzxid > currentZxid) return previous;
  return mzxid === currentZxid || mzxid >= (change.seen?.mzxid ?? 0n) ? base : null;
});
const stat = computed(() => described.value?.stat);
const kind = computed(() => (stat.value ? compareStamps(change.seen, toStamp(stat.value)) : null));
const hasOldValue = computed(() => kind.value === 'changed' || kind.value === 'recreated');
const { result, isPending } = useLineMarks(
  tab,
  () => (hasOldValue.value && !change.changesOften ? change.seen : null),
  () => described.value,
);

const time = computed(() => {
  const mtimeMs = Number(stat.value?.mtime);
  // A wrong server clock can produce an invalid time.
  const isValid = kind.value !== 'aclChanged' && !Number.isNaN(new Date(mtimeMs).getTime());
  return shortTime(isValid ? mtimeMs : Math.min(change.atMs, Date.now()), app.nowMs);
});
const writes = computed(() =>
  kind.value === 'changed' ? (stat.value?.version ?? 0) - (change.seen?.version ?? 0) : 1,
);

const summary = computed(() => {
  if (kind.value === null || kind.value === 'deleted' || isPending.value) return null;
  if (change.changesOften) return t('lineMarks.summary.often');

  const when = count(writes.value > 1 ? 'lineMarks.lastAt' : 'lineMarks.at', writes.value, { time: time.value });
  if (kind.value !== 'changed' || result.value === null) return t(`lineMarks.summary.${kind.value}`, { when });

  const { changes, request } = result.value;
  if (changes !== null) return count(`lineMarks.summary.${changes.unit}`, changes.count, { when });
  return t(isSameNodeData(...request.values) ? 'lineMarks.summary.same' : 'lineMarks.summary.changed', { when });
});

const markedLines = computed(() => {
  const { marks = [], request } = result.value ?? {};
  // Only the time of the last write is known, and an earlier one may have changed the line.
  const when = writes.value > 1 ? t('lineMarks.by', { time: time.value }) : time.value;
  return listMarkedLines(marks, request?.shownText ?? '', when);
});
watchEffect(() => {
  const text = result.value?.request.shownText ?? null;
  emit('decorate', text === null ? null : { text, items: markedLines.value.map(toDecoration) });
});
onBeforeUnmount(() => emit('decorate', null));

/** The marked line after the cursor, or else the first one. In a long value, all marks can be out of sight. */
const nextLine = computed(() => {
  const { cursor } = tab.data;
  const cursorLine = cursor !== null && 'line' in cursor ? cursor.line : 0;
  return (markedLines.value.find(({ number }) => number > cursorLine) ?? markedLines.value[0])?.number;
});

function showInHistory(): void {
  const isComparable = hasOldValue.value && change.seen !== null && stat.value !== undefined;
  const compared = isComparable ? { from: change.seen.mzxid, to: stat.value.mzxid } : undefined;
  openHistory(tab.connectionId, tab.path, 'versions', compared);
}

function dismiss(): void {
  unread.dismiss(tab.connectionId, tab.path);
  focusEditor();
}
</script>

<template>
  <!-- The role replaces that of a live region, because another client's change must not interrupt the user. -->
  <NoticeBar v-if="summary" role="group" :aria-label="t('lineMarks.label')" :text="summary">
    <template v-if="!change.changesOften" #default>
      <ul v-if="markedLines.length > 0" class="sr-only">
        <li v-for="{ number, notes } in markedLines.slice(0, MAX_SPOKEN_LINES)" :key="number">
          {{ t('lineMarks.ofLine', { line: number, notes: notes.join('\n') }) }}
        </li>
        <li v-if="markedLines.length > MAX_SPOKEN_LINES">
          {{ count('lineMarks.more', markedLines.length - MAX_SPOKEN_LINES) }}
        </li>
      </ul>
      <Button v-if="nextLine !== undefined" size="small" variant="ghost" @click="emit('goTo', nextLine)">
        {{ t('lineMarks.goToLine', { line: nextLine }) }}
      </Button>
      <Button v-if="!isViewer()" size="small" variant="ghost" @click="showInHistory">
        {{ t('lineMarks.showInHistory') }}
      </Button>
      <Button size="small" variant="ghost" @click="dismiss">{{ t('lineMarks.dismiss') }}</Button>
    </template>
  </NoticeBar>
</template>

<style>
/* Monaco sets the position and the width of a decoration inline, so the mark is drawn inside it. */
.monaco-editor .unread-line::before {
  position: absolute;
  left: 3px;
  width: 3px;
  height: 100%;
  background: var(--accent);
  content: '';
  forced-color-adjust: none;
}

.monaco-editor .unread-line.added::before {
  background: var(--success);
}

.monaco-editor .unread-line:is(.removed, .removed-below)::before {
  top: -4px;
  width: 5px;
  height: 8px;
  background: var(--danger);
  clip-path: polygon(0 0, 100% 50%, 0 100%);
}

.monaco-editor .unread-line.removed-below::before {
  top: calc(100% - 4px);
}
</style>
