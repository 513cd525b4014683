<script setup lang="ts">
/** Shows who has access to a subtree of a connection or a file. It changes nothing, and each path leads to its ACL. */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore, type EarlierAccessReport } from '#app/shared/view/stores/dialogs.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import type { AccessReport } from '../../contract/access-report.ts';
import { countFindings, filterReportByUser, listReportUsers, usesNoAcls } from '../../core/access-rights.ts';
import { useAclStore } from '../stores/acl.ts';
import { useAccessReport } from '../stores/access-report.ts';
import { useReportOriginStore } from '../stores/report-origin.ts';
import AccessFindings from './AccessFindings.vue';
import AccessGroupTable from './AccessGroupTable.vue';
import { formatReportAsCsv, formatReportAsJson } from './report-files.ts';
import './messages.ts';

/** No user has this name, because each has a scheme. */
const ALL_USERS = 'all';

const {
  connectionId,
  path,
  earlier = undefined,
} = defineProps<{ connectionId: string; path: string; earlier?: EarlierAccessReport }>();
const { t, count } = useText();
const dialogs = useDialogsStore();
const workbench = useWorkbenchStore();
const acls = useAclStore();
const origins = useReportOriginStore();
const { report, failure, busy, scanned, scan } = useAccessReport(connectionId, path);
const user = ref<string>(earlier?.user ?? ALL_USERS);

const userOptions = computed(() => [
  { value: ALL_USERS, label: t('accessReport.allUsers') },
  ...(report.value ? listReportUsers(report.value) : []).map((value) => ({ value, label: escapeForDisplay(value) })),
]);
const shown = computed(() =>
  report.value === null || user.value === ALL_USERS ? report.value : filterReportByUser(report.value, user.value),
);
/** The list of findings already names the unreadable znodes. */
const otherGaps = computed(() => report.value?.incomplete.filter(({ kind }) => kind !== 'denied') ?? []);

function save(name: string, format: (report: AccessReport) => string): void {
  if (shown.value !== null) saveLocalFileOrShowError(name, new TextEncoder().encode(format(shown.value)));
}

const listExportItems = () => [
  { id: 'csv', label: t('accessReport.asCsv'), run: () => save('access.csv', formatReportAsCsv) },
  { id: 'json', label: t('accessReport.asJson'), run: () => save('access.json', formatReportAsJson) },
];

function openAcl(target: string): void {
  const id = connectionId;
  if (report.value !== null)
    origins.remember({ connectionId, path: target, earlier: { report: report.value, user: user.value } });
  dialogs.close();
  workbench.openNode(id, target, true);
  acls.showTab(id, target);
}

function rescan(): void {
  user.value = ALL_USERS;
  void scan();
}

if (earlier === undefined) rescan();
else report.value = earlier.report;
</script>

<template>
  <Dialog
    :title="t('accessReport.title', { path })"
    :width="880"
    :note="report ? count('accessReport.scanned', report.scanned) : undefined"
    @close="dialogs.close()"
  >
    <LoadingIndicator v-if="busy" :text="count('aclEditor.scanning', scanned)" />
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('accessReport.failed', { path })" />
    <div v-else-if="report && shown" class="report">
      <NoticeBar v-if="report === earlier?.report" :text="t('accessReport.earlier')" />
      <IncompleteNote :reasons="otherGaps" />
      <p v-if="usesNoAcls(report)" class="break-anywhere">
        {{ count('accessReport.noAcls', report.scanned, { path }) }}
      </p>
      <template v-else>
        <p v-if="countFindings(report) === 0 && report.incomplete.length === 0" class="text-strong">
          {{ count('accessReport.noFindings', report.scanned) }}
        </p>
        <AccessFindings :report="report" @open="openAcl" />
        <template v-if="report.groups.length > 0">
          <Select v-model="user" class="user" :label="t('accessReport.user')" :options="userOptions" />
          <ViewSection
            :title="t('accessReport.groups')"
            :note="shown.user && t('accessReport.groupsNote')"
            :empty-text="shown.groups.length === 0 ? t('accessReport.noAccess', { user }) : undefined"
          >
            <AccessGroupTable :report="shown" @open="openAcl" />
          </ViewSection>
        </template>
      </template>
    </div>
    <template #footer>
      <DropdownMenu :items="listExportItems">
        <Button :disabled="report === null">{{ t('accessReport.export') }}</Button>
      </DropdownMenu>
      <Button :disabled="busy" @click="rescan">{{ t('aclEditor.rescan') }}</Button>
      <Button data-cancel @click="dialogs.close()">{{ t(busy ? 'common.cancel' : 'common.close') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.report {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-3);
}

.user {
  max-width: 320px;
}
</style>
