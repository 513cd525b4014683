<script setup lang="ts">
/**
 * A banner that says that the open znode has been deleted. It appears below each of the znode's tabs, which still show
 * the last state that was read.
 */
import { computed, ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { hasUnsavedData, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import Button from '../../shared/view/components/base/Button.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import RecreateNodeDialog from './dialogs/RecreateNodeDialog.vue';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';

const { doc, access } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const { t } = useText();
const recreating = ref<boolean>(false);
const text = computed(() =>
  t(
    !access.capabilities.watch
      ? 'file.notThere'
      : hasUnsavedData(doc)
        ? 'node.banner.deletedEdited'
        : 'node.banner.deleted',
  ),
);
</script>

<template>
  <NoticeBar v-if="doc.gone" severity="error" :text="text">
    <Button v-if="access.canEdit" size="small" :disabled="!access.canSubmit" @click="recreating = true">
      {{ t('node.banner.createAgain') }}
    </Button>
  </NoticeBar>
  <RecreateNodeDialog v-if="recreating" :doc="doc" :access="access" @close="recreating = false" />
</template>
