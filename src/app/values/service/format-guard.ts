/**
 * Keeps an import from storing plain text on the paths of a custom format. A configuration file has what a user typed.
 * An export has bytes that were stored. A folder may be either, so its file counts only on evidence: it replaces an
 * encoded value, or it is new and the format's decoder rejects it.
 */

import { createCancelSource } from '#core/tasks/cancel.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import type { ValueGuard } from '#core/transfer/ports.ts';
import type { FilterRunner } from '../../shared/service/filter-ports.ts';
import type { CustomFormat } from '../contract/custom-formats.ts';
import { findFormatForPath } from '../core/custom-formats.ts';
import type { FormatContext } from './format-codec.ts';
import { isEncodedText, isUnencodedText, tryDecode } from './unencoded-text.ts';

export type CustomFormatLoader = () => Promise<{
  readonly formats: readonly CustomFormat[];
  readonly runFilter: FilterRunner;
}>;

/** A decoder can take a second to start. After so many plain values, the user must decide anyway. */
const MAX_DECODED_PLAIN_VALUES = 5;

/** @param profileId The saved connection of the target, if it has one. */
export function addCustomFormatGuard<Spec extends JobSpec>(
  spec: Spec,
  profileId: string | null,
  load: CustomFormatLoader,
): Spec {
  if (spec.kind !== 'write' || spec.from.kind !== 'file') return spec;
  const { config, folder } = spec.from.input;
  if (config === undefined && folder === undefined) return spec;

  return { ...spec, valueGuards: [...(spec.valueGuards ?? []), createGuard(profileId, load, config === undefined)] };
}

function createGuard(profileId: string | null, load: CustomFormatLoader, mayBeExport: boolean): ValueGuard {
  let loading: Promise<Awaited<ReturnType<CustomFormatLoader>> | null> | undefined;
  let plainCount = 0;
  // Each run of a decoder has a timeout of its own.
  const { signal } = createCancelSource();

  return async ({ path, data, previous }) => {
    if (data === null) return null;

    const loaded = await (loading ??= load().catch(() => null));
    if (loaded === null) return mayBeExport ? null : { kind: 'formatsUnknown' };

    const format = findFormatForPath(loaded.formats, profileId, path);
    if (format === null || !isUnencodedText(data)) return null;

    const context = { runFilter: loaded.runFilter, format, path, signal };
    if (mayBeExport && (await mayBeStoredValue(context, data, previous))) return null;
    if (plainCount < MAX_DECODED_PLAIN_VALUES && (await isEncodedText(context, data))) return null;

    plainCount++;
    return { kind: 'bypassesFormat', detail: format.name };
  };
}

/** Whether nothing shows that the text of a folder's file needs encoding. */
async function mayBeStoredValue(context: FormatContext, data: Uint8Array, previous: Uint8Array | null) {
  if (!previous?.length) return (await tryDecode(context, data)) !== null;
  return isUnencodedText(previous) && !(await isEncodedText(context, previous));
}
