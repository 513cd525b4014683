<script setup lang="ts">
/**
 * A panel in which the user controls two clients side by side, to try a lock, an election, a queue, a counter or
 * service discovery. The panel is at the bottom of the window, so that the user can watch the effects in the tree and
 * the views above it.
 */
import { computed, onMounted } from 'vue';
import { unescapeDisplayText, escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { CLIENTS, RECIPES, usePlaygroundStore } from './store.ts';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useCurrentTimeMs } from '#app/shared/view/components/base/use-current-time-ms.ts';
import PlaygroundClientCard from './PlaygroundClientCard.vue';
import { getPlaygroundExplanationKey, isPlaygroundClientActive } from './playground-explanation.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { duration } = useFormat();
const playground = usePlaygroundStore();
const getPathProblem = usePathValidator();
const nowMs = useCurrentTimeMs();

const playgroundState = computed(() => playground.of(connectionId));
const clients = computed(() =>
  playgroundState.value.clients.filter(({ recipe }) => recipe === playgroundState.value.recipe),
);
const recipe = computed({
  get: () => playgroundState.value.recipe,
  set: (next) => playground.selectRecipe(connectionId, next),
});
const path = computed(() => playgroundState.value.paths[playgroundState.value.recipe]);
const pathInput = computed({
  get: () => escapeForDisplay(path.value),
  set: (next) => playground.setPath(connectionId, unescapeDisplayText(next.trim())),
});
const problem = computed(() => getPathProblem(path.value) ?? undefined);
const options = computed(() => RECIPES.map((value) => ({ value, label: t(`playground.recipe.${value}`) })));
const explanationText = computed(() => {
  const timeoutMs = clients.value.find(({ state }) => state === 'crashed')?.sessionTimeoutMs ?? 0;
  return t(
    getPlaygroundExplanationKey(
      recipe.value,
      clients.value.map(({ state }) => state),
    ),
    { timeout: duration(timeoutMs) },
  );
});

onMounted(() => void playground.load(connectionId).catch(() => undefined));
</script>

<template>
  <section class="playground" :aria-label="t('playground.label')">
    <div class="stack">
      <Select v-model="recipe" :label="t('playground.what')" :options="options" />
      <TextField
        v-model="pathInput"
        mono
        :label="t('playground.path')"
        :hint="t('playground.pathHint')"
        :problem="problem"
        :disabled="clients.some(isPlaygroundClientActive)"
      />
    </div>
    <div class="clients">
      <PlaygroundClientCard
        v-for="who in CLIENTS"
        :key="`${recipe} ${who}`"
        :connection-id="connectionId"
        :who="who"
        :recipe="recipe"
        :path="path"
        :can-begin="problem === undefined"
        :now-ms="nowMs"
      />
      <p class="said" aria-live="polite">{{ explanationText }}</p>
    </div>
  </section>
</template>

<style scoped>
.playground {
  display: grid;
  grid-template-columns: 200px minmax(0, 1fr);
  gap: var(--s-5);
  max-width: 1080px;
  padding: var(--s-2) var(--s-3);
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
