<script setup lang="ts">
/** Shows the first few znodes that will be deleted, as an indented list. */
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DeletePreview } from '#app/znodes/contract/nodes.ts';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { listNeighbours } from '#app/shared/view/base/distinct-name-part.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import NodeName from '#app/shared/view/components/base/NodeName.vue';

const { preview } = defineProps<{ preview: DeletePreview }>();
const { t } = useText();
const { number, bytes } = useFormat();

/**
 * The rows in tree order. If the user has selected several znodes, they may have different parents. Each top-level row
 * then shows a relative path instead of only a name.
 */
const rows = computed(() => {
  const depths = new Map<string | null, number>();
  const toSortKey = ({ path }: { path: string }): string => path.replaceAll('/', '\0');
  return preview.sample
    .toSorted((a, b) => (toSortKey(a) < toSortKey(b) ? -1 : 1))
    .map((row) => {
      const depth = (depths.get(getParentPath(row.path)) ?? -1) + 1;
      depths.set(row.path, depth);
      return {
        ...row,
        depth,
        name:
          depth === 0 && preview.only !== undefined
            ? row.path.slice(preview.path.length).replace(/^\//, '')
            : getZnodeName(row.path),
      };
    });
});
</script>

<template>
  <div class="sample" tabindex="0" :aria-label="t('node.delete.sample')" role="group">
    <ul>
      <li v-for="(row, at) in rows" :key="row.path" :style="{ paddingLeft: `${8 + Math.min(row.depth, 12) * 14}px` }">
        <NodeName
          :path="row.name"
          :neighbours="listNeighbours(rows, at, ({ name }) => name)"
          :title="formatZnodePath(row.path)"
        />
        <Badge v-if="row.ephemeral" variant="warning">{{ t('node.delete.ephemeral') }}</Badge>
        <span class="size numeric push-end">{{ row.version < 0 ? t('common.unknown') : bytes(row.dataLength) }}</span>
      </li>
    </ul>
    <p v-if="preview.nodes > rows.length" class="more">
      {{ t('common.andMore', { n: number(preview.nodes - rows.length) }) }}
    </p>
  </div>
</template>

<style scoped>
.sample {
  max-height: 220px;
  margin: var(--s-3) 0;
  padding: var(--s-1) 0;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

li {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  height: var(--row);
  padding-right: var(--s-3);
}

.size,
.more {
  color: var(--text-faint);
  font-size: var(--text-sm);
}

.more {
  padding: 2px var(--s-2);
}
</style>
