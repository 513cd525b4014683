import type { RawConnectionCliOptions } from '#app/connections/cli/access/access-options.ts';
import type { KeyLayout } from '#core/model/config-formats.ts';
import type { ExportFormat } from '#core/transfer/api.ts';
import type { TransferOptions } from '#core/transfer/options.ts';
import type { PointInTimeOptions } from './data-dir-sides.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';

/** The option values that commander collects. The property names are derived from the flags. */
export interface RawTransferOptions extends RawConnectionCliOptions, PointInTimeOptions, Partial<TransferOptions> {
  readonly output?: string;
  readonly allowReadOnly?: true;
  readonly gzip?: true;
  readonly zstd?: true;
  readonly overwriteFile?: true;
  readonly format?: ExportFormat;
  readonly redact?: true;
  readonly document?: number;
  readonly keys?: KeyLayout;
  readonly consistent?: boolean;
  readonly subpath?: string;
  readonly allowEdited?: true;
  readonly keepUsedCounters?: true;
  readonly recursive?: true;
  readonly where?: string;
  readonly subtrees?: true;
  readonly keepNewest?: number;
  /** False if `--no-archive` is given. */
  readonly archive?: string | false;
  readonly saveLarge?: true;
  readonly includeInUse?: true;
  readonly counters?: true;
  readonly patch?: true;
  readonly ignoreField?: readonly IgnoredField[];
  readonly savePlan?: string;
  readonly plan?: string;
  readonly strict?: boolean;
  readonly yes?: true;
  readonly dryRun?: true;
  /** False if `--no-acl` is given. */
  readonly acl?: boolean;
  /** The value of `--acl`. */
  readonly newAcl?: string;
  readonly inheritAcl?: true;
  readonly ephemerals?: true;
  readonly rate?: number;
  readonly resume?: true;
  readonly restart?: true;
  readonly auth?: readonly string[];
  readonly authFrom?: readonly string[];
  readonly authTo?: readonly string[];
  readonly timeout?: number;
  readonly juteMaxbuffer?: number;
  readonly dataDir?: string;
  readonly json?: true;
  readonly quiet?: true;
}
