<script setup lang="ts">
/** Shows what an export did or would do to existing files, where their content went, and what git would lose. */
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import type { LocalFileChanges } from '#core/model/local-file-changes.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

const MAX_INLINE_PATHS = 10;

const { changes } = defineProps<{ changes: LocalFileChanges }>();
const { t, count } = useText();

const notes = computed(() =>
  (changes.isApplied ? (['overwritten', 'kept', 'gitIgnored', 'lineEndings'] as const) : []).flatMap((kind) => {
    const list = changes[kind];
    if (list === undefined) return [];
    const paths = formatWarningPaths({ count: list.count, paths: list.paths.slice(0, MAX_INLINE_PATHS) });
    const isWarning = kind === 'gitIgnored' || kind === 'lineEndings';
    return { kind, isWarning, text: count(`jobs.localFiles.${kind}`, list.count, { paths }) };
  }),
);
</script>

<template>
  <div v-if="changes.deleted || notes.length > 0" class="stack gap-1 text-sm break-anywhere selectable">
    <template v-if="changes.deleted">
      <p>
        <strong>{{
          count(`jobs.localFiles.${changes.isApplied ? 'deleted' : 'toDelete'}`, changes.deleted.count, {
            total: changes.total,
          })
        }}</strong>
      </p>
      <ul class="mono" tabindex="0">
        <li v-for="path in changes.deleted.paths" :key="path">{{ escapeForDisplay(path) }}</li>
        <li v-if="changes.deleted.count > changes.deleted.paths.length">
          {{ count('jobs.localFiles.more', changes.deleted.count - changes.deleted.paths.length) }}
        </li>
      </ul>
    </template>
    <p v-for="{ kind, isWarning, text } in notes" :key="kind" :class="{ warning: isWarning }">{{ text }}</p>
    <p v-if="changes.trash !== null">{{ t('jobs.localFiles.trash', { folder: changes.trash }) }}</p>
  </div>
</template>

<style scoped>
strong,
.warning {
  font-weight: var(--weight-medium);
}

.warning {
  color: var(--warning);
}

ul {
  max-height: 160px;
  padding: var(--s-1) var(--s-2);
  overflow-y: auto;
  border: 1px solid var(--line);
}
</style>
