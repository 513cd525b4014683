<script setup lang="ts">
/** The way on from a path where no node is: the nearest one above it that is there. */
import { ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { nearestAbove, useTreeStore } from '../../stores/tree.ts';
import Button from '../base/Button.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const tree = useTreeStore();
const nearest = ref<string | null>(null);

void nearestAbove(connectionId, path).then((found) => {
  nearest.value = found;
});
</script>

<template>
  <Button v-if="nearest !== null" @click="tree.goTo(connectionId, nearest)">{{
    t('tree.openNearest', { path: nearest })
  }}</Button>
</template>
