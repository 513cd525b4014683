<script setup lang="ts">
/** The likely cause of an incident, with the next steps and the causes that the logs do not rule out. */
import Badge from '#app/shared/view/components/base/Badge.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { Incident } from '../contract/report.ts';

const CONFIDENCE_VARIANTS = { high: 'accent', medium: 'warning', low: 'neutral' } as const;

defineProps<{ incident: Incident | null }>();
const { t, translateBackend } = useText();
</script>

<template>
  <div v-if="incident" class="card selectable">
    <div class="cause">
      <p class="hstack text-sm">
        <template v-if="incident.cause === 'unknown'">{{ t('logAnalysis.cause.inconclusive') }}</template>
        <template v-else>
          {{ t('logAnalysis.cause.likely') }}
          <Badge :variant="CONFIDENCE_VARIANTS[incident.confidence]">{{
            t(`logAnalysis.cause.confidence.${incident.confidence}`)
          }}</Badge>
        </template>
      </p>
      <h3>{{ translateBackend(incident.title) }}</h3>
      <p>{{ translateBackend(incident.explanation) }}</p>
    </div>
    <div class="advice">
      <template v-if="incident.nextSteps.length > 0">
        <h4>{{ t('logAnalysis.cause.nextSteps') }}</h4>
        <ul>
          <li v-for="(step, index) in incident.nextSteps" :key="index">{{ translateBackend(step) }}</li>
        </ul>
      </template>
      <template v-if="incident.notRuledOut.length > 0">
        <h4>{{ t('logAnalysis.cause.notRuledOut') }}</h4>
        <ul>
          <li v-for="({ text }, index) in incident.notRuledOut" :key="index">{{ translateBackend(text) }}</li>
        </ul>
      </template>
    </div>
  </div>
  <div v-else class="card">
    <p class="cause">{{ t('logAnalysis.noIncidentText') }}</p>
  </div>
</template>

<style scoped>
.card {
  display: flex;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.cause,
.advice {
  min-width: 0;
  padding: var(--s-3) var(--s-4);
}

.cause {
  flex: 3;
}

.advice {
  flex: 2;
  border-inline-start: 1px solid var(--line);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
}

h3,
h4 {
  color: var(--text);
  font-size: inherit;
  font-weight: var(--weight-strong);
}

h3 {
  margin: var(--s-1) 0;
  font-size: var(--text-lg);
}

ul + h4 {
  margin-top: var(--s-2);
}

li {
  margin-top: 2px;
}

@container page (max-width: 700px) {
  .card {
    flex-direction: column;
  }

  .advice {
    border-top: 1px solid var(--line);
    border-inline-start: none;
  }
}
</style>
