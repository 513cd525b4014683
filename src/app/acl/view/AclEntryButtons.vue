<script setup lang="ts">
/** The buttons below an ACL table that add an entry or fill the table from a template. */
import { ChevronDown, Plus, UserPlus } from '@lucide/vue';
import { computed, ref, nextTick, useTemplateRef } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { readAclForCopy } from './stores/acl.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import type { MenuItem } from '../../shared/view/components/base/menu-item.ts';
import { ACL_TEMPLATES, NEW_ACL_ENTRY, type AclTemplate } from './acl-templates.ts';
import DigestUserFields from './DigestUserFields.vue';

const { connectionId, path = undefined } = defineProps<{
  connectionId: string;
  /** The znode being edited, if there is only one. Its parent's ACL is offered as a template. */
  path?: string | undefined;
  /** Whether the entries are permissions to add or remove, rather than a whole ACL. */
  isIncremental?: boolean;
}>();
const entries = defineModel<readonly Acl[]>({ required: true });
const { t } = useText();
const toasts = useToastsStore();
const addingUser = ref<boolean>(false);

function add(entry: Acl): void {
  entries.value = [...entries.value, entry];
}

const userButton = useTemplateRef<{ $el: HTMLElement }>('userButton');

function closeUserFields(): void {
  addingUser.value = false;
  void nextTick(() => userButton.value?.$el.focus());
}

function addUser(entry: Acl, replacesAll: boolean): void {
  entries.value = replacesAll ? [entry] : [...entries.value, entry];
  closeUserFields();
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
  <DigestUserFields v-if="addingUser" :can-restrict="!isIncremental" @add="addUser" @close="closeUserFields" />
  <div v-else class="hstack wrap">
    <Button :icon="Plus" @click="add(NEW_ACL_ENTRY)">{{ t('node.acl.add') }}</Button>
    <Button ref="userButton" :icon="UserPlus" @click="addingUser = true">{{ t('node.acl.addDigest') }}</Button>
    <DropdownMenu :items="templates"
      ><Button :icon="ChevronDown">{{ t('node.acl.templates') }}</Button></DropdownMenu
    >
  </div>
</template>
