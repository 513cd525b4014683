<script setup lang="ts">
/** Lets the user add and remove watches on a znode without opening it. */
import { computed } from 'vue';
import { escapeForDisplay } from '../../../../core/model/display-escape.ts';
import { getZnodeName } from '../../../../core/model/znode-path.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';
import Dialog from '../base/Dialog.vue';
import WatchControls from './WatchControls.vue';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const open = computed({ get: () => true, set: (next) => next || emit('close') });
</script>

<template>
  <Dialog
    v-model:open="open"
    :title="t('node.watch.title', { name: escapeForDisplay(getZnodeName(path)) || '/' })"
    :width="560"
  >
    <p class="path mono selectable">{{ escapeForDisplay(path) }}</p>
    <WatchControls :connection-id="connectionId" :path="path" />
    <template #footer
      ><Button @click="emit('close')">{{ t('common.close') }}</Button></template
    >
  </Dialog>
</template>

<style scoped>
.path {
  margin-bottom: var(--s-2);
  color: var(--text-muted);
  overflow-wrap: anywhere;
}
</style>
