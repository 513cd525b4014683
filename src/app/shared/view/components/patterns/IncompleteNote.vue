<script setup lang="ts">
/** Says why a result is incomplete, with an optional button that reads more. It shows nothing for a complete result. */
import { computed } from 'vue';
import { describeIncomplete, type IncompleteReasons } from '#core/model/completeness.ts';
import { useText } from '../../i18n/use-text.ts';
import FindingRow from './FindingRow.vue';

const {
  reasons,
  text = undefined,
  action = undefined,
} = defineProps<{
  reasons: IncompleteReasons;
  /** What may be missing, or how to get it. */
  text?: string | undefined;
  /** The label of the button. */
  action?: string | undefined;
}>();
const emit = defineEmits<{ action: [] }>();
const { translateBackend } = useText();
const notice = computed(() => describeIncomplete(reasons));
</script>

<template>
  <ul v-if="notice" class="incomplete-note">
    <FindingRow
      severity="info"
      :title="translateBackend(notice)"
      :text="text"
      :repair="action"
      @repair="emit('action')"
    />
  </ul>
</template>

<style scoped>
.incomplete-note {
  flex: none;
}

.incomplete-note > li {
  min-height: 0;
}
</style>
