<script setup lang="ts">
/**
 * The cell of the children table that shows a child's name. A URL-encoded name is shown decoded, and icons mark
 * ephemeral and locked znodes.
 */
import { Lock, Zap } from '@lucide/vue';
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { isEphemeralStat } from '#core/model/stat.ts';
import { decodeReadableName, formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { NodeRowSummary } from './stores/children-table.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';

const { name } = defineProps<{
  name: string;
  neighbours: readonly string[];
  /** The child's Stat and data preview, or undefined until the child has been read. */
  brief: NodeRowSummary | undefined;
}>();
const { t } = useText();
const readable = computed(() => decodeReadableName(name));
</script>

<template>
  <span class="named hstack mono" :title="formatZnodePath(name)">
    <NodeName :name="name" :neighbours="neighbours" />
    <span v-if="readable" class="decoded truncate">{{ escapeForDisplay(readable.detail) }}</span>
    <Zap
      v-if="isEphemeralStat(brief?.stat)"
      class="sign"
      :size="12"
      role="img"
      :aria-label="t('node.delete.ephemeral')"
    />
    <Lock v-if="brief?.locked" class="sign" :size="12" aria-hidden="true" />
  </span>
</template>

<style scoped>
.named {
  min-width: 0;
}

/* The detail takes only the room that is left, and does not widen its column. */
.decoded {
  flex: 1 1 0;
  contain: inline-size;
  color: var(--text-muted);
}

.sign {
  display: inline-block;
  margin-inline-start: 4px;
  color: var(--text-faint);
  vertical-align: -1px;
}
</style>
