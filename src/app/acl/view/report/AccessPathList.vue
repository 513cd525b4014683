<script setup lang="ts">
/** The first paths of a finding or a group, with links to the ACLs that decide about them. */
import { computed, ref } from 'vue';
import { getParentPath } from '#core/model/znode-path.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { PathSample } from '../../contract/acl-editor.ts';

const PATHS_AT_FIRST = 3;

const { sample } = defineProps<{
  sample: PathSample;
  /** Whether the parent's ACL causes the finding. */
  opensParent?: boolean | undefined;
}>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const isExpanded = ref<boolean>(false);
const shown = computed(() => (isExpanded.value ? sample.paths : sample.paths.slice(0, PATHS_AT_FIRST)));
const more = computed(() => count('common.andMore', sample.count - shown.value.length));
</script>

<template>
  <span class="paths">
    <template v-for="path in shown" :key="path">
      <span v-if="opensParent" class="child hstack">
        <NodeName :path="path" :title="formatZnodePath(path)" />
        <button
          type="button"
          class="link"
          :aria-label="t('accessReport.openParentAcl', { path })"
          @click="emit('open', getParentPath(path) ?? path)"
        >
          {{ t('accessReport.parentAcl') }}
        </button>
      </span>
      <button
        v-else
        type="button"
        class="link"
        :aria-label="t('accessReport.openAcl', { path })"
        @click="emit('open', path)"
      >
        <NodeName :path="path" :title="formatZnodePath(path)" />
      </button>
    </template>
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

.child {
  justify-content: space-between;
  width: 100%;
}

.child > .link {
  flex: none;
}
</style>
