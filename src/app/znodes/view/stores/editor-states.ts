/**
 * Holds one kind of editor state, such as data or ACL, for each open znode. A state combines the user's draft with the
 * results of a subscription. It exists as long as a view uses it or its tab is open, so no view can outlive its state.
 */

import { effectScope, onScopeDispose, shallowReactive, shallowRef, type ShallowRef } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { SubscriptionParam } from '#app/subscriptions/contract/subscriptions.ts';
import { toTabKey, type TabRef } from '#app/workbench/view/editor-groups.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { deleteFromMapRef, setInMapRef } from '#app/shared/view/stores/map-ref.ts';
import { onTabClosed } from '#app/workbench/view/stores/closed-tabs.ts';
import { onConnectionClosed } from '#app/connections/view/stores/connection-state.ts';
import { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

export interface EditorStateRules<State, Value> {
  readonly create: (connectionId: string, path: string) => State;
  readonly read: (params: TabRef & { readonly subscription: SubscriptionParam }, signal: AbortSignal) => Promise<Value>;
  readonly applyShown?: (state: State) => State;
  readonly applyValue: (state: State, value: Value) => State;
  readonly applyFailure: (state: State, failure: Failure) => State;
  /** Returns the state for the new location of a moved znode, or null if the state has no draft. */
  readonly applyMove: (state: State, from: TabRef, to: TabRef) => State | null;
}

interface OpenEditor<State, Value> extends TabRef {
  readonly state: ShallowRef<State>;
  readonly subscription: ZnodeSubscription<Value>;
  readonly views: Set<{ readonly isShown: () => boolean }>;
}

/** Create this in a store's setup. */
export class EditorStates<State, Value> {
  readonly #rules: EditorStateRules<State, Value>;
  readonly #workbench = useWorkbenchStore();
  readonly #editors = shallowRef<ReadonlyMap<string, OpenEditor<State, Value>>>(new Map());

  constructor(rules: EditorStateRules<State, Value>) {
    this.#rules = rules;
    // This discards the draft. The workbench has already asked the user to confirm.
    onTabClosed((connectionId, path) => this.#dropIfUnused({ connectionId, path }));
    onConnectionClosed((closedId) => {
      for (const editor of this.#editors.value.values()) if (editor.connectionId === closedId) this.#drop(editor);
    });
  }

  readonly doc = (connectionId: string, path: string): State | null =>
    this.#editors.value.get(toTabKey({ connectionId, path }))?.state.value ?? null;

  readonly subscriptionOf = (connectionId: string, path: string): ZnodeSubscription<Value> | undefined =>
    this.#editors.value.get(toTabKey({ connectionId, path }))?.subscription;

  /** Does nothing if the znode is not open. */
  readonly change = (connectionId: string, path: string, step: (state: State) => State): void => {
    const state = this.#editors.value.get(toTabKey({ connectionId, path }))?.state;
    if (state !== undefined) state.value = step(state.value);
  };

  /** Reads an open znode again. The result never replaces a draft. */
  readonly refresh = async (connectionId: string, path: string): Promise<void> =>
    this.subscriptionOf(connectionId, path)?.refresh();

  /** Gives the draft of a moved znode to its new location. */
  readonly moveDraft = (from: TabRef, to: TabRef): void => {
    const before = this.doc(from.connectionId, from.path);
    const moved = before === null ? null : this.#rules.applyMove(before, from, to);
    if (moved !== null) this.restore(to, moved);
  };

  /** Gives a tab a state with a draft, and reads the znode to check it for conflicts. */
  readonly restore = ({ connectionId, path }: TabRef, restored: State): void => {
    const { state, subscription } = this.ensure(connectionId, path);
    state.value = restored;
    void subscription.refresh();
  };

  /** Opens a znode until the current effect scope ends, and follows the server while `isShown` returns true. */
  readonly use = (connectionId: string, path: string, isShown: () => boolean): ZnodeSubscription<Value> => {
    const editor = this.ensure(connectionId, path);
    const view = { isShown };
    editor.views.add(view);
    onScopeDispose(() => {
      editor.views.delete(view);
      this.#dropIfUnused(editor);
    });
    return editor.subscription;
  };

  /** Creates the state for a tab whose view may not have been rendered yet. */
  ensure(connectionId: string, path: string): OpenEditor<State, Value> {
    const key = toTabKey({ connectionId, path });
    // The detached scope lets the subscription outlive the view that first uses it.
    const editor = this.#editors.value.get(key) ?? effectScope(true).run(() => this.#create(connectionId, path));
    if (!this.#editors.value.has(key)) setInMapRef(this.#editors, key, editor as OpenEditor<State, Value>);
    return editor as OpenEditor<State, Value>;
  }

  #create(connectionId: string, path: string): OpenEditor<State, Value> {
    const { create, read, applyShown, applyValue, applyFailure } = this.#rules;
    const views: OpenEditor<State, Value>['views'] = shallowReactive(new Set());
    const apply = (step: (state: State) => State): void => {
      // Text that was typed a moment ago must become a draft first, or the result would replace it.
      flushPendingEdits();
      this.change(connectionId, path, step);
    };
    const subscription = new ZnodeSubscription<Value>({
      connectionId,
      isShown: () => [...views].some(({ isShown }) => isShown()),
      isShownAutomatically: () => this.#workbench.isRestoredTab(connectionId, path),
      read: (param, signal) => read({ connectionId, path, subscription: param }, signal),
      onShown: () => applyShown && this.change(connectionId, path, applyShown),
      onValue: (value) => apply((state) => applyValue(state, value)),
      onFailure: (failure) => apply((state) => applyFailure(state, failure)),
    });
    return { connectionId, path, state: shallowRef(create(connectionId, path)), subscription, views };
  }

  #dropIfUnused(tab: TabRef): void {
    const editor = this.#editors.value.get(toTabKey(tab));
    const hasTab = this.#workbench.tabsOf(tab.connectionId).some(({ path }) => path === tab.path);
    if (editor?.views.size === 0 && !hasTab) this.#drop(editor);
  }

  #drop(editor: OpenEditor<State, Value>): void {
    editor.subscription.stop();
    deleteFromMapRef(this.#editors, toTabKey(editor));
  }
}
