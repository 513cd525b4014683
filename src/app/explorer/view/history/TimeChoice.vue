<script setup lang="ts">
/** Offers a few common times, and a field for any other. */
import { ChevronDown } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { findTimeProblem, TIME_PRESETS } from '#app/compare/view/changes/use-changes-plan.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

/** @property time The chosen preset or typed time. It is empty if there is none. */
const { time } = defineProps<{ time: string }>();
const emit = defineEmits<{ choose: [time: string] }>();
const { t } = useText();

const typed = ref<string>('');
const problem = ref<ReturnType<typeof findTimeProblem>>(null);
const presets = computed(() =>
  TIME_PRESETS.map((value) => ({ value: value as string, label: t(`changesSince.presets.${value}`) })),
);
const presetMenu = computed(() =>
  presets.value.map(({ value, label }) => ({
    id: value,
    label,
    checked: value === time,
    run: () => emit('choose', value),
  })),
);

watch(typed, () => (problem.value = null));
watch(
  () => time,
  (now) => now === typed.value || (typed.value = ''),
);

function applyTyped(): void {
  if (typed.value.trim() === '') return;
  problem.value = findTimeProblem(typed.value);
  if (problem.value === null) emit('choose', typed.value);
}
</script>

<template>
  <SegmentedSwitch
    class="presets"
    :model-value="time"
    :label="t('changesSince.since')"
    :options="presets"
    @update:model-value="emit('choose', $event)"
  />
  <span class="preset-menu">
    <DropdownMenu :items="presetMenu">
      <Button size="small" :icon="ChevronDown">{{
        presetMenu.find(({ checked }) => checked)?.label ?? t('changesSince.since')
      }}</Button>
    </DropdownMenu>
  </span>
  <TextField
    v-model="typed"
    class="time"
    data-main-field
    hide-label
    :label="t('changesSince.otherTime')"
    :placeholder="t('changesSince.timeExample')"
    @keydown.enter="applyTyped"
  />
  <p v-if="problem" class="problem text-sm text-danger" role="alert">{{ t(`changesSince.timeProblems.${problem}`) }}</p>
</template>

<style scoped>
.presets {
  margin-inline-start: auto;
}

.time {
  --control: var(--control-small);

  flex: 0 1 170px;
  font-size: var(--text-sm);
}

.problem {
  flex-basis: 100%;
  order: 1;
  text-align: end;
}

.preset-menu {
  display: none;
}

/* The controls stay on one line, which leaves the height to the rows. */
@container history (width < 720px) {
  .presets {
    display: none;
  }

  .preset-menu {
    display: flex;
  }

  .time {
    flex: 1 1 110px;
  }
}
</style>
