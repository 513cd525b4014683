<script setup lang="ts">
/** Sets, changes or removes the label of a favourite. */
import { computed, ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { MAX_LABEL_LENGTH } from '../contract/bookmark-limits.ts';
import { normalizeLabel } from '../core/bookmarks.ts';
import { useBookmarksStore } from './stores/bookmarks.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const bookmarks = useBookmarksStore();

const storedLabel = bookmarks.getLabel(connectionId, path);
const isFavourite = bookmarks.of(connectionId).favourites.includes(path);
const input = ref<string>(storedLabel ?? '');
const label = computed(() => normalizeLabel(input.value));
const isTooLong = computed(() => label.value.length > MAX_LABEL_LENGTH);

function remove(): void {
  bookmarks.setLabel(connectionId, path, '');
  emit('close');
}
</script>

<template>
  <FormDialog
    :title="t('workbench.favouriteLabel.title', { path })"
    :submit="t('common.save')"
    :disabled="isTooLong"
    :action="() => bookmarks.setLabel(connectionId, path, label)"
    @close="emit('close')"
  >
    <TextField
      v-model="input"
      :label="t('workbench.favouriteLabel.field')"
      :hint="t(isFavourite ? 'workbench.favouriteLabel.hint' : 'workbench.favouriteLabel.hintForNew')"
      :problem="isTooLong ? t('workbench.favouriteLabel.tooLong', { max: MAX_LABEL_LENGTH }) : undefined"
    />
    <template v-if="storedLabel !== undefined" #aside>
      <Button @click="remove">{{ t('workbench.favouriteLabel.remove') }}</Button>
    </template>
  </FormDialog>
</template>
