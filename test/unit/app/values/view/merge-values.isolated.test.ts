import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { findXmlSyntaxProblem } from '#core/values/syntax/xml-text.ts';
import { findYamlProblem } from '#core/values/syntax/yaml-syntax.ts';
import { MAX_MERGE_BYTES, mergeValues, type MergeSides } from '#app/values/view/merge-values.ts';
import { createWorkerQueue } from '#app/values/view/worker-queue.ts';

vi.mock('#app/values/view/merge-in-worker.ts', () => import('../../../../support/merge-without-worker.ts'));
vi.mock('#app/values/view/yaml-checker.ts', () => ({
  WINDOW_PARSERS: {
    checkYaml: (text: string) => Promise.resolve(text.includes('slow') ? 'unchecked' : findYamlProblem(text)),
    checkXml: (text: string) => Promise.resolve(findXmlSyntaxProblem(text)),
  },
}));

/** Returns the merged bytes, or the reason of the conflict. */
async function merge(...sides: MergeSides): Promise<Buffer | string> {
  const merged = await mergeValues(sides);
  return 'reason' in merged ? merged.reason : Buffer.from(merged.data);
}

const mergeTexts = async (base: string, mine: string, theirs: string): Promise<string> =>
  String(await merge(Buffer.from(base), Buffer.from(mine), Buffer.from(theirs)));

test('a merge keeps the compression and the line endings, and refuses another encoding, null and binary data', async () => {
  const base = gzipSync('a=1\r\nb=1\r\n');
  const mine = gzipSync('a=2\r\nb=1\r\n');

  expect(String(gunzipSync(await merge(base, mine, gzipSync('a=1\r\nb=2\r\n'))))).toBe('a=2\r\nb=2\r\n');
  expect(await merge(base, mine, Buffer.from('a=1\r\nb=2\r\n'))).toBe('encoding');
  expect(await merge(base, mine, null)).toBe('notText');
  expect(await merge(Uint8Array.of(0, 10, 0), Uint8Array.of(1, 10, 0), Uint8Array.of(0, 10, 1))).toBe('notText');
});

test('a merge keeps a byte order mark that one side added', async () => {
  expect(await mergeTexts('a=1\nb=1', '\ufeffa=2\nb=1', 'a=1\nb=2')).toBe('\ufeffa=2\nb=2');
});

test('a merge may keep a syntax error of the original, but must not have a new or an unchecked one', async () => {
  expect(await mergeTexts('a: 1\nb: 1\nc: [', 'a: 2\nb: 1\nc: [', 'a: 1\nb: 2\nc: [')).toBe('a: 2\nb: 2\nc: [');
  expect(await mergeTexts('a: 1\nb: 1\n', 'a: "1\nb: 1\n', 'a: 1\nb: 2\n')).toBe('syntax');
  expect(await mergeTexts('a: 1\nb: 1\n', 'a: "slow\nb: 1\n', 'a: 1\nb: 2\n')).toBe('unfinished');
});

test('a value is merged up to the size limit', async () => {
  const body = `\n${'-'.repeat(MAX_MERGE_BYTES - 4)}\n`;
  expect((await mergeTexts(`a${body}z`, `A${body}z`, `a${body}Z`)) === `A${body}Z`).toBe(true);
  expect(await mergeTexts(`a${body}z`, `A${body}z`, `a${body}ZZ`)).toBe('tooLarge');
});

test('cancelling stops a running request, skips a waiting one, and leaves the next one to a new worker', async () => {
  const terminate = vi.fn();
  const received: string[] = [];
  const call = createWorkerQueue<string, string>(() => {
    const worker = {
      terminate,
      onmessage: (_event: unknown) => undefined,
      postMessage(text: string) {
        received.push(text);
        if (text !== 'slow') worker.onmessage({ data: 'done' });
      },
    };
    return worker as never;
  }, 60_000);

  const controller = new AbortController();
  const results = Promise.all([call('slow', controller.signal), call('waiting', controller.signal), call('next')]);
  await vi.waitFor(() => expect(received).toEqual(['slow']));
  controller.abort();

  expect(await results).toEqual(['unfinished', 'unfinished', 'done']);
  expect(received).toEqual(['slow', 'next']);
  expect(terminate).toHaveBeenCalledOnce();
});
