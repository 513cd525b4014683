<script setup lang="ts">
/** Lists the saved connections by group. */
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ProfileRow from './ProfileRow.vue';
import type { ProfileGroup } from '#app/connections/view/start/profile-groups.ts';

defineProps<{ groups: readonly ProfileGroup[]; openIds: ReadonlySet<string>; busyId: string | null }>();
const emit = defineEmits<{
  open: [profile: ConnectionProfile];
  edit: [profile: ConnectionProfile];
  duplicate: [profile: ConnectionProfile];
  remove: [profile: ConnectionProfile];
  copy: [profile: ConnectionProfile];
}>();
const { t } = useText();
</script>

<template>
  <table class="profiles">
    <colgroup>
      <col class="c-name" />
      <col />
      <col class="c-environment" />
      <col class="c-when" />
      <col class="c-more" />
    </colgroup>
    <thead class="sr-only">
      <tr>
        <th scope="col">{{ t('start.columns.name') }}</th>
        <th scope="col">{{ t('start.columns.servers') }}</th>
        <th scope="col">{{ t('start.columns.environment') }}</th>
        <th scope="col">{{ t('start.columns.lastOpened') }}</th>
        <th scope="col">{{ t('common.more') }}</th>
      </tr>
    </thead>
    <tbody v-for="group in groups" :key="group.key">
      <tr>
        <th class="group" colspan="5" scope="rowgroup">{{ group.title }}</th>
      </tr>
      <ProfileRow
        v-for="profile in group.profiles"
        :key="profile.id"
        :profile="profile"
        :group="group.key === 'recent' ? profile.group : null"
        :is-open="openIds.has(profile.id)"
        :busy="busyId === profile.id"
        @open="emit('open', profile)"
        @edit="emit('edit', profile)"
        @duplicate="emit('duplicate', profile)"
        @remove="emit('remove', profile)"
        @copy="emit('copy', profile)"
      />
    </tbody>
  </table>
</template>

<style scoped>
.profiles {
  width: 100%;
  table-layout: fixed;
}

.c-name {
  width: 34%;
}

.c-environment {
  width: 128px;
}

.c-when {
  width: 116px;
}

.c-more {
  width: 32px;
}

.group {
  padding: var(--s-4) var(--s-2) var(--s-1) 12px;
  border-bottom: 1px solid var(--line);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

tbody:first-of-type .group {
  padding-top: var(--s-1);
}
</style>
