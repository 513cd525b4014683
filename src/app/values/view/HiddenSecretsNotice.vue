<script setup lang="ts">
/** Tells the user that secrets are masked, with a button that shows or hides them. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import Button from '../../shared/view/components/base/Button.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import type { SecretMasking } from './use-secret-masking.ts';

const { secrets } = defineProps<{ secrets: SecretMasking; hasChanged?: boolean }>();
const { present, hidden, revealed } = secrets;
const { t } = useText();
</script>

<template>
  <NoticeBar
    v-if="present"
    :text="t(hasChanged ? 'value.secrets.changed' : hidden ? 'value.secrets.hidden' : 'value.secrets.shown')"
  >
    <Button size="small" @click="revealed = hidden">{{
      t(hidden ? 'value.secrets.show' : 'value.secrets.hide')
    }}</Button>
  </NoticeBar>
</template>
