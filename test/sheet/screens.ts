/**
 * Lists every screen of the UI, with the steps that reach it from the workbench of a local ensemble that has the sample
 * tree.
 */

import type { Page } from 'playwright-core';
import { en } from '../support/messages.ts';
import {
  createAndOpenConnection,
  navigateToNode,
  selectNodeTab,
  pasteIntoEditor,
  getTreeRow,
  waitForEditorText,
} from '../e2e/support/workbench.ts';
import type { ServerGroupHandle } from '../support/server-group.ts';

export interface ScreenContext {
  readonly page: Page;
  /** The data directory of one of the ensemble's servers. */
  readonly dataDir: string;
  /**
   * An Apache server with default settings: it allows only the four-letter command `srvr`, and has no application
   * znodes.
   */
  readonly bare: ServerGroupHandle;
}

type Step = (context: ScreenContext) => Promise<unknown>;

const { command, view } = en;
const SAMPLE_NODE_PATH = '/config/app/features.json';

const runCommand =
  (name: string): Step =>
  async ({ page }) => {
    await page.keyboard.press('F1');
    await page.getByRole('dialog').getByRole('combobox').fill(name);
    await page.getByRole('option', { name }).first().click();
  };
const clickButton =
  (name: string | RegExp): Step =>
  ({ page }) =>
    page.getByRole('button', { name, exact: true }).last().click();
const selectRadio =
  (name: string): Step =>
  ({ page }) =>
    page.getByRole('radio', { name }).click();
const waitForVisibleText =
  (text: string | RegExp): Step =>
  ({ page }) =>
    page.getByText(text).first().waitFor();
const fill =
  (label: string, text: string): Step =>
  ({ page }) =>
    page.getByLabel(label, { exact: true }).last().fill(text);
const pressKey =
  (name: string): Step =>
  ({ page }) =>
    page.keyboard.press(name);
const openNode =
  (path: string): Step =>
  ({ page }) =>
    navigateToNode(page, path);
const openTab =
  (name: string): Step =>
  ({ page }) =>
    selectNodeTab(page, name);
const clickFirstRow: Step = ({ page }) => page.locator('[data-row]').first().click();
const openDialog = (name: string): Step[] => [
  runCommand(name),
  ({ page }) => page.getByRole('dialog').getByRole('button').first().waitFor(),
];
const search = (filter: string): Step[] => [
  runCommand(en.search.view.search.show),
  fill(en.search.field, filter),
  pressKey('Enter'),
  waitForVisibleText(/^Went through/),
];
const selectAll: Step = ({ page }) => page.getByRole('checkbox', { name: en.common.chooseAll }).check();

/**
 * The steps for each screen, by group. Within a group, each screen starts where the previous one ended, after any
 * dialog has been closed.
 */
