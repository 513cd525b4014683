<script setup lang="ts">
/** The Overview's list of detected applications. Each row opens the application's view, or else its znode. */
import { computed } from 'vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { describeIncomplete } from '#core/model/completeness.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { openDetectedApplication, useDetectedApplications } from '../../lenses/view/detected-applications.ts';
import ScanApplicationsButton from '../../lenses/view/ScanApplicationsButton.vue';
import { useLensesStore } from '../../lenses/view/store.ts';
import { useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import { listFollowedProducts } from './product-findings.ts';
import { useOverviewStore } from './store.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, translateBackend } = useText();
const toRegionLabel = useRegionLabel();
const { number } = useFormat();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const workbench = useWorkbenchStore();
const applications = useDetectedApplications(() => connectionId);

const state = computed(() => overview.of(connectionId));
const detection = computed(() => lenses.of(connectionId));
const reasons = computed(() => [...(detection.value.search?.incomplete ?? []), ...(state.value.incomplete ?? [])]);
const isConnected = computed(() => connections.liveSessions.has(connectionId));
/** While there is no session, the connection's banner gives the cause. */
const failure = computed(() => (isConnected.value ? (state.value.failure ?? detection.value.failure) : null));
/** Only limits are listed, because the findings name the unreadable paths. */
const limitNotice = computed(() => describeIncomplete(reasons.value.filter(({ kind }) => kind !== 'denied')));
const emptyText = computed(() => {
  if (state.value.usages === null || detection.value.search === null)
    return t(isConnected.value ? 'common.loading' : 'lenses.unread');
  if (limitNotice.value !== null) return t('lenses.noneInScanned');
  return t(reasons.value.length > 0 ? 'detected.noneReadable' : 'detected.none');
});
const formatPaths = (paths: readonly string[]): string => paths.map(formatZnodePath).join(', ');
</script>

<template>
  <section class="detected" :aria-label="toRegionLabel(t('lenses.view.products.name'))">
    <div class="heading">
      <h3>{{ t('lenses.view.products.name') }}</h3>
      <span v-if="applications.length > 0" class="text-note">{{ number(applications.length) }}</span>
      <button type="button" class="link all" @click="workbench.openView(connectionId, 'products')">
        {{ t('detected.showAll') }}
      </button>
      <ScanApplicationsButton v-if="isConnected" :connection-id="connectionId" link />
    </div>
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('lenses.livesFailed')" />
    <ul v-if="applications.length > 0" class="card">
      <li v-for="application in applications" :key="application.id">
        <button type="button" class="row" @click="openDetectedApplication(connectionId, application)">
          <component :is="application.icon" class="muted" :size="16" :stroke-width="1.75" aria-hidden="true" />
          <span class="text">
            <span class="name truncate"
              >{{ application.name }}<ConfidenceBadge :confidence="application.confidence"
            /></span>
            <span class="text-note truncate">{{
              [application.summary, application.status].filter(Boolean).join(' · ')
            }}</span>
          </span>
          <span class="mono truncate text-note paths" :title="formatPaths(application.paths)">{{
            formatPaths(application.paths)
          }}</span>
        </button>
        <button
          v-if="application.action && isConnected"
          type="button"
          class="link text-sm action"
          @click="application.action.run"
        >
          {{ application.action.label }}
        </button>
      </li>
    </ul>
    <p v-else-if="!failure" class="card text-note empty">{{ emptyText }}</p>
    <p v-if="limitNotice" class="text-note note">{{ translateBackend(limitNotice) }}</p>
    <p v-if="listFollowedProducts(connectionId).length > 0" class="text-note note">
      {{ t('detected.followsDecisive') }}
    </p>
  </section>
</template>

<style scoped>
.detected {
  min-width: 0;
}

.heading {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--s-2);
  min-height: var(--control-small);
}

h3 {
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.heading .link {
  font-size: var(--text-sm);
}

.all {
  margin-inline: auto var(--s-2);
}

.card {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

li + li {
  border-top: 1px solid var(--line);
}

.row {
  display: flex;
  align-items: center;
  gap: 10px;
  width: 100%;
  padding: 6px var(--s-3);
}

.row:hover {
  background: var(--bg-hover);
}

.row:focus-visible {
  outline-offset: -2px;
}

.action {
  min-height: var(--control-small);
  margin: 0 38px var(--s-1);
}

.text {
  display: grid;
  flex: 1;
  min-width: 0;
}

.name {
  font-weight: var(--weight-medium);
}

.paths {
  max-width: 32%;
}

.note {
  margin-top: var(--s-1);
}

.empty {
  padding: var(--s-3);
}
</style>
