<script setup lang="ts">
/** Creates the missing parent of a job's target, so that the user does not have to leave the review. */
import { computed } from 'vue';
import { getParentPath } from '#core/model/znode-path.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getWriteUnlock, toWriteLabel } from '#app/connections/view/stores/connections.ts';
import { useZnodeOperationsStore } from '#app/jobs/view/stores/node-jobs.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';

const { connectionId, path } = defineProps<{
  connectionId: string;
  /** The path of the job's target. */
  path: string;
}>();
const emit = defineEmits<{ created: [] }>();
const { t } = useText();
const operations = useZnodeOperationsStore();
const toasts = useToastsStore();
const { busy, failure, attempt } = useRequest();
const parent = computed(() => getParentPath(path) ?? '/');

async function create(): Promise<void> {
  await attempt(async () => {
    await getWriteUnlock(connectionId)?.run();
    const created = await operations.create({
      connectionId,
      path: parent.value,
      kind: 'persistent',
      data: new Uint8Array(0),
      acl: null,
      ttlMs: null,
      parents: true,
    });
    toasts.show(t('node.create.created', { path: created.path }), 'success', undefined, connectionId);
    emit('created');
  });
}
</script>

<template>
  <div class="hstack gap-3">
    <Button :title="getWriteUnlock(connectionId)?.note" :busy="busy" @click="create">{{
      toWriteLabel(connectionId, t('jobReview.createParent'))
    }}</Button>
    <p class="text-note break-anywhere">{{ t('jobReview.createParentHint', { path: parent }) }}</p>
  </div>
  <ErrorNote v-if="failure" :failure="failure" />
</template>
