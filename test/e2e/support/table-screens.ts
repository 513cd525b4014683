/** The steps that open each view, and each dialog that has a table, in a `TableWindow`. */

import { BACKUP_SCREENS } from '../../sheet/backup-screens.ts';
import { LOG_SCREENS } from '../../sheet/log-screens.ts';
import * as step from '../../sheet/steps.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { englishMessages as text } from '../../support/messages.ts';
import { writeCapture } from '../../support/traffic/capture-writer.ts';
import { frame, reply, stat, TestConnection } from '../../support/traffic/test-connection.ts';
import { COMPARED_PATH, SETTINGS_PATH, type Screen, type TableStep } from './table-window.ts';
import {
  createAndOpenConnection,
  getPathField,
  getZnodeDetailPane,
  pasteIntoEditor,
  selectDropdownOption,
  waitForEditorText,
} from './workbench.ts';

const { runCommand, waitForVisibleText, openNode, clickButton, clickRole } = step;

const waitForRow: step.Step = ({ page }) => page.locator('[data-row]:visible').first().waitFor();
const openNodeTab = (path: string, name: string): step.Step[] => [
  openNode(path),
  ({ page }) => getZnodeDetailPane(page, path).getByRole('tab', { name }).click(),
];
/** The other group of a split may show another znode, with the same controls. */
const clickInNode =
  (path: string, role: 'button' | 'checkbox', name: string): step.Step =>
  ({ page }) =>
    getZnodeDetailPane(page, path).getByRole(role, { name, exact: true }).click();
const openProduct = (name: string): step.Step[] => [
  runCommand(text.lenses.view.products.show),
  ({ page }) => page.getByRole('table').getByRole('button', { name }).first().click(),
  ({ page }) => page.locator('.product-table').first().waitFor(),
];

const withDetails = (...steps: TableStep[]): Screen => ({ steps: [...steps, waitForRow], hasDetails: true });
const showTable =
  (id: string): TableStep =>
  ({ page }) =>
    page.locator(`[data-table="${id}"]:visible`).first().scrollIntoViewIfNeeded();
const inDialog = (...steps: TableStep[]): Screen => ({
  steps,
  after: [step.pressKey('Escape'), ({ page }) => page.getByRole('dialog').waitFor({ state: 'detached' })],
});
const openFirstRow: TableStep = ({ page }) => page.locator('[data-row]:visible').first().press('Enter');
/** When a split shows two connections, the name of a znode's pane ends with that of its connection. */
const openNodeOfOtherConnection =
  (path: string): TableStep =>
  async ({ page }) => {
    await getPathField(page).fill(path);
    await page.keyboard.press('Enter');
    await page.getByRole('region', { name: `Znode ${path}` }).waitFor();
  };
const inPanel = (show: string): Screen => ({
  steps: [openNode('/readme'), runCommand(show)],
  after: [runCommand(text.command.togglePanel)],
});

