<script setup lang="ts">
/** The line that stands for the ACL differences between two different subtrees, and lists them on a click. */
import { ChevronDown, ChevronRight } from '@lucide/vue';
import Button from '../../shared/view/components/base/Button.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { DifferenceRows } from './use-difference-rows.ts';

const { list } = defineProps<{ list: Pick<DifferenceRows, 'foldedAcls' | 'showsAcls'> }>();
const { count } = useText();
const { foldedAcls, showsAcls } = list;
</script>

<template>
  <div v-if="foldedAcls.length > 0" class="folded-acls">
    <Button
      size="small"
      variant="ghost"
      :icon="showsAcls ? ChevronDown : ChevronRight"
      :aria-expanded="showsAcls"
      @click="showsAcls = !showsAcls"
      >{{ count('compare.acls.folded', foldedAcls.length) }}</Button
    >
  </div>
</template>

<style scoped>
.folded-acls {
  margin: 0 0 2px calc(-1 * var(--s-2));
}
</style>
