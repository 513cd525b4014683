/** Tests what a conflict says about its merge. */

import { flushPromises } from '@vue/test-utils';
import { expect, test } from 'vitest';
import { h, shallowRef } from 'vue';
import MergeOffer from '#app/explorer/view/dialogs/MergeOffer.vue';
import { mapSides, type Sides } from '#app/values/core/merge/conflict.ts';
import type { MergedValue } from '#app/values/view/merge-values.ts';
import { toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, findControl, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function openOffer(texts: Sides<string>, isSecret = false) {
  const sides = shallowRef(mapSides(texts, toUtf8Bytes));
  const merged: string[] = [];
  const onMerge = ({ data }: MergedValue) => merged.push(new TextDecoder().decode(data));

  const { show } = await openWindow();
  await show(() => h(MergeOffer, { path: '/app', sides: sides.value, within: undefined, isSecret, onMerge }));
  return { sides, merged };
}

test.each([
  ['db:\n  host: VALUE\n', false, 'See “db.host”, at line 2 of the original.'],
  ['{"db":{"host":"VALUE"}}', false, 'See “db.host”.'],
  ['{"credentials":{"ann":"VALUE"}}', false, 'See “credentials”.'],
  ['db:\n  host: VALUE\n', true, 'See line 2 of the original.'],
])('a conflict in %j says why and where, but names nothing that is masked', async (text, isSecret, position) => {
  const texts = mapSides(['a', 'b', 'c'], (value) => text.replace('VALUE', value));
  await openOffer(texts, isSecret);

  await waitForText(`The changes cannot be merged, because both sides changed the same setting. ${position}`);
  expect(document.querySelector('.note-bar button')).toBeNull();
});

test('a click right after typing merges the newest text', async () => {
  const { sides, merged } = await openOffer(['a=1\nb=1', 'a=2\nb=1', 'a=1\nb=2']);
  await findControl('Merge changes');

  sides.value = [sides.value[0], toUtf8Bytes('a=23\nb=1'), sides.value[2]];
  await flushPromises();
  await click('Merge changes');

  await waitFor(() => expect(merged).toEqual(['a=23\nb=2']));
});
