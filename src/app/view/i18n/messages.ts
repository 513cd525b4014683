/**
 * The messages of all languages: those of the app, and one namespace for each feature. Features register theirs while
 * the modules load, before anything is rendered, so the catalogs need not be reactive.
 */

import { en } from './en/index.ts';
import type { Same } from './same.ts';
import { zhCn } from './zh-cn/index.ts';

/** Each feature adds its namespace by declaration merging, with the type of its English messages. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- Features add the members.
export interface FeatureMessages {}

export type Messages = typeof en & FeatureMessages;

/** The English texts, and a translation with the same keys for every other language. */
interface Translations<English> {
  readonly en: English;
  readonly 'zh-CN': Same<English>;
}

export const catalogs = { en: { ...en }, 'zh-CN': { ...zhCn } };

/** @param namespace The name of the feature in camelCase. */
export function registerMessages<Namespace extends keyof FeatureMessages>(
  namespace: Namespace,
  messages: Translations<FeatureMessages[Namespace]>,
): void {
  if (Object.hasOwn(catalogs.en, namespace)) throw new Error(`The message namespace ${namespace} is already in use.`);
  Object.assign(catalogs.en, { [namespace]: messages.en });
  Object.assign(catalogs['zh-CN'], { [namespace]: messages['zh-CN'] });
}
