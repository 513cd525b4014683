<script setup lang="ts">
/** Shows everything that the source knows about one client, path or operation. */
import { X } from '@lucide/vue';
import { computed } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import PathPattern from './PathPattern.vue';
import type { TrafficRow } from './traffic-rows.ts';
import { formatLatency } from './traffic-text.ts';
import { useTrafficLinks } from './use-traffic-links.ts';

const { connectionId, row } = defineProps<{ connectionId: string; row: TrafficRow }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { number, bytes } = useFormat();
const { listActions } = useTrafficLinks(connectionId);

const actions = computed(() =>
  listActions(row.client?.sessionId ?? null, row.path && row.path.kind !== 'pattern' ? row.path.path : null),
);
const fields = computed(() => {
  const { client, figures } = row;
  const { latency, errors } = figures;
  const errorTexts = Object.entries(errors ?? {}).map(([name, count]) => `${name} (${number(count)})`);
  const texts = {
    session: client?.sessionId == null ? null : formatHexId(client.sessionId),
    address: client?.address,
    server: client?.server,
    requests: number(Math.round(figures.requests)),
    bytes: figures.bytes === null ? null : bytes(Math.round(figures.bytes)),
    mean: latency && formatLatency(latency.meanMs),
    p99: latency?.p99Ms == null ? null : formatLatency(latency.p99Ms),
    max: latency?.maxMs == null ? null : formatLatency(latency.maxMs),
    errors: errors && (errorTexts.join(t('common.list')) || '0'),
  };
  return (Object.keys(texts) as (keyof typeof texts)[]).flatMap((key) => {
    const text = texts[key];
    const mono = key === 'session' || key === 'address' || key === 'server';
    return text == null ? [] : [{ label: t(`traffic.column.${key}`), text: escapeControlCharacters(text), mono }];
  });
});
const operations = computed(() => (row.client ?? row.path)?.operations ?? []);
</script>

<template>
  <section class="details" :aria-label="t('traffic.details')" @keydown.esc.stop="emit('close')">
    <header class="hstack">
      <h3 class="selectable">
        <PathPattern v-if="row.path" :path="row.path.path" :kind="row.path.kind" full />
        <template v-else>{{ row.name }}</template>
      </h3>
      <Button v-for="{ label, run } in actions" :key="label" size="small" @click="run">{{ label }}</Button>
      <IconButton :icon="X" size="small" :label="t('common.close')" @click="emit('close')" />
    </header>
    <div class="parts">
      <DetailSection :fields="fields" />
      <DetailSection v-if="operations.length > 0" :title="t('traffic.operations.title')">
        <p v-for="{ operation, requests } in operations" :key="operation" class="count">
          <span>{{ operation }}</span><span class="numeric">{{ number(Math.round(requests)) }}</span>
        </p>
      </DetailSection>
      <DetailSection v-if="row.client?.paths.length" :title="t('traffic.paths.title')">
        <p v-for="{ path, requests } in row.client.paths" :key="path" class="count">
          <PathPattern full :path="path" kind="pattern" />
          <span class="numeric">{{ number(Math.round(requests)) }}</span>
        </p>
      </DetailSection>
    </div>
  </section>
</template>

<style scoped>
.details {
  padding: var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

header {
  margin-bottom: var(--s-2);
}

h3 {
  flex: 1;
  min-width: 0;
  font-size: inherit;
  font-weight: var(--weight-strong);
  overflow-wrap: anywhere;
}

.parts {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
  gap: var(--s-3) var(--s-6);
}

.count {
  display: flex;
  justify-content: space-between;
  gap: var(--s-3);
  line-height: 22px;
  overflow-wrap: anywhere;
}

.numeric {
  flex: none;
}
</style>
