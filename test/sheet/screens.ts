/**
 * Lists every screen of the UI, with the steps that reach it from the workbench of a local ensemble that has the sample
 * tree.
 */

import type { Page } from 'playwright-core';
import { en } from '../support/messages.ts';
import { connect, goTo, part, paste, row, waitForText } from '../e2e/support/workbench.ts';
import type { ServersHandle } from '../support/server-group.ts';

export interface Visit {
  readonly page: Page;
  /** The data directory of one of the ensemble's servers. */
  readonly dataDir: string;
  /**
   * An Apache server with default settings: it allows only the four-letter command `srvr`, and has no application
   * znodes.
   */
  readonly bare: ServersHandle;
}

type Step = (visit: Visit) => Promise<unknown>;

const { command, view } = en;
const VALUE = '/config/app/features.json';

const run =
  (name: string): Step =>
  async ({ page }) => {
    await page.keyboard.press('F1');
    await page.getByRole('dialog').getByRole('combobox').fill(name);
    await page.getByRole('option', { name }).first().click();
  };
const press =
  (name: string | RegExp): Step =>
  ({ page }) =>
    page.getByRole('button', { name, exact: true }).last().click();
const pick =
  (name: string): Step =>
  ({ page }) =>
    page.getByRole('radio', { name }).click();
const see =
  (text: string | RegExp): Step =>
  ({ page }) =>
    page.getByText(text).first().waitFor();
const fill =
  (label: string, text: string): Step =>
  ({ page }) =>
    page.getByLabel(label, { exact: true }).last().fill(text);
const key =
  (name: string): Step =>
  ({ page }) =>
    page.keyboard.press(name);
const open =
  (path: string): Step =>
  ({ page }) =>
    goTo(page, path);
const tab =
  (name: string): Step =>
  ({ page }) =>
    part(page, name);
const firstRow: Step = ({ page }) => page.locator('[data-row]').first().click();
const dialog = (name: string): Step[] => [
  run(name),
  ({ page }) => page.getByRole('dialog').getByRole('button').first().waitFor(),
];
const search = (filter: string): Step[] => [
  run(en.search.view.search.show),
  fill(en.search.field, filter),
  key('Enter'),
  see(/^Went through/),
];
const chooseAll: Step = ({ page }) => page.getByRole('checkbox', { name: en.common.chooseAll }).check();

/**
 * The steps for each screen, by group. Within a group, each screen starts where the previous one ended, after any
 * dialog has been closed.
 */
