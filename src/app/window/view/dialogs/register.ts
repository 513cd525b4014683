/** Registers the shell's dialogs. Those that people type into at once are not loaded lazily. */

import { defineAsyncComponent } from 'vue';
import ConfirmTransferDialog from '#app/explorer/view/dialogs/ConfirmTransferDialog.vue';
import CreateNodeDialog from '#app/explorer/view/dialogs/CreateNodeDialog.vue';
import RenameNodeDialog from '#app/explorer/view/dialogs/RenameNodeDialog.vue';
import { dialogTitleSlot, registerDialog } from '#app/shared/view/stores/dialogs.ts';
import MaskQuestionDialog from '#app/values/view/MaskQuestionDialog.vue';
import FavouriteLabelDialog from '#app/workbench/view/FavouriteLabelDialog.vue';
import CloseTabDialog from './CloseTabDialog.vue';
import ConnectionDialog from './ConnectionDialog.vue';
import DialogConnectionBadge from './DialogConnectionBadge.vue';
import OpenFileDialog from './OpenFileDialog.vue';

const AboutDialog = defineAsyncComponent(() => import('#app/help/view/AboutDialog.vue'));
const AccessReportDialog = defineAsyncComponent(() => import('#app/acl/view/report/AccessReportDialog.vue'));
const DeleteNodeDialog = defineAsyncComponent(() => import('#app/explorer/view/dialogs/DeleteNodeDialog.vue'));
const EndSessionDialog = defineAsyncComponent(() => import('./EndSessionDialog.vue'));
const ManualDialog = defineAsyncComponent(() => import('#app/help/view/ManualDialog.vue'));
const CustomFormatsDialog = defineAsyncComponent(() => import('#app/explorer/view/dialogs/CustomFormatsDialog.vue'));
const FormatDifferenceDialog = defineAsyncComponent(() => import('#app/znodes/view/FormatDifferenceDialog.vue'));
const RemoveConnectionDialog = defineAsyncComponent(() => import('./RemoveConnectionDialog.vue'));
const SaveAllDialog = defineAsyncComponent(() => import('#app/explorer/view/dialogs/SaveAllDialog.vue'));
const SettingsDialog = defineAsyncComponent(() => import('./SettingsDialog.vue'));
const ShortcutsDialog = defineAsyncComponent(() => import('#app/help/view/ShortcutsDialog.vue'));
const UndoDialog = defineAsyncComponent(() => import('#app/activity/view/UndoDialog.vue'));

dialogTitleSlot.add(DialogConnectionBadge);

registerDialog('about', AboutDialog);
registerDialog('accessReport', AccessReportDialog);
registerDialog('closeTab', CloseTabDialog);
registerDialog('confirmTransfer', ConfirmTransferDialog);
registerDialog('connection', ConnectionDialog);
registerDialog('createNode', CreateNodeDialog);
registerDialog('customFormats', CustomFormatsDialog);
registerDialog('deleteNode', DeleteNodeDialog);
registerDialog('endSession', EndSessionDialog);
registerDialog('favouriteLabel', FavouriteLabelDialog);
registerDialog('formatDifference', FormatDifferenceDialog);
registerDialog('manual', ManualDialog);
registerDialog('maskQuestion', MaskQuestionDialog);
registerDialog('openFile', OpenFileDialog);
registerDialog('removeProfile', RemoveConnectionDialog);
registerDialog('renameNode', RenameNodeDialog);
registerDialog('saveAll', SaveAllDialog);
registerDialog('settings', SettingsDialog);
registerDialog('shortcuts', ShortcutsDialog);
registerDialog('undo', UndoDialog);
