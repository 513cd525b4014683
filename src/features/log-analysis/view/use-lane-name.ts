/** Formats the name of a lane for display. */

import { useText } from '#app/shared/view/i18n/use-text.ts';
import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { toLaneText } from '../core/messages/report-messages.ts';

export function useLaneName(): (name: string) => string {
  const { translateBackend } = useText();
  return (name) => {
    const text = toLaneText(name);
    return typeof text === 'string' ? escapeControlCharacters(text) : translateBackend(text);
  };
}
