<script setup lang="ts">
/** Shows a znode's data as a table or in the hex editor. Each znode has its own instance. */
import { defineAsyncComponent } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import HexEditor from '../../values/view/editor/HexEditor.vue';
import type { DataTabModel } from './use-data-tab-model.ts';

const ValueTable = defineAsyncComponent(() => import('../../values/view/ValueTable.vue'));
const NO_BYTES = new Uint8Array(0);

const { model } = defineProps<{ model: DataTabModel }>();
const { t } = useText();
const toasts = useToastsStore();
</script>

<template>
  <ValueTable
    v-if="model.layout === 'table'"
    :text="model.binaryAsJson?.text ?? model.view.text.value"
    :hides-secrets="model.secrets.hidden.value"
  />
  <HexEditor
    v-else-if="model.isHex"
    :key="model.layerChainKey"
    :model-value="model.layers.content.value ?? NO_BYTES"
    :read-only="!model.access.canEdit"
    :label="t('node.data.editor', { path: model.doc.path })"
    @update:model-value="model.view.onHexEdit"
    @cursor="model.setCursor({ offset: $event })"
    @refused="toasts.show(t('node.data.pasteNotHex'), 'info')"
  />
</template>
