<script setup lang="ts">
/**
 * Shows one pending edit as a line diff. If another client has modified the znode since it was read, that client's
 * change is shown too.
 */
import { X } from '@lucide/vue';
import { computed, watch } from 'vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { isInSubtree } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { toTextForSyntaxCheck, useSyntaxCheck, type DisplayedSyntaxError } from '#app/values/view/use-syntax-check.ts';
import { getLayerNames } from '#app/values/view/layered-value.ts';
import { isProblemStatus, type EditStatus } from '#app/znodes/core/save-state.ts';
import type { ValueEdit } from '../stores/value-edits.ts';
import MergeOffer from './MergeOffer.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';
import DiffLines from '#app/values/view/DiffLines.vue';
import DiffNotes from '#app/values/view/DiffNotes.vue';
import { useValueDiff } from '#app/values/view/use-value-diff.ts';
import CustomFormatStatus from '#app/values/view/CustomFormatStatus.vue';
import { toDecodedState } from '#app/znodes/view/stores/decoded-doc.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useEditorDecoder } from '#app/znodes/view/use-editor-decoder.ts';
import type { MergeSides } from '#app/values/view/merge-values.ts';

const { edit, root } = defineProps<{
  edit: ValueEdit;
  root: string | undefined;
  status: EditStatus;
}>();
const emit = defineEmits<{
  discard: [];
  rebase: [draft: Pick<ValueEdit, 'data' | 'within'>];
  /** The result is undefined while the check runs. */
  checked: [newError: DisplayedSyntaxError | null | undefined];
}>();
const { t } = useText();
const { time } = useFormat();
const nodes = useNodeStore();
/** The state of the editor, if the edit has a custom format. */
const formatDoc = computed(() => (edit.formatId === undefined ? null : nodes.doc(edit.connectionId, edit.path)));
const decoding = computed(() => formatDoc.value && toDecodedState(formatDoc.value, 'theirs'));
useEditorDecoder(() => formatDoc.value, 'theirs');
/** Keeps its identity, so that a change to another edit does not decode and compare this one again. */
const stored = computed<MergeSides>((previous) => {
  const values = [edit.before.data, edit.data, edit.theirs?.data ?? null] as const;
  return previous?.every((data, at) => data === values[at]) ? previous : values;
});
const within = computed(() => edit.within);
const useChangeTo = (side: 1 | 2) =>
  useValueDiff(
    () => edit.path,
    () => ({ values: [stored.value[0], stored.value[side]], layers: within.value && getLayerNames(within.value) }),
    () => isSecretZnode(edit.connectionId, edit.path),
  );
const myChange = useChangeTo(1);
const theirChange = useChangeTo(2);
const emptyNotes = computed(() =>
  stored.value.map((data) => (data?.length ? null : t(`node.conflict.nulls.${data ? 'empty' : 'null'}`))),
);

const { problem, checkNow } = useSyntaxCheck(() => ({
  path: edit.path,
  text: toTextForSyntaxCheck(myChange.difference.value.sides[1].data),
  previous: toTextForSyntaxCheck(myChange.difference.value.sides[0].data),
}));
watch(
  () => edit.data,
  async () => {
    emit('checked', undefined);
    emit('checked', await checkNow());
  },
  { immediate: true },
);

const name = computed(() =>
  root !== undefined && isInSubtree(edit.path, root) && edit.path !== root
    ? edit.path.slice(root === '/' ? 1 : root.length + 1)
    : edit.path,
);
</script>

<template>
  <li :aria-label="formatZnodePath(edit.path)">
    <header>
      <NodeName :path="name" :title="formatZnodePath(edit.path)" />
      <span
        v-if="status !== 'edited'"
        class="push-end text-sm"
        :class="isProblemStatus(status) ? 'text-danger' : 'muted'"
        >{{ t(`edits.status.${status}`) }}</span
      >
      <IconButton
        size="small"
        :icon="X"
        :label="t('edits.all.leaveOut', { path: edit.path })"
        @click="emit('discard')"
      />
    </header>
    <CustomFormatStatus
      v-if="decoding?.format"
      :name="decoding.format.name"
      :is-decoding="decoding.isDecoding"
      :failure="decoding.decodeFailure"
    />
    <DiffLines :diff="myChange" :empty-notes="emptyNotes" />
    <DiffNotes :diff="myChange" />
    <p v-if="problem && !problem.isNew" class="text-note">{{ problem.text }}</p>
    <div v-if="edit.theirs !== undefined" class="theirs" role="group" :aria-label="t('node.conflict.takeTheirs')">
      <p>
        {{
          edit.theirs === null
            ? t('edits.all.gone')
            : t('edits.all.theirs', { time: time(Number(edit.theirs.stat.mtime)) })
        }}
      </p>
      <template v-if="edit.theirs && !decoding?.isDecoding">
        <DiffLines is-uncounted :diff="theirChange" :empty-notes="emptyNotes.toSpliced(1, 1)" />
        <DiffNotes :diff="theirChange" />
      </template>
      <!-- A queued save would write its older text over the version that the user accepts here. -->
      <template v-if="status !== 'waiting' && status !== 'sent' && !decoding?.isDecoding">
        <MergeOffer
          v-if="!decoding?.decodeFailure"
          class="choices"
          :path="edit.path"
          :sides="stored"
          :within="within"
          :is-secret="isSecretZnode(edit.connectionId, edit.path)"
          @merge="emit('rebase', $event)"
        />
        <p class="choices hstack">
          <Button size="small" @click="emit('discard')">{{ t('node.conflict.takeTheirs') }}</Button>
          <Button v-if="edit.theirs" size="small" @click="emit('rebase', edit)">{{ t('node.banner.keepMine') }}</Button>
        </p>
      </template>
    </div>
  </li>
</template>

<style scoped>
li {
  --diff-max-height: none;

  padding: var(--s-2) 0;
  border-bottom: 1px solid var(--line);
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  font-weight: var(--weight-medium);
}

.theirs {
  margin-top: var(--s-2);
  padding: var(--s-2);
  border-radius: var(--radius-m);
  background: var(--warning-soft);
}

.choices {
  margin-top: var(--s-2);
}

/* The merge's result arrives late and may need two lines, which must not move the buttons below it. */
.choices.note-bar {
  min-height: calc(2lh + 7px);
}
</style>
