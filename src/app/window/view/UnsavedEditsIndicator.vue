<script setup lang="ts">
/** A status bar item that counts a connection's unsaved edits and failed saves. A click opens Save all. */
import { computed } from 'vue';
import { useUnsavedEditsStore } from '../../explorer/view/stores/unsaved.ts';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const unsaved = useUnsavedEditsStore();

const edits = computed(() => unsaved.list(connectionId));
const problems = computed(() =>
  (['failed', 'conflict', 'unknown'] as const).flatMap((status) => {
    const { length } = edits.value.filter((edit) => edit.status === status);
    return length > 0 ? count(`edits.count.${status}`, length) : [];
  }),
);
const text = computed(() => [count('edits.count.edited', edits.value.length), ...problems.value].join(' · '));
const saveAll = (): void => useDialogsStore().open({ kind: 'saveAll', connectionId });
useCommandHandler('saveAll', saveAll, () => edits.value.length > 0);
</script>

<template>
  <button
    v-if="edits.length > 0"
    type="button"
    class="text-strong"
    :class="{ 'text-danger': problems.length > 0 }"
    :title="t('command.saveAll')"
    @click="saveAll"
  >
    {{ text }}
  </button>
</template>
