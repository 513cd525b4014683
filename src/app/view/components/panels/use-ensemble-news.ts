/** What an ensemble says of its servers and the saved connection does not, and what can be done about it. */

import { computed, onScopeDispose, watch, type ComputedRef } from 'vue';
import type { EnsembleNews } from '../../../contract/connections.ts';
import { sayOnce } from '../../base/said-once.ts';
import { useText } from '../../i18n/use-text.ts';
import { useClusterStore } from '../../stores/cluster.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { draftOf, useProfilesStore } from '../../stores/profiles.ts';
import { useToastsStore } from '../../stores/toasts.ts';

export interface EnsembleNewsUse {
  readonly news: ComputedRef<EnsembleNews | undefined>;
  /** In words; empty where there is nothing to say. */
  readonly unknown: ComputedRef<string>;
  /** Opens the settings of the connection with a line for each name, and its address where the servers tell it. */
  readonly enterAddresses: () => Promise<void>;
  /** Saves the servers as they are now. */
  readonly takeOver: () => Promise<void>;
}

export function useEnsembleNews(connectionId: () => string): EnsembleNewsUse {
  const { t, count } = useText();
  const connections = useConnectionsStore();
  const profiles = useProfilesStore();
  const cluster = useClusterStore();
  const dialogs = useDialogsStore();
  const toasts = useToastsStore();

  const connection = computed(() => connections.byId.get(connectionId()));
  const profile = computed(() => profiles.byId(connection.value?.profileId ?? ''));
  // Without a saved connection there is nothing to differ from, or to write to.
  const news = computed(() => (profile.value === undefined ? undefined : connection.value?.ensemble));
  const unknown = computed(() => {
    const names = news.value?.unknownNames ?? [];
    return names.length === 0
      ? ''
      : count('panels.clusterPanel.news.unknown', names.length, { names: names.join(t('common.list')) });
  });

  async function enterAddresses(): Promise<void> {
    try {
      const places = await cluster.places(connectionId());
      if (profile.value === undefined) return;
      const { access } = profile.value;
      dialogs.editProfile(profile.value, { access: { ...access, addresses: [...access.addresses, ...places] } }, true);
    } catch (thrown) {
      toasts.fail(t('panels.clusterPanel.news.enterFailed'), thrown, connectionId());
    }
  }

  async function takeOver(): Promise<void> {
    const connectString = news.value?.connectString;
    if (profile.value === undefined || connectString == null) return;
    try {
      await profiles.save({ ...draftOf(profile.value), connectString });
      toasts.say(t('panels.clusterPanel.news.takenOver'), 'success', undefined, connectionId());
    } catch (thrown) {
      toasts.fail(t('panels.clusterPanel.news.takeOverFailed'), thrown, connectionId());
    }
  }

  return { news, unknown, enterAddresses, takeOver };
}

/** Says once for each connection, and again when they are others, that names of its servers lead nowhere from here. */
export function useUnknownNamesNote(connectionId: () => string): void {
  const { t } = useText();
  const toasts = useToastsStore();
  const connections = useConnectionsStore();
  const { news, unknown, enterAddresses } = useEnsembleNews(connectionId);
  let shown: number | null = null;
  const dismiss = (): void => {
    if (shown !== null) toasts.dismiss(shown);
    shown = null;
  };
  watch(
    unknown,
    (text) => {
      dismiss();
      const profileId = connections.byId.get(connectionId())?.profileId ?? '';
      if (text === '' || !sayOnce(`names.${profileId}`, (news.value?.unknownNames ?? []).join())) return;
      const action = { label: t('panels.clusterPanel.news.enter'), run: () => void enterAddresses() };
      shown = toasts.note(t('panels.clusterPanel.news.unknownNote', { unknown: text }), action, connectionId());
    },
    { immediate: true },
  );
  onScopeDispose(dismiss);
}
