<script setup lang="ts">
/** Lets the user select the ACL of a new znode, and shows the ACLs that the znode and its missing parents will get. */
import { computed } from 'vue';
import { equalAcls, formatAcl, type Acl } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import Select from '../../shared/view/components/base/Select.vue';
import AclEntryButtons from './AclEntryButtons.vue';
import AclLoginQuestions from './AclLoginQuestions.vue';
import AclTable from './AclTable.vue';
import type { NewNodeAclForm } from './use-new-node-acl.ts';

const props = defineProps<{ form: NewNodeAclForm }>();
// It is safe to destructure this prop. A dialog never replaces its form, and the form's fields are refs, so they stay
// reactive.
const { connectionId, plan, failure, choices, choice, ownAcl, chosenAcl, identities, preview } = props.form;
const { choose, edit, refresh } = props.form;
const { t, count } = useText();

const options = computed(() =>
  choices.value.map((value) => ({ value, label: t(`node.create.acls.${value}`), disabled: value === 'none' })),
);
const path = computed(() => plan.value?.ancestor ?? '');
const hint = computed(() => {
  if (preview.value.acl === null || (choice.value !== 'inherit' && choice.value !== 'previous')) return undefined;
  return t(`node.create.aclSource.${choice.value}`, { path: path.value });
});
const problem = computed(() => {
  const kind = preview.value.problem;
  return kind === null ? undefined : t(`node.create.aclNotes.${kind}`, { path: path.value });
});
const rows = computed(() => {
  const { acl, parents } = preview.value;
  const own = acl === null || choice.value === 'own' ? [] : [{ label: t('node.create.aclOf.node'), acl }];
  const [first] = parents;
  if (first !== undefined && parents.every((parent) => equalAcls(parent.acl, first.acl))) {
    return [...own, { label: count('node.create.aclOf.parents', parents.length), acl: first.acl }];
  }
  return [...own, ...parents.map((parent) => ({ label: formatZnodePath(parent.path), acl: parent.acl }))];
});
const formatEntries = (acl: readonly Acl[]): string[] => acl.map((entry) => escapeForDisplay(formatAcl(entry)));
</script>

<template>
  <div class="stack">
    <Select
      :model-value="choice"
      :label="t('node.create.acl')"
      :options="options"
      :hint="choice === 'previous' ? hint : undefined"
      :problem="problem"
      @update:model-value="choose"
    />
    <template v-if="choice === 'own'">
      <AclTable
        :model-value="ownAcl"
        :label="t('node.create.acl')"
        :identities="identities"
        @update:model-value="edit"
      />
      <AclEntryButtons :model-value="ownAcl" :connection-id="connectionId" @update:model-value="edit" />
    </template>
    <AclLoginQuestions :model-value="chosenAcl" :session="plan?.identities ?? null" @update:model-value="edit" />
    <dl v-if="rows.length > 0" class="rows" :title="hint">
      <template v-for="row in rows" :key="row.label">
        <dt class="muted break-anywhere">{{ row.label }}</dt>
        <dd class="mono selectable break-anywhere">
          <div v-for="(entry, index) in formatEntries(row.acl)" :key="index">{{ entry }}</div>
        </dd>
      </template>
    </dl>
    <ErrorNote v-if="failure" :failure="failure" :title="t('node.create.planFailed')">
      <Button size="small" @click="refresh">{{ t('common.retry') }}</Button>
    </ErrorNote>
  </div>
</template>

<style scoped>
.rows {
  display: grid;
  grid-template-columns: fit-content(40%) minmax(0, 1fr);
  align-items: baseline;
  gap: var(--s-1) var(--s-3);
  font-size: var(--text-sm);
}
</style>
