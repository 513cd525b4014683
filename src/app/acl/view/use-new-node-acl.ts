/**
 * Holds the state of the ACL section in a dialog that creates a znode. While the user types the path, it updates a
 * preview of the ACLs that the new znode and its missing parents will get.
 */

import { computed, ref, shallowRef, watch, type Ref } from 'vue';
import { hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { listConfirmedSessionIdentities } from '#core/model/acl-rights.ts';
import { inheritAcl } from '#core/model/inherited-acl.ts';
import type { Stat } from '#core/model/stat.ts';
import { hasBlockingAclProblem } from './stores/acl.ts';
import {
  readNodeCreatePlan,
  type NodeCreatePlan,
  type ZnodeCreateAclParams,
} from '../../znodes/view/stores/create-plan.ts';
import { useLoginQuestionsStore } from './stores/login-questions.ts';
import { ACL_TEMPLATES } from './acl-templates.ts';
import {
  EMPTY_NEW_NODE_ACL_PREVIEW,
  findDeletedNodeAcl,
  previewNewNodeAcl,
  type LastKnownAcl,
} from './new-node-acl.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';

const CHOICES = ['previous', 'inherit', 'open', 'readOnly', 'creator', 'own'] as const;
/**
 * An ACL option in the dialog that creates a znode. When a deleted znode is recreated, `previous` selects the ACL that
 * it had. If that ACL is unknown, the choice is `none` instead, and the user must select another option.
 */
export type NewNodeAclChoice = (typeof CHOICES)[number] | 'none';

export interface NewNodeAclOptions {
  readonly connectionId: string;
  /** Returns the parent path, or null while the typed path is invalid. */
  readonly parent: () => string | null;
  readonly createsParents: () => boolean;
  /**
   * Set if a deleted znode is being recreated. It holds the znode's path, its last Stat, and the ACL that is still
   * shown in the ACL tab.
   */
  readonly deleted?:
    | { readonly path: string; readonly stat: Pick<Stat, 'czxid' | 'aversion'>; readonly shown: LastKnownAcl | null }
    | undefined;
}

export type NewNodeAclForm = ReturnType<typeof useNewNodeAcl>;

export function useNewNodeAcl(options: NewNodeAclOptions) {
  const { connectionId, deleted } = options;
  const { plan, failure, refresh } = useCreatePlan(options);
  const picked = ref<(typeof CHOICES)[number]>(deleted === undefined ? 'inherit' : 'previous');
  const { previous, choices, choice } = useChoices(plan, picked, deleted);
  const loginQuestions = useLoginQuestionsStore();
  const ownAcl = shallowRef<readonly Acl[]>([]);
  const edited = ref<boolean>(false);
  const accepted = ref<boolean>(false);

  const selected = computed(() => {
    if (picked.value === 'inherit' || picked.value === 'previous') return picked.value;
    return picked.value === 'own' ? ownAcl.value : ACL_TEMPLATES[picked.value];
  });
  const preview = computed(() => {
    if (plan.value === null) return EMPTY_NEW_NODE_ACL_PREVIEW;
    const createsParents = options.createsParents();
    return previewNewNodeAcl({ plan: plan.value, choice: selected.value, createsParents, previous: previous.value });
  });
  const hasWarnings = computed(() => preview.value.warnings.length > 0 || preview.value.needsConsent);
  const identities = computed(
    () => plan.value?.identities.reported?.map(({ scheme, id }) => `${scheme}:${id}`) ?? null,
  );
  const request = computed<ZnodeCreateAclParams>(() => {
    const previousParents = plan.value?.previousParents;
    const parents = { acceptParentFallback: accepted.value, ...(previousParents && { previousParents }) };
    // For an inherited ACL, send null. The backend then looks up the ACL itself, so the user can submit the form before
    // the preview has loaded.
    if (selected.value === 'inherit') return { acl: null, ...parents };
    const acl = selected.value === 'previous' ? (preview.value.acl ?? []) : selected.value;
    return { acl: [...acl], ...parents };
  });
  /** The entries that the user has chosen, as opposed to those of an existing znode. */
  const chosenAcl = computed(() => (typeof selected.value === 'string' ? [] : selected.value));
  const ready = computed(() => {
    if (!loginQuestions.areAnswered(chosenAcl.value, plan.value?.identities ?? null)) return false;
    const { problem, needsConsent } = preview.value;
    if (problem !== null || (needsConsent && !accepted.value)) return false;
    const { acl } = request.value;
    return acl === null || (choice.value === 'own' ? !hasBlockingAclProblem(acl, identities.value) : acl.length > 0);
  });

  /**
   * Selects where the new znode's ACL comes from. When the user switches to a custom ACL, the editor starts with the
   * entries that are currently displayed. The editor never starts with an open ACL unless the user selected one.
   */
  function choose(next: NewNodeAclChoice): void {
    if (next === 'own' && !edited.value) ownAcl.value = preview.value.acl ?? suggestEntries(plan.value);
    if (next !== 'none') picked.value = next;
  }

  function edit(acl: readonly Acl[]): void {
    ownAcl.value = acl;
    picked.value = 'own';
    edited.value = true;
  }

  // The user accepted specific ACLs for the missing parents, so ask again when those ACLs change.
  watch([options.parent, () => JSON.stringify(preview.value.parents)], () => (accepted.value = false));

  const state = { connectionId, plan, failure, choices, choice, ownAcl, chosenAcl, edited, accepted, identities };
  return { ...state, preview, hasWarnings, request, ready, choose, edit, refresh };
}

function useChoices(
  plan: Ref<NodeCreatePlan | null>,
  picked: Ref<NewNodeAclChoice>,
  deleted: NewNodeAclOptions['deleted'],
) {
  const previous = computed(() =>
    deleted === undefined || plan.value === null ? null : findDeletedNodeAcl(plan.value, deleted.stat, deleted.shown),
  );
  const isUnknown = computed(() => plan.value !== null && (previous.value === null || hasMaskedDigest(previous.value)));
  const replaceUnknown = (each: NewNodeAclChoice): NewNodeAclChoice =>
    each === 'previous' && isUnknown.value ? 'none' : each;
  const offered = CHOICES.filter((each) => each !== 'previous' || deleted !== undefined);
  const choices = computed(() => offered.map(replaceUnknown));
  return { previous, choices, choice: computed(() => replaceUnknown(picked.value)) };
}

function suggestEntries(plan: NodeCreatePlan | null): readonly Acl[] {
  const inherited = plan && inheritAcl(plan.ancestorAcl, listConfirmedSessionIdentities(plan.identities));
  return (inherited?.kind === 'known' ? inherited.acl : inherited?.fallback) ?? ACL_TEMPLATES.creator;
}

function useCreatePlan({ connectionId, parent, deleted }: NewNodeAclOptions) {
  const { result: plan, failure, load, clear } = useRequest<NodeCreatePlan>();

  async function refresh(): Promise<void> {
    const path = parent();
    if (path === null) clear();
    else
      await load(() => readNodeCreatePlan({ connectionId, parent: path, ...(deleted && { deleted: deleted.path }) }));
  }

  // When the parent path changes, request a new preview (`plan`). The old preview stays visible until the new one
  // arrives, so that the dialog's layout does not jump on every keystroke.
  watch(parent, refresh, { immediate: true });
  return { plan, failure, refresh };
}
