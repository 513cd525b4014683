/** Keeps plain text from being written unnoticed to a path of a custom format. Every save of a value calls this first. */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { ask } from './mask-questions.ts';
import { useCustomFormatsStore } from './stores/custom-formats.ts';

interface ValueToWrite {
  readonly path: string;
  readonly data: Uint8Array | null;
  /** The format that will encode the data. */
  readonly formatId?: string | undefined;
}

/** Returns the warning for a review, which then replaces the question. The formats must have loaded. */
export function describeUnencoded(connectionId: string, values: readonly ValueToWrite[]): string | undefined {
  const formats = useCustomFormatsStore();
  const unencoded = values.filter(({ data, formatId }) => formatId === undefined && data?.length);
  const bypassed = unencoded.flatMap(({ path }) => {
    const format = formats.find(connectionId, path);
    return format === undefined ? [] : { path, name: format.name };
  });
  const [first] = bypassed;
  const isUnknown = formats.failure !== null && unencoded.length > 0;
  if (first === undefined && !isUnknown) return undefined;
  const kind = first === undefined ? 'unknown' : bypassed.length === 1 ? 'one' : 'many';
  return useText().t(`value.custom.unencoded.${kind}`, { ...first, n: bypassed.length });
}

/** Resolves to whether the save may proceed. It asks once, and only if data may bypass the format of its path. */
export async function confirmUnencoded(connectionId: string, values: readonly ValueToWrite[]): Promise<boolean> {
  const { t } = useText();
  await useCustomFormatsStore().whenLoaded();
  const text = describeUnencoded(connectionId, values);
  if (text === undefined) return true;
  return ask({
    title: t('value.custom.unencoded.title'),
    text,
    confirm: t('value.custom.unencoded.confirm'),
    cancel: t('review.back'),
  });
}
