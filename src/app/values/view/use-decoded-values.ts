/** Decodes the values of a comparison that the user has opened, with the custom formats of their paths. */

import { computed, watch } from 'vue';
import { areBytesEqual } from '#core/base/bytes.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isCallCancelledError, toUiFailure } from '../../shared/view/stores/backend.ts';
import { toRawText } from './hex-text.ts';
import { getDecoderKey, useCustomFormatsStore } from './stores/custom-formats.ts';

type Bytes = Uint8Array<ArrayBuffer>;

/** The znode whose path selects the format of a value. */
export interface ValueOrigin {
  readonly connectionId: string;
  readonly path: string;
  /** The format that the user chose for this znode, or null for none. */
  readonly chosenFormatId?: string | null | undefined;
}

export interface StoredValue {
  readonly origin: ValueOrigin | undefined;
  readonly data: Uint8Array | null;
}

interface DecodedSide {
  readonly data: Uint8Array | null;
  readonly formatName?: string;
  readonly failure?: Failure;
}

/** A reload of the history returns the same bytes in new arrays, which must not run the commands again. */
const isSameItem = (a: unknown, b: unknown): boolean =>
  a === b || (a instanceof Uint8Array && b instanceof Uint8Array && areBytesEqual(a, b));

const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, at) => isSameItem(item, b[at]));

/** @param getValues Other values cancel the running command, and so does hiding the component. */
export function useDecodedValues(getValues: () => readonly StoredValue[]) {
  const { t } = useText();
  const formats = useCustomFormatsStore();
  const { result, load, clear } = useRequest<readonly DecodedSide[]>();
  const values = computed(() =>
    getValues().map(({ origin, data }) => ({
      data,
      path: origin?.path ?? '',
      format:
        origin && data?.length ? formats.find(origin.connectionId, origin.path, origin.chosenFormatId) : undefined,
    })),
  );
  const names = computed(() => [...new Set(values.value.flatMap(({ format }) => format?.name ?? []))]);

  async function decodeSide({ path, format, data }: (typeof values.value)[number], signal: AbortSignal) {
    if (format === undefined) return { data };
    try {
      const decoded = await formats.decode(format.id, path, data as Bytes, signal);
      return { data: decoded, formatName: format.name };
    } catch (error) {
      if (signal.aborted && isCallCancelledError(error)) throw error;
      return { data: toRawText(data as Bytes), failure: toUiFailure(error) };
    }
  }

  const inputs = computed<readonly unknown[]>((previous) => {
    const current = values.value.flatMap(({ path, data, format }) => [path, data, format && getDecoderKey(format)]);
    return previous !== undefined && isSameList(previous, current) ? previous : current;
  });
  watch(
    [inputs, useIsOnScreen()],
    ([current, isShown], [previous]) => {
      if (current === previous && result.value !== null) return;
      clear();
      if (isShown && names.value.length > 0)
        void load((signal) => Promise.all(values.value.map((each) => decodeSide(each, signal))));
    },
    { immediate: true },
  );

  /** The label says whether the data is decoded or raw. It is empty if no format applies. */
  function addLabel({ data, formatName: name, failure }: DecodedSide) {
    if (failure || (name === undefined && formats.failure && data?.length))
      return { data, label: t('value.custom.raw') };
    return { data, label: name === undefined ? '' : t('value.custom.decodedWith', { name }) };
  }

  const isDecoding = computed(() => formats.isLoading || (names.value.length > 0 && result.value === null));
  const sides = computed(() => result.value?.map(addLabel) ?? values.value.map(({ data }) => addLabel({ data })));
  const getData = (at: number) => (isDecoding.value ? null : (sides.value[at]?.data ?? null));
  return {
    sides,
    /** The two values to compare. They are null while a command decodes them. */
    values: computed(() => [getData(0), getData(1)] as const),
    /** The props of `CustomFormatStatus`, or null if no format applies. */
    status: computed(() =>
      names.value.length === 0
        ? null
        : {
            name: names.value.join(t('common.comma')),
            isDecoding: isDecoding.value,
            failure: result.value?.find(({ failure }) => failure)?.failure,
          },
    ),
  };
}
