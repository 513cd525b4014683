/** Describes the changes of an undo or a bulk edit, whose values the window already has. */

import type { ValueDetails } from '#core/model/value-details.ts';
import { decodeValueForTextEditing } from '#core/values/editable-text.ts';
import { listSettings } from '#core/values/fields/list-settings.ts';
import { createRowLimiter } from '#core/values/fields/setting-rows.ts';
import { isSecretValue } from '#core/values/znode-secrets.ts';
import type { TransferAction } from '../../jobs/view/stores/jobs.ts';
import type { TimeSlicedTask } from '../../shared/view/base/time-slicing.ts';
import { maskHiddenSecrets } from '../../values/view/hidden-secrets.ts';
import type { ZnodePair } from './difference-summary.ts';

/** A bulk edit is previewed after each keystroke. The values beyond this total are one row each. */
const MAX_PARSED_BYTES = 4 * 1024 * 1024;

export interface PreviewedChange {
  /** It is absolute. A znode may have one change of its data, and one of its ACL. */
  readonly path: string;
  readonly action: TransferAction;
  readonly isAclOnly?: boolean | undefined;
  readonly details?: ValueDetails | undefined;
  /** Returns the znode as it is now (`a`) and after the change (`b`). */
  readonly getPair?: (() => ZnodePair) | undefined;
}

/** Returns a function that lists the changed settings of each value in one preview. */
export function createSettingsLister() {
  const toRows = createRowLimiter();
  let room = MAX_PARSED_BYTES;

  return function* (path: string, now: Uint8Array | null, after: Uint8Array | null): TimeSlicedTask<ValueDetails> {
    room -= (now?.length ?? 0) + (after?.length ?? 0);
    if (now === null || room < 0) return {};

    const znode = { name: path, isSecret: (text: string) => isSecretValue(path, text) };
    const details = toRows(yield* listSettings(now, after, znode));
    if (details.settings === undefined) return details;

    // A secret stays hidden if the change renames its key.
    const hidden = { isWholeValue: false, path, stored: decodeValueForTextEditing(now)?.text };
    const settings = details.settings.map((setting) => {
      const b = setting.b && maskHiddenSecrets(setting.b, hidden);
      return b === setting.b ? setting : { ...setting, b, unmasked: setting.unmasked ?? setting };
    });
    return { ...details, settings };
  };
}