export const SCREENS: Readonly<Record<string, Readonly<Record<string, readonly Step[]>>>> = {
  views: {
    overview: [runCommand(view.overview.show), waitForVisibleText('holds it')],
    health: [
      runCommand(en.health.view.health.show),
      clickButton(en.health.checkup.run),
      waitForVisibleText(/^Of \d+ points/),
    ],
    rules: [clickButton(en.health.rules.open), waitForVisibleText(en.health.rules.about)],
    sessions: [runCommand(en.sessions.view.sessions.show), clickFirstRow],
    locks: [runCommand(en.coordination.view.locks.show), clickFirstRow],
    services: [runCommand(en.coordination.view.services.show), clickFirstRow],
    register: [clickButton(en.coordination.services.register.open)],
    configuration: [runCommand(en.configuration.view.configuration.show), clickFirstRow],
    space: [runCommand(en.search.view.space.show), waitForVisibleText(en.search.space.tables.subtrees)],
    products: [runCommand(en.lenses.view.products.show), waitForVisibleText(en.lenses.own)],
    product: [clickFirstRow, waitForVisibleText(en.lenses.whatToDo)],
  },
  search: {
    start: [runCommand(en.search.view.search.show), waitForVisibleText(en.search.oftenAsked)],
    nothing: search('nowhere'),
    hits: [...search('value true'), selectAll],
    change: [clickButton(en.bulkEdit.changeValues), fill(en.bulkEdit.replace.value, 'false')],
  },
  node: {
    children: [openNode('/samples'), waitForVisibleText('binary')],
    binary: [openNode('/samples/binary'), openTab('Data')],
    packed: [openNode('/samples/compressed.json.gz'), waitForVisibleText('inside')],
    denied: [openNode('/samples/protected')],
    missing: [openNode('/nowhere')],
    data: [openNode(SAMPLE_NODE_PATH), ({ page }) => waitForEditorText(page, SAMPLE_NODE_PATH, '{')],
    stat: [openTab('Stat')],
    acl: [openTab('ACL'), waitForVisibleText(en.node.acl.rights)],
    watch: [openTab('Watch')],
    history: [
      openTab('Data'),
      ({ page }) => pasteIntoEditor(page, SAMPLE_NODE_PATH, '{"cart": true}'),
      pressKey('ControlOrMeta+s'),
      openTab('History'),
      waitForVisibleText(en.history.was),
    ],
    menu: [({ page }) => getTreeRow(page, SAMPLE_NODE_PATH).click({ button: 'right' })],
  },
  acl: {
    subtree: [openNode('/config'), runCommand(command.setAclBelow), waitForVisibleText(/znodes scanned/)],
    lockout: [
      ({ page }) => page.getByRole('checkbox', { name: 'Admin for entry 1' }).click(),
      waitForVisibleText(/^You lose ADMIN on/),
    ],
    cancelled: [clickButton(en.common.cancel)],
  },
  dialogs: {
    create: [openNode('/config/app'), ...openDialog(command.createChild)],
    rename: openDialog(command.renameNode),
    delete: [...openDialog(command.deleteNode), waitForVisibleText(/^Deletes/)],
    quota: openDialog(en.quotas.command.editQuota),
    export: openDialog(en.transfer.command.exportNode),
    import: openDialog(en.transfer.command.importNode),
    preview: [
      ...openDialog(en.transfer.command.copyNode),
      fill('Path', '/copied'),
      clickButton('Preview'),
      waitForVisibleText(en.transfer.preview.undoable),
    ],
    connection: openDialog(command.newConnection),
    sharing: openDialog(command.importConnections),
    settings: openDialog(command.settings),
    palette: [pressKey('F1')],
    path: [pressKey('ControlOrMeta+p')],
  },
  panels: {
    feed: [runCommand(view.feed.show)],
    cluster: [runCommand(view.cluster.show)],
    requests: [runCommand(view.requests.show)],
    console: [runCommand(en.console.view.console.show), fill(en.console.input, 'ls /config/app'), pressKey('Enter')],
    practice: [runCommand(en.playground.view.practice.show), clickButton(en.playground.begin.lock)],
    closed: [runCommand(command.togglePanel)],
  },
  pages: {
    exported: [
      openNode('/services'),
      ...openDialog(en.transfer.command.exportNode),
      clickButton('Export'),
      waitForVisibleText(/Exported .* Left out/),
    ],
    jobs: [
      openNode('/config/app'),
      ...openDialog(en.transfer.command.compareNode),
      fill('Path', '/services'),
      clickButton('Compare'),
      waitForVisibleText('only in A'),
    ],
    history: [runCommand(command.showHistory)],
    start: [runCommand(command.startPage)],
    ensemble: openDialog(en.localEnsemble.command.startLocalEnsemble),
  },
  files: {
    open: openDialog(command.openFile),
    overview: [
      ...openDialog(command.openFile),
      (context) => fill(en.jobs.form.file, context.dataDir)(context),
      clickButton('Open'),
      waitForVisibleText(en.dataDir.health.starts),
    ],
    changes: [runCommand(en.dataDir.view.changes.show), clickFirstRow],
    life: [openNode(SAMPLE_NODE_PATH), openTab('Life')],
  },
  bare: {
    overview: [
      runCommand(command.startPage),
      ({ page, bare }) =>
        createAndOpenConnection(page, { name: 'orders', connectString: bare.connectString, environment: 'Production' }),
      waitForVisibleText(en.overview.livesNothing),
    ],
    health: [runCommand(en.health.view.health.show)],
    sessions: [runCommand(en.sessions.view.sessions.show), waitForVisibleText(en.sessions.setting.title)],
    locks: [runCommand(en.coordination.view.locks.show), waitForVisibleText(en.coordination.locks.title.noneUsual)],
    services: [
      runCommand(en.coordination.view.services.show),
      waitForVisibleText(en.coordination.services.title.noneUsual),
    ],
    configuration: [runCommand(en.configuration.view.configuration.show)],
    space: [runCommand(en.search.view.space.show)],
    lost: [
      ({ bare }) => bare.servers[0]!.kill(),
      runCommand(view.overview.show),
      waitForVisibleText(en.status.verdict.singleDown),
    ],
    failing: [runCommand(en.lenses.view.products.show), ({ page }) => page.locator('.page .error-note').waitFor()],
  },
  lab: {
    protocols: [runCommand(en.comparisons.view.comparisons.show), waitForVisibleText(en.comparisons.names.paxos)],
    locks: [selectRadio(en.comparisons.locks.name)],
    closed: [runCommand(en.lab.view.lab.show)],
    open: [clickButton(en.lab.open), waitForVisibleText('3 of 3 servers serve')],
  },
};
