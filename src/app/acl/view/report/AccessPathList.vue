<script setup lang="ts">
/** The first paths of a finding or a group, as links to their ACLs. */
import { computed, ref } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { PathSample } from '../../contract/acl-editor.ts';

const PATHS_AT_FIRST = 3;

const { sample } = defineProps<{ sample: PathSample }>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const isExpanded = ref<boolean>(false);
const shown = computed(() => (isExpanded.value ? sample.paths : sample.paths.slice(0, PATHS_AT_FIRST)));
const more = computed(() => count('common.andMore', sample.count - shown.value.length));
</script>

<template>
  <span class="paths">
    <button
      v-for="path in shown"
      :key="path"
      type="button"
      class="link"
      :aria-label="t('accessReport.openAcl', { path })"
      @click="emit('open', path)"
    >
      <NodeName :path="path" :title="formatZnodePath(path)" />
    </button>
    <button v-if="shown.length < sample.paths.length" type="button" class="link" @click="isExpanded = true">
      {{ more }}
    </button>
    <span v-else-if="shown.length < sample.count" class="muted">{{ more }}</span>
  </span>
</template>

<style scoped>
.paths {
  display: flex;
  flex-direction: column;
  align-items: flex-start;
  min-width: 0;
}

.link {
  display: flex;
  align-items: center;
  max-width: 100%;
  min-height: var(--control-small);
}
</style>