/** These screens can be opened in any order, and repeatedly. */
export const TABLE_SCREENS = {
  overview: { steps: [runCommand(text.view.overview.show), waitForVisibleText('held by')] },
  cluster: { steps: [runCommand(text.view.cluster.show), waitForVisibleText('3 of 3 servers online')] },
  serverDetails: {
    steps: [runCommand(text.view.cluster.show), clickButton(/^Server \d \(127/), waitForVisibleText('zk_server_state')],
    after: [({ page }) => page.locator('aside.inspector').press('Escape')],
  },
  watches: { steps: [runCommand(text.view.watches.show), waitForVisibleText(/^\/queue\/job-/)] },
  search: {
    steps: [
      runCommand(text.search.view.search.show),
      step.fill(text.search.field, 'value ledger'),
      step.pressKey('Enter'),
      waitForVisibleText('3 found'),
    ],
  },
  noMatches: {
    steps: [
      runCommand(text.search.view.search.show),
      step.fill(text.search.field, 'name nowhere'),
      step.pressKey('Enter'),
      waitForVisibleText(/^Scanned \d/),
    ],
  },
  traffic: { steps: [runCommand(text.traffic.command.openTraffic), waitForRow] },
  sessions: { ...withDetails(runCommand(text.sessions.view.sessions.show)), narrowSizes: [[800, 600]] },
  sessionWatches: {
    steps: [
      runCommand(text.sessions.view.sessions.show),
      ({ page }) => page.locator('[data-row]:visible', { hasText: 'Kafka broker' }).first().press('Enter'),
      ({ page }) => page.locator('.inspector').getByRole('tab', { name: 'Watches' }).click(),
      showTable('sessionWatches'),
    ],
    after: [({ page }) => page.locator('.inspector').getByRole('button', { name: 'Close' }).click()],
  },
  locks: withDetails(runCommand(text.coordination.view.locks.show)),
  services: withDetails(runCommand(text.coordination.view.services.show)),
  backups: {
    steps: [({ page }) => page.getByRole('navigation').getByRole('button', { name: 'Backups' }).click(), waitForRow],
  },
  activity: withDetails(runCommand(text.view.activity.show)),
  space: { steps: [step.openView('space'), showTable('largestSubtrees'), showTable('quotas')] },
  applications: { steps: [runCommand(text.lenses.view.products.show), waitForRow] },
  dubbo: withDetails(...openProduct('Dubbo')),
  kafka: withDetails(...openProduct('Kafka')),
  children: { steps: [...openNodeTab(SETTINGS_PATH, 'Children'), waitForVisibleText('https://ledger')] },
  keyValues: {
    ...withDetails(openNode(SETTINGS_PATH), runCommand(text.configuration.command.asConfiguration)),
    after: [step.selectRadio(text.node.children.list)],
  },
  znodeWatchers: { steps: [...openNodeTab(`${SETTINGS_PATH}/upstream-url`, 'Watchers'), showTable('znodeWatchers')] },
  history: {
    steps: [...openNodeTab('/config/app/rate-limit', 'History'), waitForVisibleText(text.timeline.current)],
  },
  jsonTable: { steps: [...openNodeTab('/platform/routes.json', 'Data'), step.selectRadio('Table'), waitForRow] },
  aclPreview: {
    steps: [
      ...openNodeTab(SETTINGS_PATH, 'ACL'),
      clickRole('checkbox', 'Apply to descendants'),
      clickRole('checkbox', 'Delete permission for entry 1'),
      clickButton('Show paths'),
      ({ page }) => page.getByRole('list', { name: 'Paths' }).scrollIntoViewIfNeeded(),
    ],
    after: [clickButton('Cancel')],
  },
  aclReview: {
    steps: [
      ...openNodeTab('/platform', 'ACL'),
      clickInNode('/platform', 'checkbox', 'Admin permission for entry 1'),
      clickInNode('/platform', 'button', 'Save'),
      showTable('aclChange'),
    ],
    after: [clickButton('Keep editing'), clickInNode('/platform', 'button', 'Revert')],
  },
  accessReport: inDialog(openNode('/'), ...step.openDialog(text.command.reportAccess), showTable('accessGroups')),
  shortcuts: inDialog(...step.openDialog('Keyboard shortcuts')),
  memberChange: inDialog(
    runCommand(text.view.cluster.show),
    clickButton(text.maintenanceMembers.open),
    step.selectRadio('Remove'),
    clickRole('combobox', 'Server to remove'),
    clickRole('option', 'Server 1'),
    clickButton('Preview'),
    waitForVisibleText('New configuration'),
  ),
  playground: inPanel(text.playground.view.playground.show),
  requests: inPanel(text.view.requests.show),
  feed: inPanel(text.view.feed.show),
  console: inPanel(text.console.view.console.show),
  compare: {
    steps: [
      openNode(SETTINGS_PATH),
      ...step.openDialog(text.transfer.command.compareNode),
      step.fill('Path', COMPARED_PATH),
      clickButton('Compare'),
      waitForVisibleText(/^\d+ differences$/),
      ({ page }) => page.locator('.compare-view .monaco-diff-editor').waitFor({ state: 'attached' }),
    ],
    narrowSizes: [[720, 600]],
  },
  liveChanges: {
    steps: [
      openNode(SETTINGS_PATH),
      runCommand(text.command.nodeHistory),
      // The ensemble did not exist a week ago, so its logs are no evidence.
      ({ page }) => page.getByLabel('Other time').fill('7d'),
      ({ page }) => page.keyboard.press('Enter'),
      showTable('liveChanges'),
    ],
  },
  restart: {
    steps: [
      runCommand(text.view.cluster.show),
      clickButton(text.maintenance.restart.open),
      waitForVisibleText(text.maintenance.plan.order),
    ],
  },
  checks: {
    steps: [
      runCommand(text.health.view.health.show),
      clickRole('tab', text.health.checkup.title),
      ({ page }) => page.getByRole('button', { name: /^Run/ }).first().click(),
      waitForVisibleText(/^\d+ checks/),
    ],
  },
} satisfies Record<string, Screen>;

const EDITED_PATH = `${SETTINGS_PATH}/upstream-url`;
/** The last step of `week` clicks at a position that only a wide timeline has. */
const showSampleArchive: TableStep = async ({ page, window }) => {
  const steps = ['none', 'empty', 'week'].flatMap((name) => BACKUP_SCREENS[name]!).slice(0, -1);
  for (const each of steps) await each({ page, dataDir: window.findDataDir() });
};
const uploadCapture: TableStep = async (context) => {
  const GET_DATA = 4;
  const client = new TestConnection().exchange(frame(1, GET_DATA, EDITED_PATH, false), reply(1, 0, 'value', stat(0)));
  const probe = new TestConnection(1, [[10, 120, 0, 114], 41_234])
    .open()
    .exchange(Buffer.from('ruok'), Buffer.from('imok'));
  const buffer = writeCapture([...probe.segments, ...client.segments]);

  await selectDropdownOption(context.page, text.traffic.source, text.traffic.file.name);
  const [chooser] = await Promise.all([context.page.waitForEvent('filechooser'), clickButton('Upload…')(context)]);
  await chooser.setFiles({ name: 'payments.pcap', mimeType: 'application/octet-stream', buffer });
};
const stopLeader: TableStep = async ({ window: { api } }) => {
  const { ensembleId, servers } = (await api.call('localEnsemble.list', {}))[0]!;
  const { id: serverId } = servers.find(({ role }) => role === 'leader')!;
  await api.call('localEnsemble.stopServer', { ensembleId, serverId });
};

/** Each of these screens starts from the one before it, and can be opened only once in a window. */
export const SEQUENTIAL_SCREENS: Record<string, Screen> = {
  operation: {
    steps: [
      ...openNodeTab(EDITED_PATH, 'Data'),
      ({ page }) => waitForEditorText(page, EDITED_PATH, 'ledger'),
      ({ page }) => pasteIntoEditor(page, EDITED_PATH, 'https://ledger.eu-west-2.internal.example.com/api/v3'),
      step.pressKey('ControlOrMeta+s'),
      waitForVisibleText(/^Saved .*upstream-url/),
      runCommand(text.view.activity.show),
      openFirstRow,
      clickButton(text.activity.showChanges),
      waitForVisibleText('eu-west-2'),
    ],
  },
  undo: inDialog(clickButton('Undo…'), showTable('preview')),
  review: {
    steps: [
      openNode('/platform'),
      ...step.openDialog(text.transfer.command.copyNode),
      step.fill('Path', '/platform-disaster-recovery'),
      clickButton('Preview'),
      waitForVisibleText(text.jobReview.undoable),
    ],
    after: [clickButton('Cancel')],
  },
  deletionPreview: {
    steps: [
      ...TABLE_SCREENS.search.steps,
      clickButton(text.search.matchActions),
      clickRole('menuitem', text.search.deleteMatches),
      clickButton('Preview'),
      showTable('jobItems'),
    ],
    after: [clickButton('Cancel')],
  },
  endedSessions: {
    steps: [
      async ({ window }) => {
        const { connectString } = (await window.api.call('profiles.list', {}))[0]!;
        await using client = await startKazoo(connectString);
        await client.create('/platform/settlement-worker-eu-central-1a', '', { ephemeral: true });
      },
      runCommand(text.sessions.view.sessions.show),
      clickRole('radio', /^Ended/),
      showTable('endedSessions'),
    ],
  },
  capture: { steps: [runCommand(text.traffic.command.openTraffic), uploadCapture, showTable('trafficAttempts')] },
  archive: { steps: [showSampleArchive, showTable('archiveSnapshots')], narrowSizes: [[1000, 700]] },
  restartLog: {
    steps: [
      ...TABLE_SCREENS.restart.steps,
      step.selectRadio('Manual'),
      clickButton('Start rolling restart'),
      waitForVisibleText(/^Restart .* now\.$/),
      showTable('restartLog'),
    ],
    after: [
      clickButton('Abort…'),
      ({ page }) => page.getByRole('alertdialog').getByRole('button', { name: 'Abort' }).click(),
      ({ page }) => page.getByRole('alertdialog').waitFor({ state: 'detached' }),
    ],
  },
  elections: {
    steps: [
      runCommand(text.view.cluster.show),
      stopLeader,
      waitForVisibleText('2 of 3 servers online'),
      showTable('elections'),
    ],
  },
  failoverClients: {
    steps: [
      runCommand(text.view.cluster.show),
      clickRole('button', /^Server \d stopped/),
      showTable('failoverClients'),
    ],
  },
  healthEvents: {
    steps: [
      runCommand(text.health.view.health.show),
      clickRole('tab', text.health.metricsTitle),
      showTable('healthEvents'),
    ],
  },
  logs: {
    steps: [...LOG_SCREENS['empty']!, ...LOG_SCREENS['incident']!, showTable('logLines')],
  },
  supportBundle: inDialog(...LOG_SCREENS['bundle']!, showTable('bundleFiles')),
  lab: {
    steps: [runCommand(text.lab.view.lab.show), clickButton(text.lab.open), waitForVisibleText(/\d of 3 online/)],
  },
  dataDirectory: withDetails(
    ...step.openDialog(text.command.openFile),
    (context) => step.fill(text.jobs.form.file, context.window.findDataDir())(context),
    clickButton('Open'),
    waitForVisibleText(text.dataDir.health.starts),
    runCommand(text.view.overview.show),
    clickButton(text.dataDir.showFiles),
    showTable('deletions'),
  ),
  transactions: withDetails(runCommand(text.dataDir.view.changes.show)),
  nodeHistory: {
    steps: [
      openNodeOfOtherConnection('/config/app/rate-limit'),
      clickRole('tab', text.dataDir.nodeHistory.tab),
      showTable('nodeHistory'),
    ],
  },
  remoteSessions: withDetails(
    runCommand(text.command.startPage),
    async ({ page, window }) =>
      createAndOpenConnection(page, { name: 'payments-eu-central-1', connectString: await window.startRemoteServer() }),
    runCommand(text.sessions.view.sessions.show),
  ),
  settingWatchers: {
    steps: [
      openNodeOfOtherConnection(SETTINGS_PATH),
      runCommand(text.configuration.command.asConfiguration),
      openFirstRow,
      clickButton(text.configuration.detail.ask),
      showTable('entryWatchers'),
    ],
  },
  startPage: { steps: [runCommand(text.command.startPage), showTable('connections')] },
};
