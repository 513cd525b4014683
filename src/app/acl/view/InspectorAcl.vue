<script setup lang="ts">
/** The ACL section of the inspector: the entries stored on the server, and what they allow this session to do. */
import { computed } from 'vue';
import { formatPerms, PERMISSIONS } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAclStore } from './stores/acl.ts';
import type { NodeEditorState } from '../../znodes/view/stores/node.ts';
import { formatAclIdentity } from './acl-text.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';

const { doc, access } = defineProps<{ doc: NodeEditorState; access: ZnodeEditRestrictions }>();
const emit = defineEmits<{ edit: [] }>();
const { t } = useText();
const acls = useAclStore();

const state = computed(() => acls.doc(doc.connectionId, doc.path));
const stored = computed(() => state.value?.theirs ?? state.value?.base ?? null);
const permissions = computed(() => {
  const rights = stored.value?.rights;
  if (rights === undefined || PERMISSIONS.some(([name]) => rights[name] === null)) return t('node.acl.unknown');
  return PERMISSIONS.map(([name]) => (rights[name] ? name.charAt(0) : '')).join('') || t('node.acl.none');
});
</script>

<template>
  <section>
    <header>
      <h3>{{ t('node.tabs.acl') }}</h3>
      <button type="button" class="link" @click="emit('edit')">
        {{ t(access.canEdit ? 'node.inspector.editAcl' : 'node.inspector.showAcl') }}
      </button>
    </header>
    <template v-if="stored">
      <dl class="mono selectable">
        <div v-for="(entry, at) in stored.acl" :key="at">
          <dt>{{ formatAclIdentity(entry.id, stored.acl) }}</dt>
          <dd>{{ formatPerms(entry.perms) }}</dd>
        </div>
      </dl>
      <dl v-if="access.capabilities.write" class="session">
        <div>
          <dt>{{ t('node.acl.rights') }}</dt>
          <dd class="mono">{{ permissions }}</dd>
        </div>
        <div>
          <dt>{{ t('node.acl.identities') }}</dt>
          <dd v-if="stored.identities" class="mono selectable">
            <div v-for="identity in new Set(stored.identities)" :key="identity">{{ escapeForDisplay(identity) }}</div>
          </dd>
          <dd v-else :title="t('node.acl.identitiesUnknown')">{{ t('node.acl.unknown') }}</dd>
        </div>
      </dl>
      <p v-if="state?.failure">{{ t('node.inspector.aclStale') }}</p>
    </template>
    <p v-else-if="state?.failure">
      {{ t(state.failure.code === 'NoAuth' ? 'node.inspector.aclDenied' : 'node.inspector.aclFailed') }}
    </p>
    <p v-else class="loading">{{ t('common.loading') }}</p>
  </section>
</template>

<style scoped>
dl > div {
  display: flex;
  justify-content: space-between;
  gap: var(--s-3);
  line-height: var(--row);
}

dt,
p {
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.loading {
  line-height: var(--row);
}

dd {
  flex: none;
  line-height: var(--row);
  text-align: end;
}

.session {
  margin-top: var(--s-1);
  padding-top: var(--s-1);
  border-top: 1px solid var(--line);
}

.session dt {
  flex: none;
}

.session dd {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}

@container znode (width < 720px) {
  .session {
    display: none;
  }
}
</style>
