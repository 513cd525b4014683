/**
 * Fills the connection form from text that is pasted into the servers field. It describes which settings were applied,
 * and can undo them.
 */

import { computed, shallowRef, watch } from 'vue';
import { readConnectString } from '../../base/connect-string.ts';
import { connectStringIn, readPasted, type Pasted } from '../../base/paste/read-pasted.ts';
import { useText } from '../../i18n/use-text.ts';
import type { DraftForm } from './draft-form.ts';

type Touched = Pick<DraftForm, 'connectString' | 'access' | 'sessionTimeoutMs' | 'juteMaxBuffer'>;

export function usePasted(form: DraftForm) {
  const taken = shallowRef<{
    readonly pasted: Pasted;
    readonly before: Touched;
    readonly wasSuggested: boolean;
  } | null>(null);
  /** True while a new connection still has its default servers and the user has not edited them. */
  let suggested = form.id === null;
  watch(
    () => form.connectString,
    () => (suggested = false),
    { flush: 'sync' },
  );

  /** @returns Whether the text contained any connection settings. */
  function take(text: string): boolean {
    const pasted = readPasted(text);
    if (pasted === null) return false;
    const { connectString, access, sessionTimeoutMs, juteMaxBuffer } = form;
    const wasSuggested = suggested;
    const before: Touched = { connectString, access: structuredClone(plain(access)), sessionTimeoutMs, juteMaxBuffer };
    applyPasted(form, pasted);
    taken.value = { pasted, before, wasSuggested };
    return true;
  }

  /**
   * Handles a paste event. A plain server list is pasted normally, except that it replaces the default servers
   * completely. The default is selected first and the browser pastes over it, so that the browser's undo restores it.
   */
  function onPaste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    const field = event.target as HTMLTextAreaElement;
    const chosen = field.selectionEnd - field.selectionStart;
    const replacesAll = suggested || chosen === field.value.length;
    const plain = readConnectString(text).ok && !text.includes('\n');
    if (!replacesAll && (plain || connectStringIn(text) !== null)) return;
    if (plain) {
      // A single word pasted over a selection replaces only that selection, such as a host or a port.
      if (suggested && (chosen === 0 || /[:,/]/.test(text))) field.select();
    } else if (take(text)) {
      event.preventDefault();
    }
  }

  /** Handles settings that were typed, or inserted without a paste event. */
  function onLeave(): void {
    if (!readConnectString(form.connectString).ok) take(form.connectString);
  }

  function undo(): void {
    if (taken.value === null) return;
    Object.assign(form, taken.value.before);
    suggested = taken.value.wasSuggested;
    taken.value = null;
  }

  /** Describes the applied settings, or is null if none were applied. */
  const note = computed(() => (taken.value === null ? null : noteOn(taken.value.pasted)));

  return { note, onPaste, onLeave, undo };
}

/** Copies the settings found in the pasted text into the form. Other fields keep their values. */
function applyPasted(form: DraftForm, pasted: Pasted): void {
  const { access } = form;
  if (pasted.connectString !== null) form.connectString = pasted.connectString;
  if (pasted.tls !== null) access.encryption = pasted.tls ? 'tls' : 'none';
  for (const name of ['trustFile', 'certificateFile', 'keyFile'] as const) access[name] = pasted[name] ?? access[name];
  if (pasted.sasl !== null) Object.assign(access, { login: 'sasl', saslUser: pasted.sasl.user });
  if (pasted.kerberos !== null) {
    access.login = 'kerberos';
    Object.assign(access.kerberos, pasted.kerberos);
  }
  Object.assign(access.passwords, pasted.secrets);
  if (pasted.sessionTimeoutMs !== null) form.sessionTimeoutMs = String(pasted.sessionTimeoutMs);
  if (pasted.juteMaxBuffer !== null) form.juteMaxBuffer = String(pasted.juteMaxBuffer);
}

/** Describes which settings were applied from the pasted text and how many were ignored. */
function noteOn(pasted: Pasted): string {
  const { t, count } = useText();
  const passwords = Object.keys(pasted.secrets).length;
  const servers = readConnectString(pasted.connectString ?? '');
  const parts = [
    ...(servers.ok ? [count('connection.servers', servers.servers.length)] : []),
    ...(pasted.tls === null ? [] : [t(pasted.tls ? 'access.takenParts.tls' : 'access.takenParts.plain')]),
    ...(['trustFile', 'certificateFile'] as const)
      .filter((name) => pasted[name] !== null)
      .map((name) => t(`access.takenParts.${name}`)),
    ...(pasted.sasl === null ? [] : [t('access.takenParts.login', { user: pasted.sasl.user })]),
    ...(pasted.kerberos === null ? [] : [t('access.logins.kerberos')]),
    ...(passwords === 0 ? [] : [count('access.takenParts.passwords', passwords)]),
  ];
  const sentences = [
    ...(parts.length === 0 ? [] : [t('access.taken', { what: parts.join(', ') })]),
    ...(pasted.hasUnusedJaas ? [t('access.jaasUnused')] : []),
    ...(pasted.unresolved.length === 0
      ? []
      : [t('access.jaasUnresolved', { names: [...new Set(pasted.unresolved)].join(', ') })]),
    ...(pasted.ignored <= 0 ? [] : [count('access.takenLeft', pasted.ignored)]),
  ];
  return sentences.join(' ');
}

/** Returns a deep copy without Vue's proxies, which `structuredClone` cannot clone. */
const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;
