/** The measured steps. Each waits for the expected count, so that a refusal cannot look fast. */
import { setTimeout as delay } from 'node:timers/promises';
import { encodeSetDataRequest, OpCode } from '../../scripts/golden/raw.mjs';
import { importSource } from '../../scripts/lib/import-source.mjs';
import { checkCount, createFileName } from '../far/setup.mjs';
import { sendPipelined } from '../far/tree.mjs';
import { buildValues, CONFIGS, HUGE_YAML, listConfigs, RECORDS } from '../growth/inputs.mjs';

const DIALOG = '[role=dialog]';
const TOASTS = '[aria-label=Notifications]';
const MAX_BULK_EDIT_ZNODES = 5_000;
const MAX_PLAN_ZNODES = 10_000;

/** @typedef {import('./run.mjs').Run} Run */
/** @typedef {import('./run.mjs').AppWindow} AppWindow */
/** @typedef {{ source: string, target: string, size: number, field: string }} Subtrees */
/**
 * @typedef {object} Scenario
 * @property {string} name
 * @property {number} size The usual size.
 * @property {string} unit
 * @property {(run: Run, size: number) => Promise<void>} window
 * @property {(run: Run, size: number) => Promise<void>} commands
 */

/** @param {string} template A regular expression, in which `#` stands for the count. @param {number} count */
const withCount = (template, count) => new RegExp(template.replace('#', count.toLocaleString('en-US')));

/** @param {string} output */
const countLines = (output) => output.split('\n').length - 1;

let subtreeCount = 0;

/** @param {Run} run @param {import('../growth/inputs.mjs').Input} input @param {number} size @param {string} stage */
async function createSubtree({ port }, input, size, stage) {
  const root = `/${stage}-${++subtreeCount}`;
  await sendPipelined(port, input.build(root, size, stage));
  return root;
}

/** Finds an element beforehand, so that only its click is measured. @param {import('playwright-core').Locator} locator */
async function prepareClick(locator) {
  await locator.click({ trial: true });
  const { x = 0, y = 0, width = 0, height = 0 } = (await locator.boundingBox()) ?? {};
  return () => locator.page().mouse.click(x + width / 2, y + height / 2);
}

/** @param {AppWindow} window @param {string} name */
const prepareDialogButton = ({ page }, name) =>
  prepareClick(page.locator(DIALOG).getByRole('button', { name, exact: true }));

/** Opens a znode's menu, and returns the item, or null if this checkout lacks it. @param {AppWindow} window @param {string} path @param {string | RegExp} name */
async function findMenuItem({ page }, path, name) {
  await page.locator(`[role=treeitem][data-key="${path}"]`).click({ button: 'right' });
  const menu = page.getByRole('menu').first();
  const item = page.getByRole('menuitem', { name });
  await menu.getByRole('menuitem').first().waitFor();
  for (const trigger of await menu.locator('[aria-haspopup=menu]').all()) {
    if ((await item.count()) > 0) break;
    await trigger.press('ArrowRight');
    await page.getByRole('menu', { name: (await trigger.innerText()).trim(), exact: true }).waitFor();
  }
  if ((await item.count()) > 0) return item;

  while ((await menu.count()) > 0) await page.keyboard.press('Escape');
  return null;
}

/** @param {AppWindow} window @param {string} path @param {string} name */
const chooseMenuItem = async (window, path, name) => (await findMenuItem(window, path, name))?.click();

