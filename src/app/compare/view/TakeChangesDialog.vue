<script setup lang="ts">
/**
 * Takes single changes from one side of a comparison into a draft of the other. It writes nothing. The target is read
 * as its editor reads it, so the changes apply to its current value, or to the draft that it already has.
 */
import { computed, onUnmounted, shallowRef, watch } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import LoadingIndicator from '../../shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { MAX_DIFF_ROWS } from '../../values/view/diff-rows.ts';
import DiffNotes from '../../values/view/DiffNotes.vue';
import { sliceMasked, type MaskableText } from '../../values/view/hidden-secrets.ts';
import { getLayerNames, reencodeEditedValue } from '../../values/view/layered-value.ts';
import { useValueDiff } from '../../values/view/use-value-diff.ts';
import { decodeUtf8Text, encodeUtf8Text, isEditableLineEnding } from '../../values/view/utf8-text.ts';
import { focusEditor } from '../../workbench/view/editor-focus.ts';
import type { EditorSide } from '../../workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import { getCurrentNodeData, useNodeStore } from '../../znodes/view/stores/node.ts';
import { applyLineChanges, listLineChanges, type LineChange, type LineRange } from './line-changes.ts';

const { connectionId, path, source, isSecret } = defineProps<{
  connectionId: string;
  path: string;
  targetName: string;
  sourceName: string;
  source: Uint8Array | null;
  isSecret: boolean;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const nodes = useNodeStore();
const workbench = useWorkbenchStore();

nodes.use(connectionId, path, () => true);
const doc = computed(() => nodes.doc(connectionId, path));
const isRead = computed(() => doc.value?.base != null && !doc.value.isCached);
const diff = useValueDiff(
  () => path,
  () => {
    const within = doc.value?.draft?.within;
    const values = [source, doc.value && getCurrentNodeData(doc.value)] as const;
    return { values, layers: within && getLayerNames(within), isEditable: true };
  },
  () => isSecret,
  // The draft keeps the target's line endings and byte order mark.
  ['lineEnding', 'bomAdded', 'bomRemoved'],
);

/** The target's layers and byte order mark, or null if its value cannot be edited as text. */
const target = computed(() => {
  const { mode, sides } = diff.difference.value;
  const { data, opened } = sides[1];
  const decoded = data && decodeUtf8Text(data);
  const isText = mode !== 'hex' && doc.value?.format === undefined && doc.value?.draft?.within?.unwritable == null;
  if (!isText || !opened || !decoded || !isEditableLineEnding(decoded.lineEnding)) return null;
  return { opened, bom: decoded.bom };
});
const changes = computed(() => {
  const [sourceText, targetText] = diff.difference.value.texts;
  return target.value === null ? [] : listLineChanges(targetText, sourceText);
});
const obstacle = computed(() => {
  if (doc.value?.gone) return t('compare.take.deleted');
  if (target.value === null) return t('compare.take.notText');
  return changes.value.length === 0 ? t('compare.take.nothing') : null;
});

function createLineReader(side: MaskableText): (range: LineRange) => string | null {
  const starts = [0, ...Array.from(side.text.matchAll(/\n/g), ({ index }) => index + 1)];
  return ({ start, end }) => (start === end ? null : sliceMasked(side, starts[start], starts[end]).trimEnd());
}

const rows = computed(() => {
  const readSource = createLineReader(diff.maskable.value[0]);
  const readTarget = createLineReader(diff.maskable.value[1]);
  return changes.value.slice(0, MAX_DIFF_ROWS).map((change) => {
    const before = readTarget(change.target);
    const after = readSource(change.source);
    const line = change.target.start + 1;
    const text = (after ?? before ?? '').trim().split('\n', 1)[0] ?? '';
    return { change, before, after, line, label: t('compare.take.row', { line, text }) };
  });
});

const selected = shallowRef<readonly LineChange[]>([]);
// After another client's write, the selected lines may mean something else.
watch(changes, () => (selected.value = []));

function select(change: LineChange, isSelected: boolean): void {
  selected.value = changes.value.filter((each) => (each === change ? isSelected : selected.value.includes(each)));
}

let draftSide: EditorSide | null = null;

function openDraft(): void {
  if (target.value === null) return;

  const { texts, restoreLayout } = diff.difference.value;
  const text = applyLineChanges(texts[1], texts[0], selected.value);
  const content = encodeUtf8Text(restoreLayout?.(text) ?? text, target.value.bom);
  const { data, edit } = reencodeEditedValue(target.value.opened, content);

  if (workbench.shownId === null) workbench.show(connectionId);
  workbench.openBeside(connectionId, path);
  nodes.edit(connectionId, path, data, edit);
  workbench.setDirty(connectionId, path, nodes.isNodeDirty(connectionId, path));
  draftSide = workbench.groups.focus;
}

function focusDraft(): void {
  if (draftSide === null) return;
  workbench.focusGroup(draftSide);
  focusEditor();
}

// A closed dialog first returns the focus to the comparison, in a timer of its own.
onUnmounted(() => setTimeout(focusDraft));
</script>

<template>
  <FormDialog
    :width="960"
    :title="t('compare.take.title', { name: targetName })"
    :submit="selected.length === 0 ? t('compare.take.openDraft') : count('compare.take.submit', selected.length)"
    :action="openDraft"
    :disabled="selected.length === 0 || obstacle !== null"
    :failure="doc?.failure"
    :failure-title="t('jobs.compare.readFailed')"
    @close="emit('close')"
  >
    <div class="stack">
      <p class="text-note">{{ t('compare.take.hint', { path: formatZnodePath(path) }) }}</p>
      <LoadingIndicator v-if="!isRead && !doc?.failure" class="loading" />
      <NoticeBar v-else-if="isRead && obstacle" severity="info" :text="obstacle" />
      <template v-else-if="isRead">
        <NoticeBar v-if="doc?.draft" severity="info" :text="t('compare.take.hasDraft')" />
        <div class="changes">
          <div class="change heading text-note">
            <span class="names truncate">{{ targetName }}</span>
            <span class="truncate">{{ sourceName }}</span>
          </div>
          <div v-for="({ change, before, after, line, label }, at) in rows" :key="at" class="change">
            <Checkbox
              hide-label
              :label="label"
              :model-value="selected.includes(change)"
              @update:model-value="select(change, $event)"
            />
            <span class="muted numeric">{{ line }}</span>
            <pre v-if="before !== null" class="mono old">{{ before }}</pre>
            <span v-else class="text-note">{{ t('compare.take.absent') }}</span>
            <pre v-if="after !== null" class="mono new">{{ after }}</pre>
            <span v-else class="text-note">{{ t('compare.take.absent') }}</span>
          </div>
        </div>
        <p v-if="changes.length > rows.length" class="text-note">
          {{ count('activity.more', changes.length - rows.length) }}
        </p>
        <DiffNotes :diff="diff" />
      </template>
    </div>
  </FormDialog>
</template>

<style scoped>
.loading {
  height: 80px;
}

.changes {
  max-height: 52vh;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

.change {
  display: grid;
  grid-template-columns: 16px 4ch repeat(2, minmax(0, 1fr));
  align-items: start;
  gap: var(--s-2);
  padding: var(--s-1) var(--s-2);
  font-size: var(--text-sm);
}

.change + .change {
  border-top: 1px solid var(--line);
}

.heading {
  background: var(--bg-sunken);
}

.names {
  grid-column: 3;
}

pre {
  min-height: 1lh;
  margin: 0;
  padding: 0 var(--s-1);
  border-radius: var(--radius-s);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

.old {
  background: var(--danger-soft);
}

.new {
  background: var(--success-soft);
}
</style>
