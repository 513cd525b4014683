<script setup lang="ts">
/** Offers to copy the passwords of the users that were just added to an ACL. The server stores only their hashes. */
import { Check, Copy } from '@lucide/vue';
import { ref } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useNewPasswordsStore, type NewPassword } from './stores/new-passwords.ts';

defineProps<{ acl: readonly Acl[] }>();
const { t } = useText();
const passwords = useNewPasswordsStore();
const copyText = useCopyToClipboard();
const copiedId = ref<string | null>(null);

async function copy({ id, password }: NewPassword): Promise<void> {
  copiedId.value = (await copyText(password, null)) ? id : null;
}
</script>

<template>
  <div v-for="entry in passwords.findIn(acl)" :key="entry.id" class="new-password hstack wrap">
    <p class="break-anywhere">{{ t('aclEditor.password.text', { user: entry.user }) }}</p>
    <Button size="small" :icon="copiedId === entry.id ? Check : Copy" @click="copy(entry)">{{
      t(copiedId === entry.id ? 'common.copied' : 'aclEditor.password.copy')
    }}</Button>
  </div>
</template>

<style scoped>
.new-password {
  margin-block: var(--s-1);
}
</style>
