<script setup lang="ts">
/** The editable table of a znode's ACL, with the options that apply it to the znode's descendants. */
import { computed } from 'vue';
import { ACL_CHANGE_MODES, type AclChangeMode } from '#core/model/acl-change.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { Acl } from '#core/model/acl.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import SegmentedSwitch from '../../shared/view/components/base/SegmentedSwitch.vue';
import AclEntryButtons from './AclEntryButtons.vue';
import AclLoginQuestions from './AclLoginQuestions.vue';
import AclTable from './AclTable.vue';
import { isIncrementalAclMode } from './stores/acl.ts';

defineProps<{
  connectionId: string;
  path: string;
  identities: readonly string[] | null;
  session: SessionIdentities | null;
  /** Whether the entries are about to be saved. */
  isEdited: boolean;
  readOnly: boolean;
  /** Whether the source is a live ensemble. The ACLs in a file cannot be changed. */
  live: boolean;
}>();
const entries = defineModel<readonly Acl[]>({ required: true });
const subtreeMode = defineModel<AclChangeMode | null>('subtreeMode', { required: true });
const { t } = useText();

const modes = computed(() => ACL_CHANGE_MODES.map((value) => ({ value, label: t(`aclEditor.modes.${value}`) })));
</script>

<template>
  <div class="acl-form">
    <div class="table">
      <AclTable
        v-model="entries"
        :label="t('node.acl.label', { path })"
        :read-only="readOnly"
        :identities="identities"
        :is-incremental="isIncrementalAclMode(subtreeMode)"
      />
    </div>
    <div v-if="live" class="options">
      <AclEntryButtons
        v-if="!readOnly"
        v-model="entries"
        :connection-id="connectionId"
        :path="path"
        :is-incremental="isIncrementalAclMode(subtreeMode)"
      />
      <Checkbox
        class="push-end"
        :title="t('node.acl.onlyThis')"
        :label="t('aclEditor.descendants')"
        :disabled="readOnly && subtreeMode === null"
        :model-value="subtreeMode !== null"
        @update:model-value="subtreeMode = $event ? 'replace' : null"
      />
      <div v-if="subtreeMode !== null" class="mode">
        <span aria-hidden="true">{{ t('aclEditor.mode') }}</span>
        <SegmentedSwitch
          :label="t('aclEditor.mode')"
          :options="modes"
          :model-value="subtreeMode"
          @update:model-value="subtreeMode = $event"
        />
      </div>
    </div>
    <p v-if="subtreeMode !== null" class="hint">{{ t(`aclEditor.modeHints.${subtreeMode}`) }}</p>
    <AclLoginQuestions
      v-if="isEdited && !readOnly"
      v-model="entries"
      :session="session"
      :is-incremental="isIncrementalAclMode(subtreeMode)"
    />
  </div>
</template>

<style scoped>
.acl-form {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-2);
}

.table {
  position: relative;
  overflow-x: auto;
}

.options,
.mode {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-2) var(--s-4);
}

.mode {
  gap: var(--s-2);
}

.mode > span,
.hint {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.hint {
  text-align: end;
}
</style>
