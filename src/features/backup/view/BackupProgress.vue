<script setup lang="ts">
/** A progress bar with its label. The slot holds a button that cancels the work. */
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import ProportionBar from '#app/shared/view/components/patterns/ProportionBar.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';

defineProps<{ label: string; progress: number | null }>();
const format = useFormat();
</script>

<template>
  <div class="progress hstack">
    <div
      class="hstack"
      role="progressbar"
      :aria-label="label"
      :aria-valuenow="progress === null ? undefined : Math.round(progress * 100)"
    >
      <Spinner />{{ label }}
      <template v-if="progress !== null">
        <ProportionBar class="bar" :share="progress" />
        <span class="numeric">{{ format.percent(progress) }}</span>
      </template>
    </div>
    <slot />
  </div>
</template>

<style scoped>
.progress .bar {
  width: 120px;
}
</style>
