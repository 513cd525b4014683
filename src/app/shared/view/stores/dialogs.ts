/** Holds the request for the open dialog. Any code can call `open`, which replaces that dialog. */

import type { NodeFilter } from '#core/filter/filter.ts';
import { defineStore } from 'pinia';
import { computed, shallowRef, type Component } from 'vue';
import type { AccessReport } from '#app/acl/contract/access-report.ts';
import type { ProfileDraft, SessionCloseImpact } from '#app/connections/contract/connections.ts';
import type { ExpectedNodeVersion } from '#app/znodes/contract/deletion.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { defineSlot, type ComponentIfPropsMatch } from '../base/slot.ts';
import type { CommandParams } from '#app/shared/contract/contract.ts';
import type { FilterPreview } from '#core/filter/preview.ts';
import type { ConfigFileChoice } from '#core/model/config-formats.ts';

/** The text or regular expression that a search looked for in values. */
export interface ZnodeDataSearchTerm {
  readonly text: string;
  readonly expression: boolean;
}

/** Describes selected znodes that come from a search. Only these znodes are selected, not their descendants. */
export interface ZnodesSelectedFromSearch {
  readonly sought: ZnodeDataSearchTerm | undefined;
  /** The search's filter, if it has a condition on a field. */
  readonly fieldFilter?: NodeFilter | undefined;
  /** The state of each znode at the time of the search. */
  readonly nodes: readonly ExpectedNodeVersion[];
  readonly filterPreview?: FilterPreview | undefined;
  /** Says why the selection may lack matches, although it can be taken for all of them. */
  readonly warning?: string | undefined;
}

/** A lock that would be forcibly released if a znode were deleted, and the client that currently holds the lock. */
export interface LockBrokenByDeletion {
  readonly lock: string;
  readonly who: string;
}

/** An access report that the user has left for an ACL, and the user by which it was filtered. */
export interface EarlierAccessReport {
  readonly report: AccessReport;
  readonly user: string;
}

/** The values that the `transfer` dialog starts with, instead of its defaults. */
export interface TransferFormValues {
  readonly to?: { readonly connectionId: string; readonly path: string };
  readonly file?: string;
  readonly subpath?: string | undefined;
  readonly config?: ConfigFileChoice | undefined;
  readonly rate?: string;
  readonly exclude?: string;
  readonly withDescendants?: boolean;
}

/**
 * The props of each kind of dialog. A feature adds its own kinds by declaration merging, unless the shell also opens
 * them.
 */
