<script setup lang="ts">
/**
 * Shows notices about a value's encoding layers: decoding errors, layers that do not re-encode to the same bytes, and
 * edits that cannot be encoded.
 */
import { computed } from 'vue';
import { VALUE_LAYER_CODECS } from '#core/values/layers.ts';
import { findNonReproducibleLayers } from '#core/values/decode-value.ts';
import type { ValueError } from '#core/values/value-error.ts';
import { isTextEncodingLayer, getLayerNames } from '../../values/view/layered-value.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Button from '../../shared/view/components/base/Button.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import { useValueErrorFormatter } from '../../values/view/use-value-error-formatter.ts';
import type { ValueLayersModel } from './use-value-layers.ts';

/** The size limit for checking that content re-encodes to the same bytes. Larger content is not checked. */
const MAX_ROUND_TRIP_CHECK_BYTES = 512 * 1024;

const { layers, editable } = defineProps<{
  layers: ValueLayersModel;
  unwritable: ValueError | null;
  editable: boolean;
}>();
const { t } = useText();
const formatFault = useValueErrorFormatter();

/**
 * The value's encoding layers. This separate computed value does not change while the user edits the content, so
 * `notes` is not recomputed on every keystroke.
 */
const decodedLayers = computed(() => layers.opened.value.layers);
const notes = computed(() =>
  (editable ? decodedLayers.value : []).flatMap((layer) => {
    const form = VALUE_LAYER_CODECS[layer.name].label;
    if (layer.inner.length > MAX_ROUND_TRIP_CHECK_BYTES && !isTextEncodingLayer(layer.name))
      return [t('value.untried', { form })];
    return findNonReproducibleLayers({ layers: [layer] }).map((name) =>
      t(isTextEncodingLayer(name) ? 'value.inexactEncoding' : 'value.inexact', { form }),
    );
  }),
);
</script>

<template>
  <NoticeBar
    v-if="layers.opened.value.stopped"
    severity="warning"
    :text="joinText(formatFault(layers.opened.value.stopped), t('value.shownAsBytes'))"
  />
  <NoticeBar v-for="(note, at) in notes" :key="at" :text="note" />
  <NoticeBar
    v-if="unwritable"
    severity="error"
    :text="
      unwritable.fault === 'character'
        ? joinText(formatFault(unwritable), t('value.unwritable'))
        : formatFault(unwritable)
    "
  >
    <Button
      v-if="unwritable.fault === 'character'"
      size="small"
      @click="layers.storeAs(getLayerNames(layers.opened.value).slice(0, -1))"
      >{{ t('value.storeAsUtf8') }}</Button
    >
  </NoticeBar>
</template>