export const SCREENS: Readonly<Record<string, Readonly<Record<string, readonly Step[]>>>> = {
  views: {
    overview: [run(view.overview.show), see('holds it')],
    health: [run(en.health.view.health.show), press(en.health.checkup.run), see(/^Of \d+ points/)],
    rules: [press(en.health.rules.open), see(en.health.rules.about)],
    sessions: [run(en.sessions.view.sessions.show), firstRow],
    locks: [run(en.coordination.view.locks.show), firstRow],
    services: [run(en.coordination.view.services.show), firstRow],
    register: [press(en.coordination.services.register.open)],
    configuration: [run(en.configuration.view.configuration.show), firstRow],
    space: [run(en.search.view.space.show), see(en.search.space.tables.subtrees)],
    products: [run(en.lenses.view.products.show), see(en.lenses.own)],
    product: [firstRow, see(en.lenses.whatToDo)],
  },
  search: {
    start: [run(en.search.view.search.show), see(en.search.oftenAsked)],
    nothing: search('nowhere'),
    hits: [...search('value true'), chooseAll],
    change: [press(en.bulkEdit.changeValues), fill(en.bulkEdit.replace.value, 'false')],
  },
  node: {
    children: [open('/samples'), see('binary')],
    binary: [open('/samples/binary'), tab('Data')],
    packed: [open('/samples/compressed.json.gz'), see('inside')],
    denied: [open('/samples/protected')],
    missing: [open('/nowhere')],
    data: [open(VALUE), ({ page }) => waitForText(page, VALUE, '{')],
    stat: [tab('Stat')],
    acl: [tab('ACL'), see(en.node.acl.rights)],
    watch: [tab('Watch')],
    history: [
      tab('Data'),
      ({ page }) => paste(page, VALUE, '{"cart": true}'),
      key('ControlOrMeta+s'),
      tab('History'),
      see(en.history.was),
    ],
    menu: [({ page }) => row(page, VALUE).click({ button: 'right' })],
  },
  acl: {
    subtree: [open('/config'), run(command.setAclBelow), see(/znodes scanned/)],
    lockout: [
      ({ page }) => page.getByRole('checkbox', { name: 'Admin for entry 1' }).click(),
      see(/^You lose ADMIN on/),
    ],
    cancelled: [press(en.common.cancel)],
  },
  dialogs: {
    create: [open('/config/app'), ...dialog(command.createChild)],
    rename: dialog(command.renameNode),
    delete: [...dialog(command.deleteNode), see(/^Deletes/)],
    quota: dialog(en.quotas.command.editQuota),
    export: dialog(en.transfer.command.exportNode),
    import: dialog(en.transfer.command.importNode),
    preview: [
      ...dialog(en.transfer.command.copyNode),
      fill('Path', '/copied'),
      press('Preview'),
      see(en.transfer.preview.undoable),
    ],
    connection: dialog(command.newConnection),
    sharing: dialog(command.importConnections),
    settings: dialog(command.settings),
    palette: [key('F1')],
    path: [key('ControlOrMeta+p')],
  },
  panels: {
    feed: [run(view.feed.show)],
    cluster: [run(view.cluster.show)],
    requests: [run(view.requests.show)],
    console: [run(en.console.view.console.show), fill(en.console.input, 'ls /config/app'), key('Enter')],
    practice: [run(en.playground.view.practice.show), press(en.playground.begin.lock)],
    closed: [run(command.togglePanel)],
  },
  pages: {
    exported: [
      open('/services'),
      ...dialog(en.transfer.command.exportNode),
      press('Export'),
      see(/Exported .* Left out/),
    ],
    jobs: [
      open('/config/app'),
      ...dialog(en.transfer.command.compareNode),
      fill('Path', '/services'),
      press('Compare'),
      see('only in A'),
    ],
    history: [run(command.showHistory)],
    start: [run(command.startPage)],
    ensemble: dialog(en.localEnsemble.command.startLocalEnsemble),
  },
  files: {
    open: dialog(command.openFile),
    overview: [
      ...dialog(command.openFile),
      (visit) => fill(en.jobs.form.file, visit.dataDir)(visit),
      press('Open'),
      see(en.dataDir.health.starts),
    ],
    changes: [run(en.dataDir.view.changes.show), firstRow],
    life: [open(VALUE), tab('Life')],
  },
  bare: {
    overview: [
      run(command.startPage),
      ({ page, bare }) =>
        connect(page, { name: 'orders', connectString: bare.connectString, environment: 'Production' }),
      see(en.overview.livesNothing),
    ],
    health: [run(en.health.view.health.show)],
    sessions: [run(en.sessions.view.sessions.show), see(en.sessions.setting.title)],
    locks: [run(en.coordination.view.locks.show), see(en.coordination.locks.title.noneUsual)],
    services: [run(en.coordination.view.services.show), see(en.coordination.services.title.noneUsual)],
    configuration: [run(en.configuration.view.configuration.show)],
    space: [run(en.search.view.space.show)],
    lost: [({ bare }) => bare.servers[0]!.kill(), run(view.overview.show), see(en.status.verdict.singleDown)],
    failing: [run(en.lenses.view.products.show), ({ page }) => page.locator('.page .error-note').waitFor()],
  },
  lab: {
    protocols: [run(en.comparisons.view.comparisons.show), see(en.comparisons.names.paxos)],
    locks: [pick(en.comparisons.locks.name)],
    closed: [run(en.lab.view.lab.show)],
    open: [press(en.lab.open), see('3 of 3 servers serve')],
  },
};