/** @param {AppWindow} window @param {string} name @param {string} filter @param {number} hits */
async function search({ page, measure }, name, filter, hits) {
  await page.keyboard.press('ControlOrMeta+Shift+F');
  const view = page.getByRole('region', { name: 'Search', exact: true });
  await view.getByRole('combobox', { name: 'Filter' }).fill(filter);
  const result = hits === 0 ? /^(?!.*[1-9] found).*Scanned \d/s : withCount('# found.*Scanned \\d', hits);
  await measure(name, () => page.keyboard.press('Enter'), '[aria-label=Search]', result);
  return view;
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function searchAndPreviewEdit(window, { source, size, field }) {
  const { page, measure } = window;
  const view = await search(window, 'search by field', `below ${source} field $.${field} = true`, size);
  if (size > MAX_BULK_EDIT_ZNODES) return;

  await view.getByRole('checkbox', { name: 'Select all' }).click();
  const open = await prepareClick(view.getByRole('button', { name: 'Change values…' }));
  await measure('bulk edit: open', open, DIALOG, withCount('of # znodes will change', size));
  const dialog = page.locator(DIALOG);
  await dialog.getByRole('radio', { name: 'Set field' }).click();
  await dialog.getByLabel('Field, such as').fill(field);
  await dialog.getByLabel('New value').focus();
  const type = () => page.keyboard.insertText('false');
  await measure('bulk edit: preview', type, `${DIALOG} button:enabled`, withCount('Change # znodes', size));
  await dialog.getByRole('button', { name: 'Cancel' }).click();
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function exportWithoutSecrets(window, { source }) {
  await chooseMenuItem(window, source, 'Export…');
  const dialog = window.page.locator(DIALOG);
  await dialog.getByRole('checkbox', { name: 'Without secrets' }).click();
  await dialog.getByLabel('File on this machine').fill(`${createFileName()}.jsonl`);
  const start = await prepareDialogButton(window, 'Export');
  await window.measure('export without secrets', start, 'body', /Placeholders replace the secrets of [\d,]+ znodes/);
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function showChanges(window, { target }) {
  const { page, waitFor, measure } = window;
  // A checkout that is compared with this one may have a menu item that starts the scan itself.
  const item = await findMenuItem(window, target, 'Changes since…');
  if (item === null) await (await findMenuItem(window, target, /^History$/))?.click();
  const start = item ?? page.getByRole('radio', { name: 'Last hour' });

  /** @param {string} name @param {import('playwright-core').Locator} trigger @param {RegExp} source @param {RegExp} row */
  async function show(name, trigger, source, row) {
    const click = await prepareClick(trigger);
    const clickAndAcceptCost = async () => {
      await click();
      await waitFor('.changes-view', source);
      await page.evaluate(() => document.querySelector('.cost button')?.dispatchEvent(new MouseEvent('click')));
    };
    await measure(name, clickAndAcceptCost, '.changes-view [role=option]', row);
  }

  await show('changes since: stats', start, /from the live stats/, /Value changed|Created/);
  const useSnapshot = page.getByRole('button', { name: /^Compare with \d/ });
  await show('changes since: snapshot', useSnapshot, /Compared with the snapshot/, /1 setting/);
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function compare(window, { source, target, size }) {
  await chooseMenuItem(window, source, 'Compare with…');
  await window.page.locator(DIALOG).getByRole('combobox', { name: 'Path' }).fill(target);
  const start = await prepareDialogButton(window, 'Compare');
  await window.measure('compare', start, '.compare-view:has([role=option])', withCount('# differences', size));
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function reviewAndCopy(window, { source, target, size }) {
  const { page, measure } = window;
  const label = withCount('Copy # znodes', size);
  await chooseMenuItem(window, source, 'Copy to…');
  await page.locator(DIALOG).getByRole('combobox', { name: 'Path' }).fill(target);
  await measure('review', await prepareDialogButton(window, 'Preview'), 'button:enabled', label);

  const planMenu = page.getByRole('button', { name: 'Plan', exact: true });
  if (size <= MAX_PLAN_ZNODES && (await planMenu.count()) > 0) {
    await planMenu.click();
    const save = await prepareClick(page.getByRole('menuitem', { name: 'Save plan…' }));
    const download = page.waitForEvent('download');
    await measure('plan: save', () => save().then(() => download), 'button:enabled', label);

    await planMenu.click();
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('menuitem', { name: 'Open plan…' }).click();
    const open = async () => (await chooser).setFiles(await (await download).path());
    await measure('plan: open', open, '.review-footer:has(.apply:enabled)', /match/);
  }
  const apply = await prepareClick(page.getByRole('button', { name: label }));
  await measure('apply', apply, 'body', new RegExp(`${withCount('Copied # znodes', size).source}|Completed`));
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function previewUndo({ page, measure }, { size }) {
  await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Activity' }).click();
  const open = await prepareClick(
    page.getByRole('table', { name: 'Jobs and changes' }).getByRole('button', { name: 'Undo…' }),
  );
  await measure('undo: preview', open, `${DIALOG} button`, withCount('Undo # changes', size));
  await page.locator(DIALOG).getByRole('button', { name: 'Cancel' }).click();
}

/** @param {AppWindow} window @param {Subtrees} subtrees */
async function deleteTarget(window, { target, size }) {
  const { page, measure } = window;
  const label = withCount('Delete # znodes', size + 1);
  const item = await findMenuItem(window, target, 'Delete…');
  if (item) await measure('delete: preview', await prepareClick(item), `${DIALOG} button`, label);

  const confirmation = page.getByLabel(/^Type .* to confirm/);
  if ((await confirmation.count()) > 0) await confirmation.fill(target.slice(1));
  const start = await prepareClick(page.getByRole('button', { name: label }));
  await measure('delete', start, `body:not(:has(${DIALOG}))`, withCount('# znodes deleted', size + 1));
}

/** @param {Run} run @param {Subtrees} subtrees */
async function promoteInWindow(run, subtrees) {
  const window = await run.openWindow(await run.startBackend());
  await window.waitFor('[role=treeitem]', new RegExp(subtrees.target.slice(1)));
  await searchAndPreviewEdit(window, subtrees);
  await exportWithoutSecrets(window, subtrees);
  await compare(window, subtrees);

  await chooseMenuItem(window, subtrees.target, 'Take snapshot');
  await window.waitFor(TOASTS, /Saved a snapshot/);
  await reviewAndCopy(window, subtrees);
  await showChanges(window, subtrees);
  await previewUndo(window, subtrees);
  await deleteTarget(window, subtrees);
}

/** @param {Run} run @param {Subtrees} subtrees */
async function promoteByCommands({ address, runCommand }, { source, target, size, field }) {
  const sides = [address, source, address, target];
  const copy = ['copy', ...sides, '--policy', 'overwrite', '-q'];
  const hits = await runCommand('find by field', ['find', address, source, `field $.${field} = true`, '-q']);
  checkCount('hits', countLines(hits), size);
  await runCommand('export --redact', ['export', address, source, '--redact', '-o', createFileName(), '-q']);
  await runCommand('diff --patch', ['diff', ...sides, '--patch', '-q'], 1);
  await runCommand('copy --dry-run', [...copy, '--dry-run']);

  const hasPlans = (await runCommand(null, ['copy', '--help'])).includes('--save-plan');
  if (hasPlans) {
    await runCommand('copy --dry-run --patch', [...copy, '--dry-run', '--patch']);
    await runCommand('copy --dry-run --ignore-field', [...copy, '--dry-run', '--ignore-field', field]);
  }
  await runCommand('copy', [...copy, '--yes']);

  const { id } = JSON.parse((await runCommand(null, ['undo', '--json'])).split('\n')[0] ?? '');
  await runCommand('undo --dry-run', ['undo', id, '--dry-run']);
  await runCommand('undo', ['undo', id, '--yes']);

  if (hasPlans && size <= MAX_PLAN_ZNODES) {
    const plan = createFileName();
    await runCommand('copy --save-plan', [...copy, '--save-plan', plan]);
    await runCommand('copy --plan', ['copy', ...sides, '--plan', plan, '-q']);
  }
  await runCommand('delete --recursive', ['delete', address, target, '--recursive', '--yes', '-q']);
}

/** Every value differs in one setting. @param {import('../growth/inputs.mjs').Input} input @param {string} field @returns {Scenario} */
function describePromotion(input, field) {
  /** @param {Run} run @param {number} size */
  const create = async (run, size) => ({
    source: await createSubtree(run, input, size, 'stage'),
    target: await createSubtree(run, input, size, 'prod'),
    size,
    field,
  });
  return {
    ...input,
    window: async (run, size) => promoteInWindow(run, await create(run, size)),
    commands: async (run, size) => promoteByCommands(run, await create(run, size)),
  };
}

/** @type {Scenario} */
const LARGE_HITS = {
  ...HUGE_YAML,
  size: 20,
  async window(run, size) {
    const root = await createSubtree(run, HUGE_YAML, size, 'stage');
    const window = await run.openWindow(await run.startBackend());
    await window.waitFor('[role=treeitem]', new RegExp(root.slice(1)));
    await search(window, 'search without hits', `below ${root} value team-9`, 0);
    await search(window, 'search with hits', `below ${root} value team-3`, size);
  },
  async commands(run, size) {
    const find = ['find', run.address, await createSubtree(run, HUGE_YAML, size, 'stage')];
    await run.runCommand('find without hits', [...find, 'value team-9', '-q']);
    checkCount('hits', countLines(await run.runCommand('find with hits', [...find, 'value team-3', '-q'])), size);
  },
};

/** Every value has changed in one setting since the snapshot. @type {Scenario} */
const RESTORE = {
  name: 'restore',
  size: 500,
  unit: 'values of 900 B',
  async window(run, size) {
    const root = `/restored-${++subtreeCount}`;
    await sendPipelined(run.port, buildValues(root, listConfigs(size, 4, 'prod')));
    const window = await run.openWindow(await run.startBackend());
    const { page, waitFor, measure } = window;
    await waitFor('[role=treeitem]', new RegExp(root.slice(1)));
    await chooseMenuItem(window, root, 'Take snapshot');
    await waitFor(TOASTS, /Saved a snapshot/);

    const changes = listConfigs(size, 4, 'stage').map((text, n) => encodeSetDataRequest(`${root}/app-${n}`, text));
    await sendPipelined(
      run.port,
      changes.map((request) => [OpCode.setData, request]),
    );

    const label = withCount('Restore # znodes', size);
    await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Backups' }).click();
    const snapshots = page.getByRole('table', { name: 'Subtree snapshots' });
    const open = await prepareClick(snapshots.getByRole('button', { name: 'Restore…' }));
    await measure('restore: review', open, 'button:enabled', label);

    const filter = () =>
      page
        .locator('.review')
        .getByLabel(/^Filter/)
        .fill('service-0.url');
    await measure('restore: filter by key', filter, '.review .apply:enabled', label);
    const apply = await prepareClick(page.getByRole('button', { name: label }));
    await measure(
      'restore: apply',
      apply,
      'body',
      new RegExp(`${withCount('Restored # znodes', size).source}|Completed`),
    );
  },
  commands: () => Promise.resolve(),
};

/** Kills a server of a local ensemble, and waits until its clients have moved. @param {Run} run @param {number} size */
async function causeFailover(run, size) {
  const { connectToWebHost } = await importSource('test/support/web-host-client.ts');
  const { connect } = await importSource('src/hosts/library/client.ts');
  const backend = await run.startBackend([]);
  const api = await connectToWebHost(backend.url);
  run.resources.defer(() => api.close());
  await api.call('app.info', {});
  const [{ connectString }] = await api.call('profiles.list', {});
  const [{ ensembleId }] = await api.call('localEnsemble.list', {});

  const clients = await Promise.all(Array.from({ length: size }, () => connect(connectString)));
  run.resources.defer(async () => void (await Promise.all(clients.map((client) => client.close()))));
  await Promise.all(clients.map((client, n) => client.exists(`/watched-${n}`, { watch: () => undefined })));

  // A server that has joined late may have no client.
  const serverId = connectString.split(',').indexOf(`127.0.0.1:${clients[0].server.port}`) + 1;
  await api.call('localEnsemble.killServer', { ensembleId, serverId });
  await delay(3_000);
  return { backend, connectString };
}

/** @type {Scenario} */
const FAILOVER = {
  name: 'failover',
  size: 10,
  unit: 'clients of a local ensemble',
  async window(run, size) {
    if (!(await run.runCommand(null, ['sessions', '--help'])).includes('--failover')) return;
    const { page, measure } = await run.openWindow((await causeFailover(run, size)).backend);
    const open = await prepareClick(
      page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: 'Cluster' }),
    );
    await measure('failovers in Cluster', open, 'tr, [role=row]', /Server \d killed/);
    const row = await prepareClick(page.getByRole('row', { name: /Server \d killed/ }));
    await measure('failover report', row, '[aria-label=Clients]', /Kept/);
  },
  async commands(run, size) {
    if (!(await run.runCommand(null, ['sessions', '--help'])).includes('--failover')) return;
    const { connectString } = await causeFailover(run, size);
    await run.runCommand('sessions --failover', ['sessions', connectString, '--failover']);
  },
};

export const SCENARIOS = [
  describePromotion(CONFIGS, 'services.service-1.enabled'),
  describePromotion(RECORDS, 'enabled'),
  RESTORE,
  LARGE_HITS,
  FAILOVER,
];
