<script setup lang="ts">
/** Opens the manual's procedure for a majority that is lost for good. */
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';

const { t } = useText();
const dialogs = useDialogsStore();
</script>

<template>
  <button
    v-if="!isViewer()"
    type="button"
    class="link"
    @click="dialogs.open({ kind: 'manual', startPage: 'lost-quorum' })"
  >
    {{ t('status.outage.lostForGood') }}
  </button>
</template>
