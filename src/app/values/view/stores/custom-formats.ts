/** The user's custom formats, and the calls that run their commands. */

import { defineStore } from 'pinia';
import { computed, shallowReactive, shallowRef } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { getBackend, onHostReconnect, toUiFailure } from '#app/shared/view/stores/backend.ts';
import type { CustomFormat, CustomFormatDraft } from '../../contract/custom-formats.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

export type { CustomFormat, CustomFormatDraft };
type Bytes = Uint8Array<ArrayBuffer>;
type FormatRules = typeof import('../../core/custom-formats.ts');

/** Results with the same key come from the same command. */
export const getDecoderKey = ({ id, decoder }: CustomFormat): string => `${id} ${decoder}`;

/** Mirrors the backend's list. The matcher of paths is large, so it is loaded only if there is a format. */
function useFormatList() {
  const loaded = shallowRef<{ formats: readonly CustomFormat[]; rules: FormatRules } | null>(null);
  const canDefine = shallowRef<boolean | null>(isViewer() ? false : null);
  const failure = shallowRef<Failure | null>(null);
  let loading = Promise.resolve();

  async function load(): Promise<void> {
    if (isViewer()) return;
    try {
      const { formats, ...reply } = await getBackend().call('customFormats.list', {});
      loaded.value = formats.length === 0 ? null : { formats, rules: await import('../../core/custom-formats.ts') };
      canDefine.value = reply.canDefine;
      failure.value = null;
    } catch (error) {
      failure.value = toUiFailure(error);
    }
  }
  const reload = (): Promise<void> => (loading = loading.then(load));

  getBackend().on('customFormats.changed', () => void reload());
  onHostReconnect(() => void reload());
  loading = load();
  return { loaded, canDefine, failure, reload, whenLoaded: () => (failure.value === null ? loading : reload()) };
}

/** Returns the decoded text as UTF-8. @throws ApiError */
async function decode(id: string, path: string, data: Bytes, signal?: AbortSignal): Promise<Bytes> {
  const { text } = await getBackend().call('customFormats.decode', { id, path, data }, signal && { signal });
  return new TextEncoder().encode(text);
}

/** Returns the bytes to store, and the UTF-8 text that they decode to. @throws ApiError */
async function encode(id: string, path: string, text: string, signal?: AbortSignal) {
  const reply = await getBackend().call('customFormats.encode', { id, path, text }, signal && { signal });
  return { stored: reply.data, data: new TextEncoder().encode(reply.decodedText) };
}

export const useCustomFormatsStore = defineStore('customFormats', () => {
  const connections = useConnectionsStore();
  const { loaded, canDefine, failure, reload, whenLoaded } = useFormatList();
  const getProfileId = (connectionId: string): string | null => connections.byId.get(connectionId)?.profileId ?? null;

  const list = (connectionId: string): readonly CustomFormat[] =>
    loaded.value?.rules.listConnectionFormats(loaded.value.formats, getProfileId(connectionId)) ?? [];

  const get = (connectionId: string, id: string | null | undefined): CustomFormat | undefined =>
    list(connectionId).find((format) => format.id === id);

  /** Returns the format of a znode. `chosenId` overrides the paths, and null switches the format off. */
  function find(connectionId: string, path: string, chosenId?: string | null): CustomFormat | undefined {
    if (chosenId === null || loaded.value === null) return undefined;
    const { formats, rules } = loaded.value;
    return (
      get(connectionId, chosenId) ?? rules.findFormatForPath(formats, getProfileId(connectionId), path) ?? undefined
    );
  }

  return {
    /** Whether this user may define formats. It is null until the list has loaded. */
    canDefine,
    /** Whether the first list has not arrived yet. Until then, `find` cannot know a znode's format. */
    isLoading: computed(() => canDefine.value === null && failure.value === null),
    /** Why the latest list could not be loaded. A znode for which `find` returns nothing may then have a format. */
    failure,
    /** Waits for the list. After a failure, it loads the list again. */
    whenLoaded,
    /** The values whose commands are running for a save. */
    encodings: shallowReactive(new Set<{ connectionId: string; path: string; name: string }>()),
    list,
    get,
    find,
    /** Whether a summary of these stored values shows other bytes than the znode's editor would. */
    isRaw: (
      connectionId: string,
      path: string,
      values: readonly (Uint8Array | null | undefined)[],
      chosenId?: string | null,
    ): boolean => values.some((data) => data?.length) && find(connectionId, path, chosenId ?? undefined) !== undefined,
    decode,
    encode,
    tryDecoder: async (params: { name: string; decoder: string; path: string; data: Bytes }, signal: AbortSignal) =>
      (await getBackend().call('customFormats.try', params, { signal })).text,
    async save(draft: CustomFormatDraft): Promise<CustomFormat> {
      const saved = await getBackend().call('customFormats.save', draft);
      await reload();
      return saved;
    },
    async remove(id: string): Promise<void> {
      await getBackend().call('customFormats.remove', { id });
      await reload();
    },
  };
});
