<script setup lang="ts">
/** The value cell of the children table: a one-line preview with secrets masked, or a description of the value. */
import { computed } from 'vue';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { isSecretZnode } from '../../values/view/hidden-secrets.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import type { NodeRowSummary } from './stores/children-table.ts';
import Badge from '../../shared/view/components/base/Badge.vue';

const { connectionId, path, brief } = defineProps<{
  connectionId: string;
  path: string;
  /** The child's Stat and data preview, or undefined until the child has been read. */
  brief: NodeRowSummary | undefined;
}>();
const { t, count } = useText();
const app = useAppStore();

const isHidden = computed(() => app.settings.hideSecrets && isSecretZnode(connectionId, path));
const preview = computed(() => {
  if (brief === undefined) return '';
  const { value, stat } = brief;
  if (value.kind === 'none')
    return (stat?.numChildren ?? 0) > 0 ? count('node.children.wide', stat?.numChildren ?? 0) : '';
  if (value.kind !== 'text') return t(`node.children.${value.kind}`);
  return isHidden.value
    ? t('value.secrets.brief')
    : escapeValueForDisplay(app.settings.hideSecrets ? (value.masked ?? value.text) : value.text);
});
</script>

<template>
  <span class="value-cell mono truncate" :class="isHidden ? 'none' : brief?.value.kind">
    <Badge v-if="brief?.layers" class="layers">{{ brief.layers }}</Badge>{{ preview }}
  </span>
</template>

<style scoped>
.layers {
  font-family: var(--font-ui);
  margin-right: var(--s-2);
}

/*
 * For these kinds of value, the cell shows a description instead of the data. The selector has two classes so that it
 * overrides the table's column colour.
 */
.value-cell:is(.none, .long, .binary, .denied) {
  color: var(--text-faint);
  font-family: var(--font-ui);
}
</style>
