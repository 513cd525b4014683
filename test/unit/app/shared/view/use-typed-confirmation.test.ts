import { expect, test } from 'vitest';
import { nextTick, ref } from 'vue';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';

test('a typed name confirms only the question for which it was typed', async () => {
  const question = ref<{ name: string; connectionName: string } | undefined>();
  const { typedName, isConfirmed } = useTypedConfirmation(() => question.value);
  async function ask(name: string | undefined): Promise<boolean> {
    question.value = name === undefined ? undefined : { name, connectionName: 'orders' };
    await nextTick();
    return isConfirmed.value;
  }

  expect(await ask('app')).toBe(false);
  typedName.value = 'app';
  expect(await ask('app')).toBe(true);
  expect(await ask(undefined)).toBe(true);
  expect([await ask('app'), typedName.value]).toEqual([false, '']);
});
