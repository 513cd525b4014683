<script setup lang="ts">
/** A failed create. The title does not claim that nothing was created if the reply was lost. */
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import ErrorNote from '../base/ErrorNote.vue';

const { failure } = defineProps<{ failure: Failure }>();
const { t } = useText();
</script>

<template>
  <ErrorNote :failure="failure" :title="t(failure.retrySafe ? 'node.create.failed' : 'node.create.unconfirmed')" />
</template>
