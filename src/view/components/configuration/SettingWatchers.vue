<script setup lang="ts">
/** Who watches a node's data, asked of the servers only when a person wants to know: it costs them something. */
import { computed, ref, shallowRef } from 'vue';
import { visible } from '../../../model/visible-text.ts';
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf } from '../../stores/backend.ts';
import { useConfigurationStore } from '../../stores/configuration.ts';
import Button from '../base/Button.vue';
import ErrorNote from '../base/ErrorNote.vue';
import DetailPart from '../view/DetailPart.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const store = useConfigurationStore();
const people = shallowRef<Awaited<ReturnType<typeof store.watchersOf>> | null>(null);
const failure = shallowRef<Failure | null>(null);
const busy = ref<boolean>(false);
const watchers = computed(() => people.value?.watchers ?? null);

async function ask(): Promise<void> {
  busy.value = true;
  failure.value = null;
  try {
    people.value = await store.watchersOf(connectionId, path);
  } catch (thrown) {
    failure.value = failureOf(thrown);
  } finally {
    busy.value = false;
  }
}
</script>

<template>
  <DetailPart :title="t('configuration.detail.watchers')">
    <template v-if="people === null">
      <p class="muted">{{ t('configuration.detail.askCost') }}</p>
      <Button size="small" :busy="busy" @click="ask">{{ t('configuration.detail.ask') }}</Button>
    </template>
    <p v-else-if="watchers === null" class="muted">{{ t('configuration.detail.untold') }}</p>
    <p v-else-if="watchers.length === 0" class="muted">{{ t('configuration.detail.nobody') }}</p>
    <ul v-else>
      <li v-for="{ session, who, address } in watchers" :key="String(session)">
        <span class="truncate">{{ visible(who ?? `0x${BigInt.asUintN(64, session).toString(16)}`) }}</span><span class="mono address">{{ address }}</span>
      </li>
    </ul>
    <p v-if="people?.setting" class="muted selectable">{{ t('configuration.detail.setting', { line: people.setting }) }}</p>
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('configuration.detail.watchers')" />
  </DetailPart>
</template>

<style scoped>
.muted {
  margin-bottom: var(--s-2);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

li {
  display: flex;
  gap: var(--s-3);
  justify-content: space-between;
  line-height: 26px;
}

.address {
  flex: none;
  color: var(--text-muted);
  line-height: 26px;
}
</style>
