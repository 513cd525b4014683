/**
 * Lists every screen of the UI, with the steps that navigate to it. The steps start on the page of an open connection
 * to a local ensemble that contains the sample tree.
 */

import type { Page } from 'playwright-core';
import { englishMessages } from '../support/messages.ts';
import {
  createAndOpenConnection,
  selectDropdownOption,
  pasteIntoEditor,
  getTreeRow,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';
import { BACKUP_SCREENS } from './backup-screens.ts';
import { LOG_SCREENS } from './log-screens.ts';
import {
  clickButton,
  clickFirstRow,
  clickRole,
  fill,
  openDialog,
  openNode,
  openTab,
  openView,
  pressKey,
  runCommand,
  selectRadio,
  waitForVisibleText,
} from './steps.ts';

export interface ScreenNavigationContext {
  readonly page: Page;
  /** The data directory of one of the ensemble's servers. */
  readonly dataDir: string;
  /**
   * An Apache server with default settings: it allows only the four-letter command `srvr`, and has no application
   * znodes.
   */
  readonly bare: ServerGroupHandle;
}

type Step = (context: ScreenNavigationContext) => Promise<unknown>;

const { command, view, traffic } = englishMessages;
const SAMPLE_NODE_PATH = '/config/app/features.json';

const selectTrafficSource =
  (name: string): Step =>
  ({ page }) =>
    selectDropdownOption(page, traffic.source, name);
const search = (filter: string): Step[] => [
  runCommand(englishMessages.search.view.search.show),
  fill(englishMessages.search.field, filter),
  pressKey('Enter'),
  waitForVisibleText(/^Scanned \d/),
];
const selectAll: Step = ({ page }) => page.getByRole('checkbox', { name: englishMessages.common.chooseAll }).check();

/**
 * The steps that navigate to each screen. The screens are organized in groups. Within a group, the steps for a screen
 * start from the previous screen, after any open dialog has been closed.
 */
export const SCREEN_NAVIGATION_STEPS: Readonly<Record<string, Readonly<Record<string, readonly Step[]>>>> = {
  views: {
    overview: [runCommand(view.overview.show), waitForVisibleText('held by')],
    noWatches: [
      clickButton('Hide this note'),
      runCommand(view.watches.show),
      waitForVisibleText(englishMessages.watches.none),
    ],
    addWatch: [clickButton(englishMessages.watches.add.open)],
    watches: [
      clickButton(englishMessages.watches.add.open),
      clickButton(englishMessages.watches.add.title),
      waitForVisibleText(/^\/queue\/job-/),
      waitForVisibleText('/config/app/rate-limit'),
    ],
    watchRemoved: [clickButton('Remove watch on /'), waitForVisibleText(englishMessages.watches.none)],
    cluster: [runCommand(view.cluster.show), clickButton(/^Server \d \(127/), waitForVisibleText('zk_server_state')],
    changeMembers: [
      clickButton(englishMessages.maintenanceMembers.open),
      fill(englishMessages.maintenanceMembers.fields.host, '127.0.0.1'),
      waitForVisibleText(englishMessages.maintenanceMembers.previewHint),
    ],
    rollingRestart: [
      clickButton(englishMessages.maintenance.restart.open),
      waitForVisibleText(englishMessages.maintenance.plan.order),
    ],
    health: [runCommand(englishMessages.health.view.health.show), ({ page }) => page.getByRole('slider').waitFor()],
    traffic: [runCommand(traffic.command.openTraffic), clickFirstRow],
    trafficLive: [selectTrafficSource(traffic.live.name), waitForVisibleText(traffic.live.noSsh)],
    trafficFile: [selectTrafficSource(traffic.file.name), waitForVisibleText(traffic.file.howTo)],
    trafficLogs: [
      selectTrafficSource(traffic.logs.name),
      (context) => fill(traffic.logs.path, context.dataDir)(context),
      clickButton(traffic.analyse),
      waitForVisibleText(traffic.paths.title),
    ],
    alerts: [({ page }) => page.getByRole('tab', { name: englishMessages.health.alerts.title }).click()],
    checks: [
      ({ page }) => page.getByRole('tab', { name: englishMessages.health.checkup.title }).click(),
      clickButton(englishMessages.health.checkup.run),
      waitForVisibleText(/^\d+ checks/),
    ],
    rules: [clickButton(englishMessages.health.rules.open), waitForVisibleText(englishMessages.health.rules.about)],
    timeline: [runCommand(englishMessages.sessions.view.sessions.show), clickRole('button', 'worker-1')],
    sessions: [clickRole('tab', 'Details')],
    locks: [runCommand(englishMessages.coordination.view.locks.show), clickFirstRow],
    services: [runCommand(englishMessages.coordination.view.services.show), clickFirstRow],
    register: [clickButton(englishMessages.coordination.services.register.open)],
    configuration: [openView('configuration'), clickFirstRow],
    space: [openView('space'), waitForVisibleText(englishMessages.search.space.tables.subtrees)],
    products: [runCommand(englishMessages.lenses.view.products.show), waitForVisibleText(englishMessages.lenses.own)],
    product: [
      ({ page }) => page.getByRole('table').getByRole('button', { name: 'Kafka' }).click(),
      waitForVisibleText(englishMessages.lenses.whatToDo),
    ],
  },
  search: {
    start: [
      runCommand(englishMessages.search.view.search.show),
      waitForVisibleText(englishMessages.search.examplesTitle),
    ],
    nothing: search('nowhere'),
    hits: [...search('value true'), selectAll],
    change: [clickButton(englishMessages.bulkEdit.changeValues), fill(englishMessages.bulkEdit.replace.value, 'false')],
    deleteMatches: [
      clickButton(englishMessages.search.matchActions),
      clickRole('menuitem', englishMessages.search.deleteMatches),
    ],
    deleteMatchesPreview: [
      clickButton(englishMessages.search.matchActions),
      clickRole('menuitem', englishMessages.search.deleteMatches),
      clickButton('Preview'),
      waitForVisibleText(englishMessages.transfer.preview.takesNow),
    ],
  },
  node: {
    children: [openNode('/samples'), openTab('Children'), waitForVisibleText('binary')],
    binary: [openNode('/samples/binary'), openTab('Data')],
    packed: [openNode('/samples/compressed.json.gz'), waitForVisibleText('decoded')],
    denied: [openNode('/samples/protected')],
    missing: [openNode('/nowhere')],
    data: [openNode(SAMPLE_NODE_PATH), ({ page }) => waitForEditorText(page, SAMPLE_NODE_PATH, '{')],
    noChildren: [openTab('Children')],
    acl: [openTab('ACL'), waitForVisibleText(englishMessages.node.acl.rights)],
    watch: [openTab('Watchers')],
    history: [
      openTab('Data'),
      ({ page }) => pasteIntoEditor(page, SAMPLE_NODE_PATH, '{"cart": true}'),
      pressKey('ControlOrMeta+s'),
      openTab('History'),
      waitForVisibleText(englishMessages.timeline.origins.write),
    ],
    actions: [clickButton(englishMessages.node.actions)],
    menu: [({ page }) => getTreeRow(page, SAMPLE_NODE_PATH).click({ button: 'right' })],
  },
  acl: {
    subtree: [openNode('/config'), runCommand(command.setAclBelow), waitForVisibleText(/znodes scanned/)],
    lockout: [
      ({ page }) => page.getByRole('checkbox', { name: 'Admin permission for entry 1' }).click(),
      waitForVisibleText(/^No client keeps ADMIN on/),
    ],
    cancelled: [clickButton(englishMessages.common.cancel)],
  },
  dialogs: {
    create: [openNode('/config/app'), ...openDialog(command.createChild)],
    delete: [...openDialog(command.deleteNode), waitForVisibleText(/^Deletes/)],
    access: openDialog(command.reportAccess),
    quota: openDialog(englishMessages.quotas.command.editQuota),
    export: openDialog(englishMessages.transfer.command.exportNode),
    import: openDialog(englishMessages.transfer.command.importNode),
    preview: [
      ...openDialog(englishMessages.transfer.command.copyNode),
      fill('Path', '/copied'),
      clickButton('Preview'),
      waitForVisibleText(englishMessages.jobReview.undoable),
    ],
    snapshots: [
      clickButton(englishMessages.common.cancel),
      runCommand(englishMessages.snapshots.command.snapshotNode),
      openTab('History'),
      clickRole('button', /^Snapshot \d/),
      waitForVisibleText(/^Compared with/),
    ],
    connection: openDialog(command.newConnection),
    sharing: openDialog(englishMessages.connectionFiles.command.importConnections),
    settings: openDialog(command.settings),
    palette: [pressKey('F1')],
    synonyms: [pressKey('F1'), ({ page }) => page.keyboard.insertText('restore')],
    path: [pressKey('ControlOrMeta+k')],
    split: [openNode(SAMPLE_NODE_PATH), openTab('Data'), runCommand(command.splitEditor)],
    joined: [runCommand(command.joinGroups)],
  },
  panels: {
    feed: [runCommand(view.feed.show)],
    requests: [runCommand(view.requests.show)],
    console: [
      runCommand(englishMessages.console.view.console.show),
      fill(englishMessages.console.input, 'ls /config/app'),
      pressKey('Enter'),
    ],
    practice: [
      runCommand(englishMessages.playground.view.playground.show),
      clickButton(englishMessages.playground.begin.lock),
    ],
    closed: [runCommand(command.togglePanel)],
  },
  pages: {
    exported: [
      openNode('/services'),
      ...openDialog(englishMessages.transfer.command.exportNode),
      clickButton('Export'),
      waitForVisibleText(/Exported .* Skipped/),
    ],
    compare: [
      openNode('/config/app'),
      ...openDialog(englishMessages.transfer.command.compareNode),
      fill('Path', '/services'),
      clickButton('Compare'),
      waitForVisibleText(/^\d+ differences$/),
      ({ page }) => page.getByRole('checkbox', { name: englishMessages.compare.selectAll }).click(),
    ],
    activity: [runCommand(view.activity.show), clickFirstRow],
    start: [runCommand(command.startPage)],
    ensemble: openDialog(englishMessages.localEnsemble.command.startLocalEnsemble),
  },
  backups: BACKUP_SCREENS,
  logs: LOG_SCREENS,
  files: {
    open: openDialog(command.openFile),
    overview: [
      ...openDialog(command.openFile),
      (context) => fill(englishMessages.jobs.form.file, context.dataDir)(context),
      clickButton('Open'),
      waitForVisibleText(englishMessages.dataDir.health.starts),
    ],
    changes: [runCommand(englishMessages.dataDir.view.changes.show), clickFirstRow],
    traffic: [runCommand(traffic.command.openTraffic), waitForVisibleText(traffic.paths.title)],
    life: [openNode(SAMPLE_NODE_PATH), openTab('Znode history')],
  },
  bare: {
    overview: [
      runCommand(command.startPage),
      ({ page, bare }) =>
        createAndOpenConnection(page, { name: 'orders', connectString: bare.connectString, environment: 'Production' }),
      waitForVisibleText(englishMessages.detected.none),
    ],
    cluster: [runCommand(view.cluster.show), waitForVisibleText(englishMessages.cluster.disabled.show)],
    activity: [runCommand(view.activity.show)],
    health: [runCommand(englishMessages.health.view.health.show)],
    traffic: [runCommand(traffic.command.openTraffic), waitForVisibleText(traffic.counters.otherSources)],
    sessions: [
      runCommand(englishMessages.sessions.view.sessions.show),
      waitForVisibleText(englishMessages.sessions.setting.title),
    ],
    locks: [
      runCommand(englishMessages.coordination.view.locks.show),
      waitForVisibleText(englishMessages.coordination.locks.title.none),
    ],
    services: [
      runCommand(englishMessages.coordination.view.services.show),
      waitForVisibleText(englishMessages.coordination.services.title.none),
    ],
    configuration: [openView('configuration')],
    space: [openView('space')],
    lost: [
      ({ bare }) => bare.servers[0]!.kill(),
      runCommand(view.overview.show),
      waitForVisibleText(englishMessages.status.verdict.singleDown),
    ],
    lostCluster: [runCommand(view.cluster.show)],
    lostTraffic: [runCommand(traffic.command.openTraffic), waitForVisibleText(traffic.counters.failed)],
    lostWatches: [runCommand(view.watches.show)],
    failing: [
      runCommand(englishMessages.lenses.view.products.show),
      ({ page }) => page.locator('[role=alert][data-code]').last().waitFor(),
    ],
  },
  lab: {
    protocols: [
      runCommand(englishMessages.lab.view.lab.show),
      clickButton(englishMessages.comparisons.name),
      waitForVisibleText(englishMessages.comparisons.names.paxos),
    ],
    locks: [selectRadio(englishMessages.comparisons.locks.name)],
    closed: [clickButton(englishMessages.lab.closeSaved)],
    open: [clickButton(englishMessages.lab.open), waitForVisibleText('3 of 3 online')],
  },
};
