<script setup lang="ts">
/**
 * A line above an open znode that explains its purpose in the application that wrote it. Renders nothing for other
 * znodes.
 */
import { computed, shallowRef, watch } from 'vue';
import type { NodeMeaning } from '../contract.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useLensesStore } from './store.ts';
import { productName, worded } from './lens-text.ts';

const { connectionId, path, mzxid } = defineProps<{
  connectionId: string;
  path: string;
  /** In a dialog, the application name is plain text instead of a link. */
  inDialog?: boolean | undefined;
  /** The mzxid of the displayed value. The decoded fields are reloaded when it changes. */
  mzxid: bigint | undefined;
}>();
const { t } = useText();
const lenses = useLensesStore();

const meaning = shallowRef<NodeMeaning | null>(null);
const troubles = computed(() => lenses.troubles(connectionId).filter(({ paths }) => paths.includes(path)));

let asked = 0;
async function ask(): Promise<void> {
  const own = ++asked;
  const answer = await lenses.explain(connectionId, path);
  if (own === asked) meaning.value = answer;
}
watch(
  () => lenses.of(connectionId).products.length,
  () => meaning.value ?? void ask(),
  { immediate: true },
);
watch(
  () => mzxid,
  () => meaning.value?.fields.length && void ask(),
);
</script>

<template>
  <div v-if="meaning" class="meaning" :class="{ plain: inDialog }" role="note" :aria-label="t('lenses.whatIsIt')">
    <strong v-if="inDialog">{{ productName(meaning.product) }}</strong>
    <button v-else type="button" class="link" @click="lenses.show(connectionId, meaning.product)">
      {{ productName(meaning.product) }}
    </button>
    <div class="selectable">
      <p>
        {{ worded(meaning.text) }} <template v-if="meaning.secret">{{ t('lenses.secret') }}</template>
      </p>
      <p v-if="meaning.fields.length > 0" class="fields mono">
        <span v-for="([name, value], at) in meaning.fields" :key="at"
          >{{ worded(name) }} <span class="value">{{ worded(value) }}</span></span
        >
      </p>
      <p v-for="{ code, tone, title } in troubles" :key="code" :class="tone">{{ worded(title) }}</p>
    </div>
  </div>
</template>

<style scoped>
.meaning {
  display: flex;
  flex: none;
  align-items: baseline;
  gap: var(--s-3);
  max-height: 30%;
  padding: 6px var(--s-3);
  border-bottom: 1px solid var(--line);
  overflow: auto;
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.plain {
  max-height: none;
  padding-inline: 0;
  color: var(--text);
}

strong,
.link {
  flex: none;
}

.fields {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-4);
}

.value {
  color: var(--text);
}

.wrong {
  color: var(--danger);
}

.risky {
  color: var(--warning);
}
</style>
