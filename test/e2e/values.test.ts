/**
 * Tests values in the formats of Java libraries: Java writes them, Zooscope reads and edits them, and Java reads them
 * back.
 */

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '../../src/core/base/random.ts';
import { minifyJson } from '../../src/core/values/json-text.ts';
import {
  reencodeValueLayers,
  findNonReproducibleLayers,
  decodeValueLayers,
} from '../../src/core/values/decode-value.ts';
import { formatLayerChain, decodeValueAsText } from '../../src/core/values/value-text.ts';
import { startInteropApp } from '../interop/services/app.ts';
import { startJavaProgram, type JavaProgram } from '../support/java-program.ts';
import { resolveClasspath } from '../support/maven.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../support/requirements.ts';
import { createRepetitiveBytes, createClusterStateJson } from '../support/sample-values.ts';
import { findAxeViolations } from './support/accessibility.ts';
import { captureScreenshotVariants } from './support/browser.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getViewSummary,
  getEditedBadge,
  getValueEditor,
  retryUntilPasses,
  navigateToNode,
  getZnodeDetailPane,
  selectNodeTab,
  pasteIntoEditor,
  saveNodeValue,
  getSaveButton,
  waitForEditorText,
} from './support/workbench.ts';

const CODECS = [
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
/**
 * Each case has three fields: the encodings that the Java program applies, the labels that the UI shows for those
 * encodings, and the text to encode.
 */
const ENCODING_CASES: readonly (readonly [string, string, string])[] = [
  ...CODECS.map((name) => [name, name, 'orders'] as const),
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
/**
 * The encoding cases for which the test also edits the value in the UI. Set ZOOSCOPE_ALL_LAYERS=1 to do this for every
 * case.
 */
const UI_CASES = ENCODING_CASES.filter(
  ([encodings]) => process.env['ZOOSCOPE_ALL_LAYERS'] !== undefined || encodings === 'zstd' || encodings.includes(','),
);

describeWithPrerequisites(
  ['chromium', 'java', 'zookeeper', 'kazoo', 'curator', 'codecs'],
  'values written by Java libraries',
  () => {
    const suite = setUpBrowserSuite();
    let java: JavaProgram;
    beforeAll(async () => {
      const zkclient = await resolveClasspath(['com.101tec:zkclient:0.11'], { exclusions: ['*:*'] });
      java = startJavaProgram(
        'JavaValues.java',
        suite.server.connectString,
        requirePrerequisites('codecs').codecs.classpath,
        zkclient,
      );
    }, 120_000);
    afterAll(() => java?.kill());

    const callJava = async (...words: string[]): Promise<Buffer> =>
      Buffer.from((await java.send(...words))[0] ?? '', 'base64');
    const write = (path: string, encodings: string, content: string | Uint8Array): Promise<Buffer> =>
      callJava('write', path, encodings, Buffer.from(content).toString('base64'));
    const read = async (path: string, encodings: string): Promise<string> =>
      (await callJava('read', path, encodings)).toString();
    const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
    const expectLayerChips = (page: Page, chips: string): Promise<void> =>
      retryUntilPasses(async () =>
        expect(
          formatLayerChain(await page.getByRole('list', { name: 'Layers' }).getByRole('listitem').allTextContents()),
        ).toBe(chips),
      );
    async function clickMenuItem(page: Page, menu: string, item: string): Promise<void> {
      await button(page, menu).click();
      await page.getByRole('menu').getByText(item, { exact: true }).click();
    }
    async function openAndExpectText(page: Page, path: string, text: string): Promise<void> {
      await navigateToNode(page, path);
      await waitForEditorText(page, path, text);
    }
    async function pressInEditor(page: Page, path: string, ...keys: string[]): Promise<void> {
      await getZnodeDetailPane(page, path)
        .getByRole('textbox', { name: `Data of ${path}` })
        .focus();
      for (const key of keys) await page.keyboard.press(key);
    }

    test.each(ENCODING_CASES)('%s: Java reads back exactly a one-character edit', async (encodings, chips, words) => {
      for (const replicas of [2, 1300]) {
        const text = `${words} ${createClusterStateJson(replicas)}`;
        const found = decodeValueAsText(await write('/one', encodings, text));
        expect(formatLayerChain(found.labels)).toBe(chips);
        if (!/zstd|lz4|snappy/.test(encodings)) expect(findNonReproducibleLayers(found.opened)).toEqual([]);
        await suite.other.set('/one', Buffer.from(reencodeValueLayers(found.opened, found.text!.replace('30', '31'))));
        expect(await read('/one', encodings)).toBe(text.replace('30', '31'));
      }
    });

    test.each(['zstd', 'zstd-stream', 'lz4-checked', 'snappy-framed'])(
      '%s: arbitrary bytes round-trip between Java and Zooscope',
      async (encodings) => {
        const random = createSeededRandom(5);
        for (let round = 0; round < 18; round++) {
          const javaBytes = Buffer.from(createRepetitiveBytes(random, 2 << round));
          const ownBytes = createRepetitiveBytes(random, 1 + randomIntBelow(random, 2 << round));
          const opened = decodeValueLayers(await write('/any', encodings, javaBytes));
          await suite.other.set(
            '/any',
            Buffer.from(reencodeValueLayers({ layers: opened.layers.slice(0, 1) }, ownBytes)),
          );
          expect(
            [javaBytes.equals(opened.layers[0]!.inner), (await callJava('read', '/any', encodings)).equals(ownBytes)],
            `round ${round}`,
          ).toEqual([true, true]);
        }
      },
    );

    test.each([
      ['int', '-2'],
      ['long', '9007199254740993'],
      ['java-utf', 'nightly 订单😀'],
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
    ])('%s is decoded as JSON, and corrupt input never produces invalid JSON', async (name, json) => {
      const stored = await callJava('sample', '/sample', name);
      const decoded = decodeValueAsText(stored).text ?? '';
      expect(minifyJson(decoded) ?? decoded).toBe(json);
      const random = createSeededRandom(1);
      for (let round = 0; round < 100; round++) {
        const { text, reader } = decodeValueAsText(
          new Uint8Array(stored).with(randomIntBelow(random, stored.length), random.uint32()),
        );
        if (reader !== null) expect(minifyJson(text ?? '')).not.toBeNull();
      }
    });

    test('the UI shows the layers of a value, and a save on production shows the decoded diff', async () => {
      const { page, app } = await suite.openShared(undefined, { environment: 'production' });
      for (const [encodings, chips, words] of UI_CASES) {
        const path = `/typed/${encodings}`;
        const text = `{"timeout":30,"name":"${words}","state":${createClusterStateJson(6)}}`;
        await write(path, encodings, text);
        await openAndExpectText(page, path, `"name": "${words}"`);
        await expectLayerChips(page, `${chips} › JSON`);
        if (/zstd|gzip/.test(encodings))
          expect(await page.getByText('will differ from the original encoder').count()).toBe(chips === 'zstd' ? 1 : 0);
        await pressInEditor(page, path, 'ControlOrMeta+Home', 'ArrowDown', 'End', 'ArrowLeft', 'Backspace', '1');
        if (encodings === 'zstd') await captureScreenshotVariants(app, page, 'value-layers');
        await getSaveButton(page, path).click();
        await page.getByRole('dialog').getByText(`encode the data as ${chips} again`).waitFor();
        await page.getByRole('dialog').getByText('31', { exact: true }).first().waitFor();
        if (encodings.includes(',')) await captureScreenshotVariants(app, page, 'value-review');
        await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
        await retryUntilPasses(async () => expect(await read(path, encodings)).toBe(text.replace('30', '31')));
      }
    }, 300_000);

    test('zkclient and DataInput read the strings and integers that were edited in the window', async () => {
      const { page, app } = await suite.openShared();
      const long = `${'订单😀 é\n'.repeat(6_000)}end`;
      for (const [type, before, chips, after] of [
        ['String', 'host=订单😀', 'Java String › Properties', long],
        ['String', long, 'Java String › Text', 'größe 😀'],
        ['Integer', '41', 'Java Integer › Text', '-42'],
        ['Long', '41', 'Java Long › Text', '9223372036854775807'],
      ] as const) {
        const path = `/zkclient/${type}-${after.length}`;
        await callJava('zkclient-write', path, type, Buffer.from(before).toString('base64'));
        await openAndExpectText(page, path, before.slice(0, 2));
        await expectLayerChips(page, chips);
        await pasteIntoEditor(page, path, after);
        await saveNodeValue(page, path);
        expect((await callJava('zkclient-read', path, type)).toString()).toBe(after);
      }
      await write('/zkclient/utf', 'writeUTF', 'leader');
      await openAndExpectText(page, '/zkclient/utf', 'leader');
      await pasteIntoEditor(page, '/zkclient/utf', '订单😀');
      await saveNodeValue(page, '/zkclient/utf');
      expect(await read('/zkclient/utf', 'writeUTF')).toBe('订单😀');

      const counter = '/zkclient/counter';
      await write(counter, 'int', '7');
      await openAndExpectText(page, counter, '7');
      await pasteIntoEditor(page, counter, '3000000000');
      await page.getByText('must be an integer in the range').waitFor();
      expect(await getSaveButton(page, counter).isDisabled()).toBe(true);
      await captureScreenshotVariants(app, page, 'value-integer');
      // The bytes of this number are the text "ABCD", but it must still be shown as an integer.
      await pasteIntoEditor(page, counter, '1094861636');
      await saveNodeValue(page, counter);
      expect(await read(counter, 'int')).toBe('1094861636');
      await expectLayerChips(page, 'int › Text');
    }, 120_000);

    test('an edit survives an unencodable character, a conflict and pending compression', async () => {
      const path = '/edits/title';
      const large = '/edits/large';
      const lines = 'host=db-1\n'.repeat(30_000);
      await write(path, 'gzip,GBK', 'title=订单服务');
      await write(large, 'gzip', lines);
      const { page, app } = await suite.openShared();
      await openAndExpectText(page, path, '订单服务');
      await pasteIntoEditor(page, path, 'title=支付😀');
      await getEditedBadge(page, path).waitFor();
      await selectNodeTab(page, 'ACL');
      await selectNodeTab(page, 'Data');
      await waitForEditorText(page, path, '支付😀');
      await page.getByText('GBK cannot encode the character “😀”').waitFor();
      expect(await getSaveButton(page, path).isDisabled()).toBe(true);
      await captureScreenshotVariants(app, page, 'value-unwritable');
      await pressInEditor(page, path, 'End', 'Backspace');
      await write(path, 'gzip,GBK', 'title=库存服务');
      await getSaveButton(page, path).click();
      await page.getByRole('dialog').locator('.view-line', { hasText: '库存服务' }).first().waitFor();
      await button(page, 'Overwrite version 1').click();
      await retryUntilPasses(async () => expect(await read(path, 'gzip,GBK')).toBe('title=支付'));

      await clickMenuItem(page, 'gzip', 'Store without gzip');
      await clickMenuItem(page, 'Store as…', 'zstd');
      await saveNodeValue(page, path);
      expect(await read(path, 'zstd,GBK')).toBe('title=支付');

      await openAndExpectText(page, large, 'db-1');
      await pressInEditor(page, large, 'a');
      await getEditedBadge(page, large).waitFor();
      await pressInEditor(page, large, 'b', 'c', 'ControlOrMeta+s');
      await retryUntilPasses(async () => expect((await read(large, 'gzip')).replace(lines, '…')).toBe('abc…'));
    });

    test('the UI decodes formats, shows tables, masks secrets, and remembers the selected format for similar paths', async () => {
      for (const name of ['orders', 'users'])
        await write(`/collections/${name}/state.json`, 'deflate', createClusterStateJson(12));
      for (const name of ['java', 'long', 'protobuf']) await callJava('sample', `/shop/${name}`, name);
      await suite.other.create(
        '/shop/cut',
        (await write('/shop/db', 'base64,gzip', 'host=db-7\npassword=hunter2 too\npool=5\n')).subarray(0, 40),
      );
      await write('/shop/api-token', 'UTF-8', 'hunter2');
      await write('/shop/rare', 'GBK', '喆堃');
      const { page, app } = await suite.openShared();
      await navigateToNode(page, '/shop');
      await selectNodeTab(page, 'Children');
      await page.getByRole('option', { name: /base64 › gzip ?host=db-7 password=•+ pool=5/ }).waitFor();
      expect(await page.content()).not.toContain('hunter2');
      await captureScreenshotVariants(app, page, 'value-children');
      await openAndExpectText(page, '/shop/db', 'password=•');
      expect(await page.locator('.view-lines').innerText()).not.toContain('hunter2');
      await captureScreenshotVariants(app, page, 'value-secret');
      await button(page, 'Show secrets').click();
      await getValueEditor(page, '/shop/db').waitFor({ state: 'attached' });
      await waitForEditorText(page, '/shop/db', 'hunter2 too');
      await clickMenuItem(page, 'base64', 'Show without decoding base64');
      await waitForEditorText(page, '/shop/db', /^H4sI/);
      await button(page, 'Detect automatically').click();
      await expectLayerChips(page, 'base64 › gzip › Properties');

      await navigateToNode(page, '/shop/cut');
      await page.getByText('not valid gzip. It may be corrupt or truncated').waitFor();
      await captureScreenshotVariants(app, page, 'value-damaged');
      await navigateToNode(page, '/shop/rare');
      await clickMenuItem(page, 'Read as…', 'GBK');
      await waitForEditorText(page, '/shop/rare', '喆堃');
      await openAndExpectText(page, '/shop/java', '"id": 9223372036854775807');
      await captureScreenshotVariants(app, page, 'value-java');
      await openAndExpectText(page, '/collections/orders/state.json', 'replicas');
      await page.getByRole('radio', { name: 'Table' }).click();

      await page.reload();
      await openAndExpectText(page, '/shop/rare', '喆堃');
      await navigateToNode(page, '/collections/users/state.json');
      await page.getByRole('cell', { name: 'orders_shard5_replica11' }).waitFor();
      await captureScreenshotVariants(app, page, 'value-table');
      expect(await findAxeViolations(page)).toEqual([]);
    }, 120_000);

    test('a search matches a base64 value by its decoded and its stored text', async () => {
      await write('/token', 'base64', 'hunter2');
      const app = startInteropApp();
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
            scanId: words,
            filter: `below /token value ${words}`,
            zoneMinutes: 0,
            nodesPerSecondMax: null,
          }),
        ).toMatchObject({ found });
      }
    });

    test('a search finds compressed values, and a bulk replace preserves the layers of each', async () => {
      const encodings = ['curator', 'zstd', 'base64,snappy,GBK'];
      const text = '{"host":"db-7","name":"订单服务","pool":10,"timeout":30}';
      for (const encoding of encodings) await write(`/many/${encoding}`, encoding, text);
      await callJava('sample', '/many/msgpack', 'msgpack');
      const { page, app } = await suite.openShared();
      await page
        .getByRole('button', { name: /^Search/ })
        .first()
        .click();
      await page.getByText(/znodes under/).waitFor();
      await page.getByRole('combobox', { name: 'Filter' }).fill('below /many value $.host = db-7');
      await page.keyboard.press('Enter');
      await getViewSummary(page, '4 found').waitFor();
      await page.getByRole('button', { name: 'Replace…' }).click();
      await page.getByText('0 of 4 znodes will change').waitFor();
      expect(await page.getByRole('dialog').getByLabel('Replace with').inputValue()).toBe('');
      expect(await page.getByText('no change needed').count()).toBe(0);
      await page.getByRole('dialog').getByLabel('Find').fill('db-7');
      await page.getByRole('dialog').getByRole('textbox').nth(1).fill('db-8');
      await page.getByText('1 value in the list below').waitFor();
      await captureScreenshotVariants(app, page, 'value-many');
      await page.getByRole('button', { name: 'Change 3 znodes' }).click();
      for (const encoding of encodings)
        await retryUntilPasses(async () =>
          expect(await read(`/many/${encoding}`, encoding)).toBe(text.replace('db-7', 'db-8')),
        );
      // Only the MessagePack value, which cannot be written, still matches.
      await getViewSummary(page, '1 found').waitFor();
    });
  },
);
