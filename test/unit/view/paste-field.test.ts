/** Pasting into the field of servers: what stands there afterwards. */

import { expect, test } from 'vitest';
import { reactive } from 'vue';
import { PROFILE_DEFAULTS } from '../../../src/app/contract/connections.ts';
import { formOf } from '../../../src/app/view/components/connection/draft-form.ts';
import { usePasted } from '../../../src/app/view/components/connection/use-pasted.ts';

const two = 'zk-1:2181,zk-2:2181';

/** A text field as browsers have it: what is pasted replaces what is selected, unless the page does it itself. */
function fieldOf(id: string | null = null) {
  const form = reactive(formOf({ ...PROFILE_DEFAULTS, id, auth: [] }, []));
  const pasted = usePasted(form);
  function paste(text: string, start = form.connectString.length, end = start): string {
    const target = {
      value: form.connectString,
      selectionStart: start,
      selectionEnd: end,
      select: () => Object.assign(target, { selectionStart: 0, selectionEnd: target.value.length }),
    };
    let prevented = false;
    pasted.onPaste({
      target,
      clipboardData: { getData: () => text },
      preventDefault: () => (prevented = true),
    } as unknown as ClipboardEvent);
    if (!prevented)
      form.connectString =
        target.value.slice(0, target.selectionStart) + text + target.value.slice(target.selectionEnd);
    return form.connectString;
  }
  return { form, paste, undo: pasted.undo };
}

test('servers replace the suggestion of a new connection whole, wherever the caret is', () => {
  expect(fieldOf().paste(two)).toBe(two);
  expect(fieldOf().paste(two, 0)).toBe(two);
  expect(fieldOf().paste(two, 0, 9)).toBe(two);
  expect(fieldOf().paste('zk-1')).toBe('zk-1');
  expect(fieldOf().paste(`${two}\n`)).toBe(two);
});

test('a port over the selected port, and a path at the end, are no servers', () => {
  expect(fieldOf().paste('2182', 10, 14)).toBe('127.0.0.1:2182');
  expect(fieldOf().paste('/kafka')).toBe('127.0.0.1:2181/kafka');
});

test('in a field that was edited they go in at the caret, also when it reads as before', () => {
  const { form, paste } = fieldOf();
  form.connectString = '127.0.0.1:2181,';
  expect(paste(two)).toBe(`127.0.0.1:2181,${two}`);
  form.connectString = '127.0.0.1:2181';
  expect(paste(`,${two}`)).toBe(`127.0.0.1:2181,${two}`);
  form.connectString = '127.0.0.1:2181';
  expect(paste(`${two},`, 0)).toBe(`${two},127.0.0.1:2181`);
  form.connectString = 'zk-0:2181,';
  expect(paste('zk-1:2181 zk-2:2181')).toBe('zk-0:2181,zk-1:2181 zk-2:2181');
});

test('a saved connection has no suggestion', () => {
  expect(fieldOf('p1').paste(two, 0, 0)).toBe(`${two}127.0.0.1:2181`);
});

test('settings are taken into the form, and the suggestion is one again when that is undone', () => {
  const { form, paste, undo } = fieldOf();
  expect(paste('zookeeper.connect=zk:2181')).toBe('zk:2181');
  undo();
  expect(form.connectString).toBe('127.0.0.1:2181');
  expect(paste(two)).toBe(two);
});
