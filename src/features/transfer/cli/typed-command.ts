/** What a command of transfers was asked for, word for word: the command line read, nothing opened yet. */

import type { ExportFormat, Policy } from '../../../core/transfer/api.ts';
import type { ExportCompression } from '../../../core/transfer/ports.ts';
import type { AccessText } from '../../../app/cli/access/access-options.ts';
import type { TypedMoment } from '../../../app/cli/server-files/words.ts';
import type { AuthText } from '../../../app/cli/arguments.ts';

/** Where a server's files stand for the connect string: which tree of them. */
export interface PastText {
  readonly moment?: TypedMoment | undefined;
  /** Only what this session changed (after the moment), as it was before. */
  readonly undoSession?: bigint | undefined;
}

/** A subtree of an ensemble, or a file, or a part of one. */
export type SideText =
  | { readonly kind: 'live'; readonly connect: string; readonly path: string; readonly past?: PastText }
  | { readonly kind: 'file'; readonly file: string; readonly part: string; readonly edited?: boolean };

export type LiveText = Extract<SideText, { kind: 'live' }>;
export type FileText = Extract<SideText, { kind: 'file' }>;

/** What is done with what. The first side is read, the second is written. */
export type TransferTask =
  | {
      readonly verb: 'export';
      readonly from: LiveText;
      readonly file: string;
      readonly compression: ExportCompression;
      readonly overwriteFile: boolean;
      readonly format?: ExportFormat;
    }
  | {
      readonly verb: 'import';
      readonly from: FileText;
      readonly to: LiveText;
      readonly policy: Policy;
      readonly removeExtra: boolean;
    }
  | {
      readonly verb: 'copy';
      readonly from: LiveText;
      readonly to: LiveText;
      readonly policy: Policy;
      readonly removeExtra: boolean;
    }
  | { readonly verb: 'move'; readonly from: LiveText; readonly to: LiveText; readonly policy: Policy }
  | { readonly verb: 'delete'; readonly at: LiveText; readonly yes: boolean }
  | { readonly verb: 'diff'; readonly a: SideText; readonly b: SideText };

export interface TransferSettings {
  readonly dryRun: boolean;
  readonly acl: boolean;
  /** Without ACLs, new znodes inherit their parent's ACL instead of being open. */
  readonly inheritAcl?: true;
  readonly ephemerals: boolean;
  /** Nodes a second; null for no limit. */
  readonly rate: number | null;
  /** `go-on` with an interrupted run, begin `anew` although there is one, or neither. */
  readonly resume: 'none' | 'go-on' | 'anew';
  /** For both ensembles; then for each by itself. */
  readonly auth: readonly AuthText[];
  readonly authFrom: readonly AuthText[];
  readonly authTo: readonly AuthText[];
  /** How the first ensemble is reached, and the second (or only) one that is written; left out: by plain TCP. */
  readonly accessFrom?: AccessText;
  readonly accessTo?: AccessText;
  /** Asked of the server, ms. */
  readonly sessionTimeoutMs: number;
  /** The servers' jute.maxbuffer, bytes. */
  readonly requestBytesMax: number;
  /** Of a server of the first ensemble, for containers and TTL nodes; null for none. */
  readonly dataDir: string | null;
  readonly json: boolean;
  readonly quiet: boolean;
}

export interface TransferCommand {
  readonly kind: 'transfer';
  readonly task: TransferTask;
  readonly settings: TransferSettings;
  /** Of both sides, once they are opened: where the names of their servers count (EndpointSource.network). */
  readonly networks?: readonly (string | undefined)[];
}
