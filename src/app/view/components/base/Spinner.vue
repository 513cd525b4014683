<script setup lang="ts">
/** Work of unknown length. Decorative: say what is running beside it, or in `label`. */
const { size = 14, label = undefined } = defineProps<{ size?: number | undefined; label?: string | undefined }>();
</script>

<template>
  <span class="spinner" :role="label ? 'status' : undefined" :style="{ width: `${size}px`, height: `${size}px` }">
    <span v-if="label" class="sr-only">{{ label }}</span>
  </span>
</template>

<style scoped>
.spinner {
  display: inline-block;
  flex: none;
  border: 1.5px solid currentColor;
  border-right-color: transparent;
  border-radius: 50%;
  opacity: 0.75;
  /* In steps: where no graphics processor draws, sixty frames a second slow the work that is waited for. */
  animation: turn 0.8s steps(12) infinite;
}

@keyframes turn {
  to {
    transform: rotate(360deg);
  }
}
</style>
