/** Validates the connection form, and decides which of its errors are shown. */

import { computed, reactive, ref } from 'vue';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { formatAddress } from '#core/model/server-address.ts';
import { usePathValidator } from '../../shared/view/i18n/use-path-validator.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { getQualifiedProfileName } from '../contract/profile-name.ts';
import { validateProfileForm, type ProfileForm } from './profile-form.ts';
import { useProfilesStore } from './stores/profiles.ts';

function listServers(connectString: string): string | undefined {
  const parsed = tryParseConnectString(connectString);
  return parsed.ok ? parsed.target.servers.map(formatAddress).join(',') : undefined;
}

export function useProfileFieldValidation(form: ProfileForm) {
  const { t } = useText();
  const profiles = useProfilesStore();
  /** A connection that already shares its name may keep it, so that its other settings can be edited. */
  const takenNames = computed(() => {
    const names = new Set(profiles.profiles.map(getQualifiedProfileName));
    const saved = profiles.byId(form.id ?? '');
    if (saved !== undefined) names.delete(getQualifiedProfileName(saved));
    return names;
  });
  /** The servers of a local ensemble, which assigns their ports itself. It is undefined for any other connection. */
  const fixedServers = computed(() => {
    const saved = profiles.byId(form.id ?? '');
    return saved?.labId == null ? undefined : listServers(saved.connectString);
  });
  const problems = computed(() => {
    const found = new Map(validateProfileForm(form, takenNames.value));
    const servers = fixedServers.value;
    if (servers !== undefined && (listServers(form.connectString) ?? servers) !== servers)
      found.set('connectString', { key: 'connection.problem.fixedServers', params: { servers } });
    return found;
  });
  /**
   * The fields that the user has visited and left. Until the user tries to save, errors are shown only for these
   * fields.
   */
  const touched = reactive(new Set<string>());
  const attempted = ref<boolean>(false);
  const pathProblem = usePathValidator();

  function problem(field: string): string | undefined {
    const found = problems.value.get(field);
    if (found === undefined || (!attempted.value && !touched.has(field))) return undefined;
    const { key, params } = found;
    return key === 'connection.problem.chroot'
      ? t(key, { why: pathProblem(String(params?.['why'])) ?? '' })
      : t(key, params);
  }

  return { takenNames, problems, touched, attempted, problem };
}
