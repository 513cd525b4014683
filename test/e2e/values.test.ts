/** Values as Java programs store them: written by their libraries, read and changed here, read back by them. */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { below, seededRandom } from '../../src/core/base/random.ts';
import { minifyJson } from '../../src/core/values/json-text.ts';
import { closeValue, inexactLayers, openValue } from '../../src/core/values/open-value.ts';
import { chainOf, valueText } from '../../src/core/values/value-text.ts';
import { startApp } from '../interop/services-app.ts';
import { startJavaProgram, type JavaProgram } from '../support/java-program.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import { repetitiveBytes, stateJson } from '../support/sample-values.ts';
import { axeFindings } from './support/accessible.ts';
import { gallery } from './support/browser.ts';
import { useSuite } from './support/suite.ts';
import {
  edited,
  editor,
  eventually,
  goTo,
  node,
  part,
  paste,
  save,
  saveButton,
  waitForText,
} from './support/workbench.ts';

const PACKINGS = [
  'gzip',
  'deflate',
  'deflate-raw',
  'zstd',
  'lz4',
  'lz4-java',
  'lz4-sized',
  'lz4-raw',
  'snappy',
  'snappy-java',
  'snappy-framed',
  'base64',
];
/** How Java writes it, the chips that it gets, and words for it. */
const WAYS: readonly (readonly [string, string, string])[] = [
  ...PACKINGS.map((name) => [name, name, 'orders'] as const),
  ['curator', 'gzip', '订单'],
  ['zstd-stream', 'zstd', '订单'],
  ['lz4-checked', 'lz4', '订单'],
  ['base64-mime', 'base64', '订单'],
  ['GBK', 'GBK', '订单服务'],
  ['Big5', 'Big5', '訂單服務'],
  ['Shift_JIS', 'Shift_JIS', '注文サービス'],
  ['ISO-8859-1', 'Latin-1', 'Größe'],
  ['windows-1252', 'Windows-1252', '5 €'],
  ['UTF-16', 'UTF-16BE', '订单'],
  ['UTF-16LE', 'UTF-16LE', '订单'],
  ['base64-url,gzip,GBK', 'base64 › gzip › GBK', '订单服务'],
];
/** With ZOOSCOPE_ALL_LAYERS=1 each of them is typed into, in the window. */
const TYPED = WAYS.filter(
  ([ways]) => process.env['ZOOSCOPE_ALL_LAYERS'] !== undefined || ways === 'zstd' || ways.includes(','),
);

