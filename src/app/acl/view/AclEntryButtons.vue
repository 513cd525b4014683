<script setup lang="ts">
/** The buttons below an ACL table that add an entry or fill the table from a template. */
import { ChevronDown, Plus, UserPlus } from '@lucide/vue';
import { computed, ref } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { readAclForCopy } from './stores/acl.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { ACL_TEMPLATES, NEW_ACL_ENTRY, type AclTemplate } from './acl-templates.ts';
import DigestIdDialog from './DigestIdDialog.vue';

const { connectionId, path = undefined } = defineProps<{
  connectionId: string;
  /** The znode being edited, if there is only one. Its parent's ACL is offered as a template. */
  path?: string | undefined;
}>();
const entries = defineModel<readonly Acl[]>({ required: true });
const { t } = useText();
const toasts = useToastsStore();
const addingUser = ref<boolean>(false);

function add(entry: Acl): void {
  entries.value = [...entries.value, entry];
}

async function copyAclOf(parent: string): Promise<void> {
  try {
    const acl = await readAclForCopy(connectionId, parent);
    if (acl === null) toasts.show(t('node.acl.parentMasked'), 'info');
    else entries.value = acl;
  } catch (thrown) {
    toasts.showError(t('node.acl.failedTitle'), thrown);
  }
}

const templates = computed<MenuItem[]>(() => {
  const fixed = (Object.keys(ACL_TEMPLATES) as AclTemplate[]).map((name) => ({
    id: name,
    label: t(`node.acl.template.${name}`),
    run: () => void (entries.value = ACL_TEMPLATES[name]),
  }));
  const parent = path === undefined ? null : getParentPath(path);
  if (parent === null) return fixed;
  return [{ id: 'parent', label: t('node.acl.template.parent'), run: () => void copyAclOf(parent) }, ...fixed];
});
</script>

<template>
  <div class="hstack wrap">
    <Button :icon="Plus" @click="add(NEW_ACL_ENTRY)">{{ t('node.acl.add') }}</Button>
    <Button :icon="UserPlus" @click="addingUser = true">{{ t('node.acl.addDigest') }}</Button>
    <DropdownMenu :items="templates"
      ><Button :icon="ChevronDown">{{ t('node.acl.templates') }}</Button></DropdownMenu
    >
    <DigestIdDialog v-if="addingUser" @add="add" @close="addingUser = false" />
  </div>
</template>
