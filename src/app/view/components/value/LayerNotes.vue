<script setup lang="ts">
/**
 * Shows notices about a value's encoding layers: decoding errors, layers that do not re-encode to the same bytes, and
 * edits that cannot be encoded.
 */
import { computed } from 'vue';
import { LAYERS } from '../../../../core/values/layers.ts';
import { inexactLayers } from '../../../../core/values/open-value.ts';
import type { ValueError } from '../../../../core/values/value-error.ts';
import { isEncoding, namesOf } from '../../editor/value/layered-value.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';
import NoteBar from '../node/NoteBar.vue';
import { useFaultText } from './use-fault-text.ts';
import type { Layers } from './use-layers.ts';

/** Larger content is not re-encoded just to check whether it produces the same bytes. */
const TRIED_BYTES_MAX = 512 * 1024;

const { layers, editable } = defineProps<{ layers: Layers; unwritable: ValueError | null; editable: boolean }>();
const { t } = useText();
const faultText = useFaultText();

/** The layers do not change while the content is edited, so the notes are not recomputed on every keystroke. */
const found = computed(() => layers.opened.value.layers);
const notes = computed(() =>
  (editable ? found.value : []).flatMap((layer) => {
    const form = LAYERS[layer.name].label;
    if (layer.inner.length > TRIED_BYTES_MAX && !isEncoding(layer.name)) return [t('value.untried', { form })];
    return inexactLayers({ layers: [layer] }).map((name) =>
      t(isEncoding(name) ? 'value.inexactEncoding' : 'value.inexact', { form }),
    );
  }),
);
</script>

<template>
  <NoteBar
    v-if="layers.opened.value.stopped"
    tone="warning"
    :text="`${faultText(layers.opened.value.stopped)} ${t('value.shownAsBytes')}`"
  />
  <NoteBar v-for="(note, at) in notes" :key="at" :text="note" />
  <NoteBar v-if="unwritable" tone="danger" :text="`${faultText(unwritable)} ${t('value.unwritable')}`">
    <Button size="small" @click="layers.storeAs(namesOf(layers.opened.value).slice(0, -1))">{{
      t('value.storeAsUtf8')
    }}</Button>
  </NoteBar>
</template>
