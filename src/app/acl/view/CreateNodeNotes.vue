<script setup lang="ts">
/**
 * Shows the ACL warnings for a new znode, and the checkbox with which the user accepts them. These appear directly
 * above the dialog's buttons, so that they cannot scroll out of view.
 */
import { computed } from 'vue';
import { formatAcl } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import type { NewNodeAclForm } from './use-new-node-acl.ts';

const { form, duplicateBelow = null } = defineProps<{
  form: NewNodeAclForm;
  /** The parent path under which a retry could create a duplicate znode, or null if there is no such risk. */
  duplicateBelow?: string | null | undefined;
}>();
const { t } = useText();
// Destructuring the `form` prop does not break reactivity here. A dialog never replaces its form object, and the form's
// fields are refs.
const { accepted, plan, preview } = form;

const notes = computed(() => {
  const path = plan.value?.ancestor ?? '';
  const warnings = preview.value.warnings.map(({ kind, gained = [], users = [] }) => ({
    severity: kind === 'deletable' ? ('info' as const) : ('warning' as const),
    text: t(`node.create.aclNotes.${kind}`, {
      path,
      acl: escapeForDisplay(gained.map(formatAcl).join(', ')),
      users: escapeForDisplay(users.join(', ')),
    }),
  }));
  if (duplicateBelow === null) return warnings;
  return [...warnings, { severity: 'warning' as const, text: t('node.create.mayDuplicate', { path: duplicateBelow }) }];
});
</script>

<template>
  <div class="stack">
    <div v-if="notes.length > 0" class="warnings">
      <NoticeBar v-for="{ severity, text } in notes" :key="text" :severity="severity" :text="text" />
    </div>
    <Checkbox
      v-if="preview.needsConsent"
      v-model="accepted"
      :label="t('node.create.acceptParents')"
      :hint="t('node.create.acceptParentsHint', { path: plan?.ancestor ?? '' })"
    />
  </div>
</template>

<style scoped>
.warnings {
  overflow: hidden;
  border-radius: var(--radius-m);
}

.warnings > :last-child {
  border-bottom: 0;
}
</style>
