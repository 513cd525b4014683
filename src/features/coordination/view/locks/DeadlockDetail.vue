<script setup lang="ts">
/**
 * The side panel that shows a cycle of sessions that wait for each other's locks. A deadlock is only inferred, so this
 * panel does not offer to break a lock.
 */
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import type { DetectedRecipe, Finding, RecipeParticipantDetails } from '../store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import { getLockDisplayName, getParticipantHost, getParticipantName } from './lock-rows.ts';

const { connectionId, finding, found, scannedPaths } = defineProps<{
  connectionId: string;
  finding: Finding;
  found: readonly DetectedRecipe[];
  scannedPaths: readonly string[];
}>();
const emit = defineEmits<{ close: []; show: [path: string] }>();
const { t } = useText();
const workbench = useWorkbenchStore();

interface WaitEdge {
  readonly holder: RecipeParticipantDetails;
  readonly path: string;
  readonly next: string;
}
/** The deadlock cycle. The holder of each lock waits for the next lock in the list. */
const cycle = computed(() =>
  finding.paths.flatMap((path, at): WaitEdge[] => {
    const next = finding.paths[(at + 1) % finding.paths.length] ?? path;
    const waiting = new Set(found.find((recipe) => recipe.path === next)?.waiting.map(({ session }) => session));
    const holders = found.find((recipe) => recipe.path === path)?.holders ?? [];
    const holder = holders.find(({ session }) => waiting.has(session)) ?? holders[0];
    return holder === undefined ? [] : [{ holder, path, next }];
  }),
);
const formatLockName = (path: string): string => formatZnodeLabel(getLockDisplayName(path, scannedPaths));
</script>

<template>
  <DetailPane :title="t('coordination.locks.ring.title')" @close="emit('close')">
    <ol>
      <li v-for="link in cycle" :key="link.path">
        <p>
          <strong>{{ escapeForDisplay(getParticipantName(link.holder)) }}</strong>
          {{ ' ' }}
          <span class="mono muted">{{ getParticipantHost(link.holder) }}</span>
        </p>
        <button type="button" class="holds" @click="workbench.openNode(connectionId, link.path)">
          {{ t('coordination.locks.ring.holds', { path: formatLockName(link.path) }) }}
        </button>
        <button type="button" class="wants" @click="workbench.openNode(connectionId, link.next)">
          {{ t('coordination.locks.ring.waitsFor', { path: formatLockName(link.next) }) }}
        </button>
      </li>
    </ol>
    <DetailSection :title="t('coordination.locks.ring.toEnd')">
      <p class="muted">{{ t('coordination.locks.ring.howToEnd') }}</p>
      <div class="buttons hstack wrap">
        <Button v-for="link in cycle" :key="link.path" size="small" @click="emit('show', link.path)">
          {{ t('coordination.locks.ring.showLock', { name: formatLockName(link.path) }) }}
        </Button>
      </div>
    </DetailSection>
    <DetailSection :title="t('coordination.locks.ring.again')"
      ><p class="muted">{{ t('coordination.locks.ring.howNotAgain') }}</p></DetailSection
    >
  </DetailPane>
</template>

<style scoped>
li {
  display: flex;
  flex-direction: column;
  align-items: flex-start;
  padding-bottom: var(--s-4);
}

.holds,
.wants {
  padding: 2px 0 2px var(--s-3);
  border-inline-start: 1.5px solid var(--text-muted);
}

.wants {
  border-inline-start: 1.5px dashed var(--danger);
  color: var(--danger);
}

.buttons {
  margin-top: var(--s-2);
}
</style>
