<script setup lang="ts">
/**
 * Lets two clients try a lock, an election, a queue, a counter or a service side by side. It is a bottom panel, so that
 * the tree and the views above it show the effects.
 */
import { computed, onMounted } from 'vue';
import { readVisible, visible } from '../../../core/model/visible-text.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { usePathProblem } from '../../../app/view/i18n/use-path-problem.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { CLIENTS, RECIPES, usePracticeStore } from './store.ts';
import Select from '../../../app/view/components/base/Select.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useSeconds } from '../../../app/view/components/base/use-seconds.ts';
import ClientCard from './ClientCard.vue';
import { explanation, isAtIt } from './practice-words.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { duration } = useFormat();
const practice = usePracticeStore();
const problemOf = usePathProblem();
const nowMs = useSeconds();

const current = computed(() => practice.of(connectionId));
const clients = computed(() => current.value.clients.filter(({ recipe }) => recipe === current.value.recipe));
const recipe = computed({ get: () => current.value.recipe, set: (next) => practice.choose(connectionId, next) });
const path = computed(() => current.value.paths[current.value.recipe]);
const typed = computed({
  get: () => visible(path.value),
  set: (next) => practice.setPath(connectionId, readVisible(next.trim())),
});
const problem = computed(() => problemOf(path.value) ?? undefined);
const options = computed(() => RECIPES.map((value) => ({ value, label: t(`playground.recipe.${value}`) })));
const said = computed(() => {
  const timeoutMs = clients.value.find(({ state }) => state === 'crashed')?.sessionTimeoutMs ?? 0;
  return t(
    explanation(
      recipe.value,
      clients.value.map(({ state }) => state),
    ),
    { timeout: duration(timeoutMs) },
  );
});

onMounted(() => void practice.load(connectionId).catch(() => undefined));
</script>

<template>
  <section class="practice" :aria-label="t('playground.label')">
    <div class="choice">
      <Select v-model="recipe" :label="t('playground.what')" :options="options" />
      <TextField
        v-model="typed"
        mono
        :label="t('playground.path')"
        :hint="t('playground.pathHint')"
        :problem="problem"
        :disabled="clients.some(isAtIt)"
      />
    </div>
    <div class="clients">
      <ClientCard
        v-for="who in CLIENTS"
        :key="`${recipe} ${who}`"
        :connection-id="connectionId"
        :who="who"
        :recipe="recipe"
        :path="path"
        :can-begin="problem === undefined"
        :now-ms="nowMs"
      />
      <p class="said" aria-live="polite">{{ said }}</p>
    </div>
  </section>
</template>

<style scoped>
.practice {
  display: grid;
  grid-template-columns: 200px minmax(0, 1fr);
  gap: var(--s-5);
  max-width: 1080px;
  padding: var(--s-2) var(--s-3);
}

.choice {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
}

.clients {
  display: grid;
  grid-template-columns: 1fr 1fr;
  align-content: start;
  gap: 6px var(--s-3);
}

.said {
  grid-column: 1 / -1;
  color: var(--text-muted);
}
</style>