export interface Dialogs {
  connection: {
    readonly draft: ProfileDraft;
    readonly savedAuth: readonly string[];
    /** Opens the section that maps server addresses, so that the user can fill in the missing ones. */
    readonly atAddresses?: boolean | undefined;
    /** An application's configuration with which to fill the form. */
    readonly configFile?: File | undefined;
    /** A digest user for whom the form starts with a SASL login instead. */
    readonly saslSwitch?: { readonly user: string; readonly password?: string | undefined } | undefined;
  };
  openFile: { readonly file: string | null; readonly path?: string };
  settings: object;
  manual: { readonly startPage?: string; readonly startQuery?: string };
  shortcuts: object;
  about: object;
  /** With `earlier`, it shows that report again instead of scanning. */
  accessReport: { readonly connectionId: string; readonly path: string; readonly earlier?: EarlierAccessReport };
  saveAll: { readonly connectionId: string };
  closeTab: { readonly connectionId: string; readonly path: string };
  favouriteLabel: { readonly connectionId: string; readonly path: string };
  /** Confirms closing a session. With `renew`, the connection is then reopened with its new settings. */
  endSession: {
    readonly connectionId: string;
    readonly renew: boolean;
    readonly checksTarget?: boolean;
    readonly allowsReadOnlyServer?: boolean;
    readonly ephemerals: SessionCloseImpact['ephemerals'];
  };
  maskQuestion: Readonly<Record<'title' | 'text' | 'confirm' | 'cancel', string>> & { readonly accept: () => void };
  /** Defines, edits and removes custom value formats. They are tried on `data`, the stored bytes of `path`. */
  customFormats: {
    readonly connectionId: string;
    readonly path: string;
    readonly data: Uint8Array<ArrayBuffer> | null;
    readonly formatId?: string | undefined;
  };
  /** Asks whether to save an edit that a custom format turns into `decoded` when it is encoded and decoded again. */
  formatDifference: {
    readonly connectionId: string;
    readonly path: string;
    readonly formatName: string;
    readonly edited: Uint8Array;
    readonly decoded: Uint8Array;
    readonly accept: () => void;
  };
  removeProfile: { readonly profileId: string };
  /** Starts a job on a subtree. */
  transfer: {
    readonly what: 'export' | 'import' | 'copy' | 'move' | 'compare';
    readonly connectionId: string;
    readonly path: string;
    /** Limits the job to these subtrees. The paths are relative to `path`. */
    readonly only?: readonly string[] | undefined;
    /**
     * Whether the paths in `only` are search results. If so, the descendants of those znodes are left out by default.
     * The user can choose to include them.
     */
    readonly exact?: boolean | undefined;
    readonly initial?: TransferFormValues | undefined;
  };
  /** Deletes a subtree as a job, or only the znodes that match `filter`. */
  deleteJob: { readonly connectionId: string; readonly path: string; readonly filter?: string };
  undo: {
    readonly connectionId: string;
    readonly operation: HistoryOperation;
    /** The further operations of the same change, in the order of their undo. */
    readonly laterSides?: readonly { readonly connectionId: string; readonly operation: HistoryOperation }[];
    readonly indexes: readonly number[] | null;
    readonly skip?: (() => void) | undefined;
  };
  /** Creates a child znode under `parent`. */
  createNode: { readonly connectionId: string; readonly parent: string; readonly name?: string | undefined };
  /** Deletes the znode at `path`. If `only` is set, those relative paths are deleted instead. */
  deleteNode: {
    readonly connectionId: string;
    readonly path: string;
    readonly only?: readonly string[] | undefined;
    readonly found?: ZnodesSelectedFromSearch | undefined;
    readonly breaks?: LockBrokenByDeletion;
  };
  /** Changes the data of the given znodes. */
  changeValues: {
    readonly connectionId: string;
    readonly paths: readonly string[];
    readonly found?: ZnodesSelectedFromSearch | undefined;
  };
  /** `to` is the new path, if the user has already typed the name. */
  renameNode: { readonly connectionId: string; readonly path: string; readonly to?: string | undefined };
  /** Confirms a small move or a dragged copy of `nodes` znodes. */
  confirmTransfer: {
    readonly connectionId: string;
    readonly transfer: Omit<CommandParams<'node.transfer'>, 'confirmedNodes'>;
    readonly nodes: number;
  };
}

export type DialogRequest = { [Kind in keyof Dialogs]: { readonly kind: Kind } & Dialogs[Kind] }[keyof Dialogs];

const components = new Map<keyof Dialogs, Component>();

/** Registers the component of a dialog. It receives the request's fields as props, and emits `close` when it is done. */
export function registerDialog<Kind extends keyof Dialogs, Candidate extends Component>(
  kind: Kind,
  component: Candidate & ComponentIfPropsMatch<Candidate, Dialogs[Kind]>,
): void {
  components.set(kind, component);
}

export const findDialogComponent = (kind: keyof Dialogs): Component | undefined => components.get(kind);

/** Holds what every dialog shows beside its title. */
export const dialogTitleSlot = defineSlot();

export const useDialogsStore = defineStore('dialogs', () => {
  /** The open dialogs, topmost last. There are several only after `keepOpenDuring`. */
  const requests = shallowRef<readonly DialogRequest[]>([]);
  const current = computed(() => requests.value.at(-1) ?? null);
  /** The number of modal dialogs on the screen, including those that a view renders itself. */
  const modalCount = shallowRef<number>(0);
  /** Shortcuts and menu commands are disabled while this is true. */
  const isAnyOpen = computed(() => current.value !== null || modalCount.value > 0);
  let kept: DialogRequest | null = null;

  function open(request: DialogRequest): void {
    requests.value = [...requests.value.filter((other) => other !== current.value || other === kept), request];
  }

  /** Runs an action that the open dialog did not start. A dialog that it opens appears above that one. */
  function keepOpenDuring(action: () => void): void {
    kept = current.value;
    try {
      action();
    } finally {
      kept = null;
    }
  }

  function close(request = current.value): void {
    requests.value = requests.value.filter((other) => other !== request);
  }

  /** Closes the dialogs that belong to this connection. */
  function closeFor(connectionId: string): void {
    for (const request of requests.value)
      if ('connectionId' in request && request.connectionId === connectionId) close(request);
  }

  return { requests, current, modalCount, isAnyOpen, open, keepOpenDuring, close, closeFor };
});
