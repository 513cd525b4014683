<script setup lang="ts">
/**
 * Appears above each tab of a znode that was deleted while it was open. The tabs still show the last state that was
 * read.
 */
import { computed, ref } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { isDirty, type NodeDoc } from '../../stores/node.ts';
import Button from '../base/Button.vue';
import NoteBar from './NoteBar.vue';
import RecreateDialog from './RecreateDialog.vue';
import type { NodeAccess } from './use-node-access.ts';

const { doc, access } = defineProps<{ doc: NodeDoc; access: NodeAccess }>();
const { t } = useText();
const recreating = ref<boolean>(false);
const text = computed(() =>
  t(!access.can.watch ? 'file.notThere' : isDirty(doc) ? 'node.banner.deletedEdited' : 'node.banner.deleted'),
);
</script>

<template>
  <NoteBar v-if="doc.gone" tone="danger" :text="text">
    <Button
      v-if="!access.readOnly"
      size="small"
      :disabled="!access.canWrite"
      :busy="doc.busy === 'saving'"
      @click="recreating = true"
    >
      {{ t('node.banner.createAgain') }}
    </Button>
  </NoteBar>
  <RecreateDialog v-if="recreating" :doc="doc" :access="access" @close="recreating = false" />
</template>
