/** The ACL section of a dialog that creates a znode. It follows the typed path and previews what will be written. */

import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import type { Acl } from '../../../model/acl.ts';
import { inheritAcl, listCertainIdentities } from '../../../model/inherited-acl.ts';
import type { Stat } from '../../../model/stat.ts';
import { isBlocked } from '../../stores/acl.ts';
import { failureOf } from '../../stores/backend.ts';
import { readCreatePlan, type CreatePlan, type NewNodeAcls } from '../../stores/create-plan.ts';
import { ACL_TEMPLATES } from './acl-templates.ts';
import { EMPTY_PREVIEW, findPreviousAcl, previewAcl, type KnownAcl } from './new-node-acl.ts';

const CHOICES = ['previous', 'inherit', 'open', 'readOnly', 'creator', 'own'] as const;
export type AclChoice = (typeof CHOICES)[number];

export interface NewNodeAclOptions {
  readonly connectionId: string;
  /** Null while the typed path is invalid. */
  readonly parent: () => string | null;
  readonly createsParents: () => boolean;
  /** The znode that is being recreated: its last stat, and the ACL that its tab shows. */
  readonly deleted?: { readonly path: string; readonly stat: Stat; readonly shown: KnownAcl | null } | undefined;
}

export type NewNodeAclForm = ReturnType<typeof useNewNodeAcl>;

export function useNewNodeAcl(options: NewNodeAclOptions) {
  const { connectionId, deleted } = options;
  const { plan, failure, refresh } = useCreatePlan(options);
  const choices = CHOICES.filter((each) => each !== 'previous' || deleted !== undefined);
  const choice = ref<AclChoice>(deleted === undefined ? 'inherit' : 'previous');
  const ownAcl = shallowRef<readonly Acl[]>([]);
  const edited = ref<boolean>(false);
  const accepted = ref<boolean>(false);

  const selected = computed(() => {
    if (choice.value === 'inherit' || choice.value === 'previous') return choice.value;
    return choice.value === 'own' ? ownAcl.value : ACL_TEMPLATES[choice.value];
  });
  const preview = computed(() => {
    if (plan.value === null) return EMPTY_PREVIEW;
    const previous = deleted === undefined ? null : findPreviousAcl(plan.value, deleted.stat, deleted.shown);
    return previewAcl({ plan: plan.value, choice: selected.value, createsParents: options.createsParents(), previous });
  });
  const hasWarnings = computed(() => preview.value.warnings.length > 0);
  const identities = computed(
    () => plan.value?.identities.reported?.map(({ scheme, id }) => `${scheme}:${id}`) ?? null,
  );
  const request = computed<NewNodeAcls>(() => {
    const acceptParentFallback = accepted.value;
    // The service resolves an inherited ACL itself, so a fast Enter does not have to wait for the preview.
    if (selected.value === 'inherit') return { acl: null, acceptParentFallback };
    const acl = selected.value === 'previous' ? (preview.value.acl ?? []) : selected.value;
    return { acl: [...acl], acceptParentFallback };
  });
  const ready = computed(() => {
    const { problem, needsConsent } = preview.value;
    if (problem !== null || (needsConsent && !accepted.value)) return false;
    const { acl } = request.value;
    return acl === null || (choice.value === 'own' ? !isBlocked(acl, identities.value) : acl.length > 0);
  });

  /** Custom entries start from the ACL on screen, and never from an open one that the user did not choose. */
  function choose(next: AclChoice): void {
    if (next === 'own' && !edited.value) ownAcl.value = preview.value.acl ?? suggestEntries(plan.value);
    choice.value = next;
  }

  function edit(acl: readonly Acl[]): void {
    ownAcl.value = acl;
    edited.value = true;
  }

  // The user accepts one particular ACL for the parents.
  watch([options.parent, () => JSON.stringify(preview.value.parentAcl)], () => (accepted.value = false));

  const state = { connectionId, plan, failure, choices, choice, ownAcl, edited, accepted, identities };
  return { ...state, preview, hasWarnings, request, ready, choose, edit, refresh };
}

function suggestEntries(plan: CreatePlan | null): readonly Acl[] {
  const inherited = plan && inheritAcl(plan.ancestorAcl, listCertainIdentities(plan.identities));
  return (inherited?.kind === 'known' ? inherited.acl : inherited?.fallback) ?? ACL_TEMPLATES.creator;
}

function useCreatePlan({ connectionId, parent, deleted }: NewNodeAclOptions) {
  const plan = shallowRef<CreatePlan | null>(null);
  const failure = shallowRef<Failure | null>(null);
  let latest = 0;

  async function refresh(): Promise<void> {
    const ticket = ++latest;
    const path = parent();
    failure.value = null;
    if (path === null) {
      plan.value = null;
      return;
    }
    try {
      const read = await readCreatePlan({ connectionId, parent: path, ...(deleted && { deleted: deleted.path }) });
      if (ticket === latest) plan.value = read;
    } catch (thrown) {
      if (ticket !== latest) return;
      plan.value = null;
      failure.value = failureOf(thrown);
    }
  }

  // The previous plan stays until the next one arrives, so that the dialog does not jump with every key.
  watch(parent, refresh, { immediate: true });
  onScopeDispose(() => latest++);
  return { plan, failure, refresh };
}
