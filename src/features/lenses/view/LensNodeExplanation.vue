<script setup lang="ts">
/**
 * A line below an open znode that explains its purpose in the product that wrote it, such as Kafka. It renders nothing
 * if no lens knows the znode.
 */
import { computed, watch } from 'vue';
import type { ZnodeExplanation } from '../contract.ts';
import { describeIncomplete } from '#core/model/completeness.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useLensesStore } from './store.ts';
import { formatProductName, localizeLensText } from './lens-text.ts';

const { connectionId, path, mzxid } = defineProps<{
  connectionId: string;
  path: string;
  /** Whether the line is shown in a dialog. The product name is then plain text instead of a link. */
  inDialog?: boolean | undefined;
  /** The mzxid of the displayed value. The decoded fields are reloaded when it changes. */
  mzxid: bigint | undefined;
}>();
const { t, translateBackend } = useText();
const lenses = useLensesStore();

const { result, load } = useRequest<{ readonly key: string; readonly explanation: ZnodeExplanation | null }>();
const key = computed(() => connectionId + path);
const explanation = computed(() => result.value?.explanation ?? null);
/** The previous znode's line keeps its space until the reply arrives, so that the notices above it do not jump. */
const isPending = computed(() => result.value?.key !== key.value);
const notice = computed(() => describeIncomplete(explanation.value?.incomplete ?? []));
const problems = computed(() => lenses.getProblems(connectionId).filter(({ paths }) => paths.includes(path)));

const loadExplanation = (): Promise<boolean> =>
  load(async () => ({ key: key.value, explanation: await lenses.explain(connectionId, path) }));
watch(key, loadExplanation, { immediate: true });
watch(
  () => lenses.of(connectionId).products.length,
  () => (isPending.value || explanation.value === null) && loadExplanation(),
);
watch(
  () => mzxid,
  () => !isPending.value && (notice.value ?? explanation.value?.fields.length) && loadExplanation(),
);
</script>

<template>
  <div
    v-if="explanation"
    class="meaning"
    :class="{ plain: inDialog, pending: isPending }"
    role="note"
    :aria-label="t('lenses.whatIsIt')"
  >
    <strong v-if="inDialog">{{ formatProductName(explanation.product) }}</strong>
    <button v-else type="button" class="link" @click="lenses.show(connectionId, explanation.product)">
      {{ formatProductName(explanation.product) }}
    </button>
    <div class="selectable">
      <p>
        {{ localizeLensText(explanation.text) }} <template v-if="explanation.secret">{{ t('lenses.secret') }}</template>
      </p>
      <p v-if="explanation.fields.length > 0" class="fields mono">
        <span v-for="([name, value], at) in explanation.fields" :key="at"
          >{{ localizeLensText(name) }} <span class="value">{{ localizeLensText(value) }}</span></span
        >
      </p>
      <p v-if="notice">{{ translateBackend(notice) }}</p>
      <p v-for="{ code, severity, title } in problems" :key="code" :class="severity">{{ localizeLensText(title) }}</p>
    </div>
  </div>
</template>

<style scoped>
.meaning {
  display: flex;
  flex: none;
  align-items: baseline;
  gap: var(--s-3);
  padding: 6px var(--s-3);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.pending {
  visibility: hidden;
}

.plain {
  padding-inline: 0;
  border-bottom: 1px solid var(--line);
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

.error {
  color: var(--danger);
}

.warning {
  color: var(--warning);
}
</style>
