/** A browser keeps its own language and theme, because several people can use one backend. */

import * as v from 'valibot';
import { AppSettings } from '../../contract/app.ts';
import { saveVersionedEntry } from '../base/stored-entries.ts';

const STORAGE_KEY = 'zooscope.appearance';
const VERSION = 1;
const Appearance = v.partial(v.pick(AppSettings, ['theme', 'language']));

export function loadAppearance(): Partial<AppSettings> {
  try {
    return v.parse(Appearance, JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}')) as Partial<AppSettings>;
  } catch {
    return {};
  }
}

export const saveAppearance = ({ theme, language }: Partial<AppSettings>): void =>
  saveVersionedEntry(STORAGE_KEY, { version: VERSION, theme, language });