describeWith(['chromium', 'java', 'zookeeper', 'kazoo', 'curator', 'codecs'], 'values as people store them', () => {
  const suite = useSuite();
  let java: JavaProgram;
  beforeAll(() => {
    java = startJavaProgram('JavaValues.java', suite.server.connectString, requireParts('codecs').codecs.classpath);
  });
  afterAll(() => java?.kill());

  const ask = async (...words: string[]): Promise<Buffer> => Buffer.from((await java.ask(...words))[0] ?? '', 'base64');
  const write = (path: string, ways: string, content: string | Uint8Array): Promise<Buffer> =>
    ask('write', path, ways, Buffer.from(content).toString('base64'));
  const read = async (path: string, ways: string): Promise<string> => (await ask('read', path, ways)).toString();
  const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
  const hasChips = (page: Page, chips: string): Promise<void> =>
    eventually(async () =>
      expect(chainOf(await page.getByRole('list', { name: 'Layers' }).getByRole('listitem').allTextContents())).toBe(
        chips,
      ),
    );
  async function pick(page: Page, menu: string, item: string): Promise<void> {
    await button(page, menu).click();
    await page.getByRole('menu').getByText(item, { exact: true }).click();
  }
  async function show(page: Page, path: string, text: string): Promise<void> {
    await goTo(page, path);
    await waitForText(page, path, text);
  }
  async function press(page: Page, path: string, ...keys: string[]): Promise<void> {
    await node(page, path)
      .getByRole('textbox', { name: `Data of ${path}` })
      .focus();
    for (const key of keys) await page.keyboard.press(key);
  }

  test.each(WAYS)('%s: one character is changed, and Java reads just that', async (ways, chips, words) => {
    for (const replicas of [2, 1300]) {
      const text = `${words} ${stateJson(replicas)}`;
      const found = valueText(await write('/one', ways, text));
      expect(chainOf(found.labels)).toBe(chips);
      if (!/zstd|lz4|snappy/.test(ways)) expect(inexactLayers(found.opened)).toEqual([]);
      await suite.other.set('/one', Buffer.from(closeValue(found.opened, found.text!.replace('30', '31'))));
      expect(await read('/one', ways)).toBe(text.replace('30', '31'));
    }
  });

  test.each(['zstd', 'zstd-stream', 'lz4-checked', 'snappy-framed'])('%s: any bytes go both ways', async (ways) => {
    const random = seededRandom(5);
    for (let round = 0; round < 18; round++) {
      const theirs = Buffer.from(repetitiveBytes(random, 2 << round));
      const ours = repetitiveBytes(random, 1 + below(random, 2 << round));
      const opened = openValue(await write('/any', ways, theirs));
      await suite.other.set('/any', Buffer.from(closeValue({ layers: opened.layers.slice(0, 1) }, ours)));
      expect(
        [theirs.equals(opened.layers[0]!.inner), (await ask('read', '/any', ways)).equals(ours)],
        `round ${round}`,
      ).toEqual([true, true]);
    }
  });

  test.each([
    ['int', '-2'],
    ['long', '9007199254740993'],
    ['java-utf', '"nightly 订单😀"'],
    [
      'msgpack',
      '{"host":"db-7","7":-9223372036854775808,"more":[null,1.5,-300,{"@timestamp":1700000000,"nanoseconds":5}]}',
    ],
    ['protobuf', '{"1":"orders","2":[{"1":"get","3":1},{"1":"put"}],"7":-1}'],
    [
      'java',
      '{"@class":"JavaValues$Job","id":9223372036854775807,"load":0.1,"hosts":{"@class":"java.util.ArrayList","items":["db-7","db-7"]},' +
        '"limits":{"@class":"java.util.concurrent.ConcurrentHashMap","entries":{"cpu":4}},"name":"nightly 订单😀","ports":[80,-1],' +
        '"@id":9,"self":{"@class":"JavaValues$Job","@ref":9},"since":{"@class":"java.util.Date","time":1700000000000},"unit":"HOURS"}',
    ],
  ])('%s is read; damaged, it is read otherwise or not at all', async (name, json) => {
    const stored = await ask('sample', '/sample', name);
    expect(minifyJson(valueText(stored).text ?? '')).toBe(json);
    const random = seededRandom(1);
    for (let round = 0; round < 100; round++) {
      const { text, reader } = valueText(new Uint8Array(stored).with(below(random, stored.length), random.uint32()));
      if (reader !== null) expect(minifyJson(text ?? '')).not.toBeNull();
    }
  });

  test('in the window, on production: chips, one key, the difference inside the layers', async () => {
    const { page, app } = await suite.open(undefined, { environment: 'production' });
    for (const [ways, chips, words] of TYPED) {
      const path = `/typed/${ways}`;
      const text = `{"timeout":30,"name":"${words}","state":${stateJson(6)}}`;
      await write(path, ways, text);
      await show(page, path, `"name": "${words}"`);
      await hasChips(page, `${chips} › JSON`);
      if (/zstd|gzip/.test(ways))
        expect(await page.getByText('not packed to the byte').count()).toBe(chips === 'zstd' ? 1 : 0);
      await press(page, path, 'ControlOrMeta+Home', 'ArrowDown', 'End', 'ArrowLeft', 'Backspace', '1');
      if (ways === 'zstd') await gallery(app, page, 'value-layers');
      await saveButton(page, path).click();
      await page.getByRole('dialog').getByText(`Shown decoded from ${chips},`).waitFor();
      await page.getByRole('dialog').getByText('31', { exact: true }).first().waitFor();
      if (ways.includes(',')) await gallery(app, page, 'value-review');
      await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
      await eventually(async () => expect(await read(path, ways)).toBe(text.replace('30', '31')));
    }
  }, 300_000);

  test('an edit is kept where its encoding lacks a character, through a conflict, and while it waits to be packed', async () => {
    const path = '/edits/title';
    const large = '/edits/large';
    const lines = 'host=db-1\n'.repeat(30_000);
    await write(path, 'gzip,GBK', 'title=订单服务');
    await write(large, 'gzip', lines);
    const { page, app } = await suite.open();
    await show(page, path, '订单服务');
    await paste(page, path, 'title=支付😀');
    await edited(page, path).waitFor();
    await part(page, 'Stat');
    await part(page, 'Data');
    await waitForText(page, path, '支付😀');
    await page.getByText('GBK has no character “😀”').waitFor();
    expect(await saveButton(page, path).isDisabled()).toBe(true);
    await gallery(app, page, 'value-unwritable');
    await press(page, path, 'End', 'Backspace');
    await write(path, 'gzip,GBK', 'title=库存服务');
    await saveButton(page, path).click();
    await page.getByRole('dialog').locator('.view-line', { hasText: '库存服务' }).first().waitFor();
    await button(page, 'Save mine over version 1').click();
    await eventually(async () => expect(await read(path, 'gzip,GBK')).toBe('title=支付'));

    await pick(page, 'gzip', 'Store without gzip');
    await pick(page, 'Store as…', 'zstd');
    await save(page, path);
    expect(await read(path, 'zstd,GBK')).toBe('title=支付');

    await show(page, large, 'db-1');
    await press(page, large, 'a');
    await edited(page, large).waitFor();
    await press(page, large, 'b', 'c', 'ControlOrMeta+s');
    await eventually(async () => expect((await read(large, 'gzip')).replace(lines, '…')).toBe('abc…'));
  });

  test('readings, tables and secrets; what is chosen holds for the kind of path', async () => {
    for (const name of ['orders', 'users']) await write(`/collections/${name}/state.json`, 'deflate', stateJson(12));
    for (const name of ['java', 'long', 'protobuf']) await ask('sample', `/shop/${name}`, name);
    await suite.other.create(
      '/shop/cut',
      (await write('/shop/db', 'base64,gzip', 'host=db-7\npassword=hunter2 too\npool=5\n')).subarray(0, 40),
    );
    await write('/shop/api-token', 'UTF-8', 'hunter2');
    await write('/shop/rare', 'GBK', '喆堃');
    const { page, app } = await suite.open();
    await goTo(page, '/shop');
    await page.getByRole('option', { name: /base64 › gzip ?host=db-7 password=•+ pool=5/ }).waitFor();
    expect(await page.content()).not.toContain('hunter2');
    await gallery(app, page, 'value-children');
    await show(page, '/shop/db', 'password=•');
    expect(await page.content()).not.toContain('hunter2');
    await gallery(app, page, 'value-secret');
    await button(page, 'Change without showing…').click();
    await page.getByRole('dialog').getByText('Values within base64, gzip').waitFor();
    await button(page, 'Cancel').click();
    await button(page, 'Show secrets').click();
    await editor(page, '/shop/db').waitFor({ state: 'attached' });
    await waitForText(page, '/shop/db', 'hunter2 too');
    await pick(page, 'base64', 'Show without decoding base64');
    await waitForText(page, '/shop/db', /^H4sI/);
    await button(page, 'Recognise again').click();
    await hasChips(page, 'base64 › gzip › Properties');

    await goTo(page, '/shop/cut');
    await page.getByText('not gzip, or it is damaged or cut short').waitFor();
    await gallery(app, page, 'value-damaged');
    await goTo(page, '/shop/rare');
    await pick(page, 'Read as…', 'GBK');
    await waitForText(page, '/shop/rare', '喆堃');
    await show(page, '/shop/java', '"id": 9223372036854775807');
    await gallery(app, page, 'value-java');
    await show(page, '/collections/orders/state.json', 'replicas');
    await page.getByRole('radio', { name: 'Table' }).click();

    await page.reload();
    await show(page, '/shop/rare', '喆堃');
    await goTo(page, '/collections/users/state.json');
    await page.getByRole('cell', { name: 'orders_shard5_replica11' }).waitFor();
    await gallery(app, page, 'value-table');
    expect(await axeFindings(page)).toEqual([]);
  }, 120_000);

  test('base64 is found by its content and as it is written', async () => {
    await write('/token', 'base64', 'hunter2');
    const app = startApp();
    onTestFinished(() => app.close());
    const connectionId = await app.open(suite.server.connectString);
    for (const [words, found] of [
      ['= hunter2', 1],
      [`= "${btoa('hunter2')}"`, 1],
      ['!= hunter2', 0],
      [`!= "${btoa('hunter2')}"`, 0],
    ] as const) {
      expect(
        await app.call('search.run', {
          connectionId,
          walkId: words,
          filter: `below /token value ${words}`,
          zoneMinutes: 0,
          nodesPerSecondMax: null,
        }),
      ).toMatchObject({ found });
    }
  });

  test('a search finds what is packed, and one replacement goes back into the layers of each', async () => {
    const ways = ['curator', 'zstd', 'base64,snappy,GBK'];
    const text = '{"host":"db-7","name":"订单服务","pool":10,"timeout":30}';
    for (const way of ways) await write(`/many/${way}`, way, text);
    await ask('sample', '/many/msgpack', 'msgpack');
    const { page, app } = await suite.open();
    await page
      .getByRole('button', { name: /^Search/ })
      .first()
      .click();
    await page.getByText(/nodes to go through/).waitFor();
    await page.getByRole('combobox', { name: 'Filter' }).fill('below /many value $.host = db-7');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: '4 found' }).waitFor();
    await page.getByRole('button', { name: 'Replace…' }).click();
    await page.getByText('0 of 4 nodes will change').waitFor();
    expect(await page.getByRole('dialog').getByLabel('Replace by').inputValue()).toBe('');
    expect(await page.getByText('is so already').count()).toBe(0);
    await page.getByRole('dialog').getByLabel('Find').fill('db-7');
    await page.getByRole('dialog').getByRole('textbox').nth(1).fill('db-8');
    await page.getByText('1 value, further down the list').waitFor();
    await gallery(app, page, 'value-many');
    await page.getByRole('button', { name: 'Change 3 nodes' }).click();
    for (const way of ways)
      await eventually(async () => expect(await read(`/many/${way}`, way)).toBe(text.replace('db-7', 'db-8')));
  });
});
