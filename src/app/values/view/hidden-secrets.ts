/** Finds the parts of a displayed text to hide, for editors, diffs and summaries alike. */

import { prependChroot } from '#core/model/znode-path.ts';
import {
  findRepeatedSecrets,
  findWholeValueSpans,
  sliceMasked,
  type MaskableText,
} from '#core/values/maskable-text.ts';
import { findMaskedSpans } from '#core/values/masks.ts';
import { SECRET_MASK, mergeSpans, replaceSpans, type SecretSpan } from '#core/values/secrets.ts';
import { isSecretPath } from '#core/values/znode-secrets.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';

/** Monaco cuts an announcement at twice this length. */
const MAX_COMPARED_LENGTH = 10_000;

/** Says what to hide in a text. */
export interface HiddenSecrets {
  readonly isWholeValue: boolean;
  /** The path of the znode, which can decide the syntax, or show that a value such as `app:pw1` is a login. */
  readonly path?: string | undefined;
  /** The text before the user's edit. Its secrets stay hidden after the edit has changed their names. */
  readonly stored?: string | undefined;
}

/** Functions that recognise a znode whose entire data is a secret, although its path does not say so. */
export const sensitiveZnodeDetectors = defineExtensionPoint<(connectionId: string, path: string) => boolean>();

/** Returns the path by which secrets are recognised. Their only secret name may be in the connection's chroot. */
export const toServerPath = (connectionId: string | undefined, path: string): string =>
  connectionId === undefined ? path : prependChroot(useConnectionsStore().byId.get(connectionId)?.chroot ?? '', path);

/** Whether every view masks the whole value of a znode. If not, the view passes the path to `findHiddenSpans`. */
export const isSecretZnode = (connectionId: string | undefined, path: string): boolean =>
  isSecretPath(toServerPath(connectionId, path)) ||
  (connectionId !== undefined && sensitiveZnodeDetectors.items.some((detect) => detect(connectionId, path)));

/** The notice and the editor scan the stored, the edited and the formatted text, which can be megabytes long. */
let recentScans: readonly (MaskableText & { readonly path: string })[] = [];

function scan(text: string, path: string): readonly SecretSpan[] {
  const known = recentScans.find((each) => each.text === text && each.path === path);
  const result = known ?? { text, path, secrets: findMaskedSpans(text, path) };
  recentScans = [result, ...recentScans.filter((each) => each !== result)].slice(0, 3);
  return result.secrets;
}

const findStoredSecrets = (text: string, stored: string, path: string): SecretSpan[] =>
  findRepeatedSecrets(text, { text: stored, secrets: scan(stored, path) });

/** A mask that was pasted or stored as text is not hidden, because it must not look like a secret. */
export function findHiddenSpans(text: string, hidden: HiddenSecrets | null): SecretSpan[] {
  if (hidden === null) return [];
  const { isWholeValue, stored = text, path = '' } = hidden;

  const spans = isWholeValue
    ? findWholeValueSpans(text)
    : mergeSpans([...scan(text, path), ...(stored === text ? [] : findStoredSecrets(text, stored, path))]);
  return spans.filter(({ start, end }) => end > start && text.slice(start, end) !== SECRET_MASK);
}

/** Masks a text for a display that is not an editor. */
export const maskHiddenSecrets = (text: string, hidden: HiddenSecrets | null): string =>
  replaceSpans(text, findHiddenSpans(text, hidden));

/** Masks the lines of a text that a message quotes. A message may end within a long line. */
export function maskQuotedLines(message: string, source: MaskableText): string {
  const quoted: { line: string; start: number }[] = [];
  let next = 0;
  for (const { 0: line, index: start } of source.text.matchAll(/[^\r\n]+/g)) {
    while ((source.secrets[next]?.end ?? Infinity) <= start) next++;
    const hasSecret = (source.secrets[next]?.start ?? Infinity) < start + line.length;
    if (hasSecret && message.includes(line.slice(0, MAX_COMPARED_LENGTH))) quoted.push({ line, start });
  }
  // A shorter line may be a part of the quoted one.
  const [longest] = quoted.sort((a, b) => b.line.length - a.line.length);
  if (longest === undefined) return message;
  const { line, start } = longest;
  const at = message.indexOf(line.slice(0, MAX_COMPARED_LENGTH));
  return message.slice(0, at) + sliceMasked(source, start, start + line.length) + message.slice(at + line.length);
}
