/**
 * Fills the connection form from an application's configuration, which the user pastes into the servers field or drops
 * on the dialog. The text itself never stays in the field, because it may contain passwords.
 */

import { useEventListener } from '@vueuse/core';
import { computed, shallowRef, watch } from 'vue';
import { normalizeConnectString } from '#core/model/connect-string.ts';
import { JAVA_SOCKET_ADDRESS, SPACE_SEPARATED_SETTING } from '../core/app-config/address.ts';
import type { AppConnectionSettings } from '../core/app-config/client-settings.ts';
import type { AppConfig } from '../core/app-config/parse-app-config.ts';
import { validateConnectString } from './connect-string.ts';
import { createCredentialsForm, type ProfileForm } from './profile-form.ts';

type AffectedFields = Pick<ProfileForm, 'connectString' | 'access' | 'auth' | 'sessionTimeoutMs' | 'juteMaxBuffer'>;
type Parser = typeof import('../core/app-config/parse-app-config.ts');

interface FormChange {
  readonly from: AffectedFields;
  readonly to: AffectedFields;
}

export interface AppConfigReport {
  readonly config: AppConfig | { readonly kind: 'unreadable' };
  /** Null for pasted text. */
  readonly fileName: string | null;
  /** The ensemble that is in the form. Null if there is none, or if the user has yet to select one. */
  readonly applied: AppConnectionSettings | null;
}

const mentionsSecret = (text: string): boolean => /(?:password|secret)["']?\s*[=:]/i.test(text);

/** Whether the settings have an address, even one that could not be resolved. */
const namesEnsemble = ({ connectString, key }: AppConnectionSettings): boolean => connectString !== null || key !== '';

/** Whether the text is a configuration, rather than a connect string or a part of one. */
function isConfigText(text: string): boolean {
  // An address from a Java log is also a valid connect string, but with the wrong port and a chroot.
  if (mentionsSecret(text) || text.search(JAVA_SOCKET_ADDRESS) >= 0) return true;
  return !validateConnectString(text).ok && !/^\/\S*$/.test(text) && /[\n=<{@]|:\s|\s-/.test(text.trim());
}

/** Typed text that looks like Spark's `name value` is more likely a list of servers, so only pasted text is checked. */
const isPastedConfig = (text: string): boolean => isConfigText(text) || SPACE_SEPARATED_SETTING.test(text);

/** Applies a parsed configuration to the form, and can undo that. */
function useAppliedConfig(form: ProfileForm) {
  const report = shallowRef<AppConfigReport | null>(null);
  const servers = {
    /** True while a new connection still has its default servers and the user has not edited them. */
    isDefault: form.id === null,
    /** The last accepted value. It replaces a configuration that was typed into the field. */
    accepted: form.connectString,
  };
  watch(
    () => form.connectString,
    (text) => {
      servers.isDefault = false;
      // A problem or an open question is obsolete once the user enters an address.
      if (report.value?.applied === null && validateConnectString(text).ok && !isConfigText(text)) report.value = null;
    },
    { flush: 'sync' },
  );
  /** The form before and after an ensemble was last applied. Its settings must not be used for the next ensemble. */
  let lastChange: FormChange | null = null;
  const capture = () => ({ fields: copyFields(form), isDefault: servers.isDefault, lastChange });
  let before = capture();

  function removeLastEnsemble(): void {
    if (lastChange !== null) revertChange(form, lastChange);
    lastChange = null;
  }

  function show(config: AppConfigReport['config'], fileName: string | null): void {
    if ('ensembles' in config) before = capture();
    const definite = config.kind === 'found' && config.ensembles.length === 1 ? config.ensembles[0] : undefined;
    // This restores an earlier address for a moment, which would dismiss a question that is already shown.
    if ('ensembles' in config && definite === undefined) {
      removeLastEnsemble();
      servers.accepted = form.connectString = '';
    }
    report.value = { config, fileName, applied: null };
    if (definite !== undefined) select(definite);
  }

  function select(ensemble: AppConnectionSettings): void {
    const shown = report.value;
    if (shown === null) return;
    if (ensemble.isDamaged) {
      report.value = { config: { kind: 'notUtf8' }, fileName: shown.fileName, applied: null };
      return;
    }

    // A file without an address, such as a jaas.conf, adds to the ensemble in the form.
    if (namesEnsemble(ensemble)) removeLastEnsemble();
    const from = copyFields(form);
    applySettings(form, ensemble);
    if (namesEnsemble(ensemble)) lastChange = { from, to: copyFields(form) };
    servers.accepted = form.connectString;
    report.value = { ...shown, applied: ensemble };
  }

  function undo(): void {
    Object.assign(form, before.fields);
    ({ lastChange } = before);
    Object.assign(servers, { isDefault: before.isDefault, accepted: form.connectString });
    report.value = null;
  }

  return { report, servers, show, select, undo };
}

export function useAppConfig(form: ProfileForm) {
  const { report, servers, show, select, undo } = useAppliedConfig(form);
  let pending = Promise.resolve();

  function load(parse: (parser: Parser) => AppConfig | Promise<AppConfig>, fileName: string | null): void {
    pending = pending
      .then(async () => parse(await import('../core/app-config/parse-app-config.ts')))
      .catch(() => ({ kind: 'unreadable' as const }))
      .then((config) => show(config, fileName));
  }

  const loadText = (text: string): void => load((parser) => parser.parseAppConfig(text), null);
  const loadFile = (file: File): void => load((parser) => readFile(parser, file), file.name);

  return {
    report: computed(() => report.value),
    select,
    loadFile,
    /** Resolves when everything that was pasted or dropped is in the form. */
    waitUntilLoaded: (): Promise<void> => pending,
    onPaste(event: ClipboardEvent): void {
      const text = event.clipboardData?.getData('text/plain') ?? '';
      if (!isPastedConfig(text)) return pasteServers(event, text, form, servers.isDefault);
      event.preventDefault();
      loadText(text);
    },
    onDropText(event: DragEvent): void {
      const text = event.dataTransfer?.getData('text/plain') ?? '';
      if (event.dataTransfer?.files.length !== 0 || !isPastedConfig(text)) return;
      event.preventDefault();
      loadText(text);
    },
    /** Applies a configuration that entered the servers field without a paste event, for example by typing. */
    commitField(): void {
      const text = form.connectString;
      if (!isConfigText(text)) return void (servers.accepted = text);
      // Keep a line that may be only a mistyped address, so that the user can correct it.
      if (mentionsSecret(text) || /[\n=<{@]/.test(text)) form.connectString = servers.accepted;
      loadText(text);
    },
    undo,
  };
}

/**
 * Passes on each file that is dropped on the window while the calling dialog is open.
 *
 * @param initial The file whose drop opened the dialog.
 */
export function useDroppedFile(onFile: (file: File) => void, initial: File | undefined): void {
  function onDrop(event: DragEvent): void {
    const [file] = event.dataTransfer?.files ?? [];
    if (file === undefined || event.defaultPrevented) return;
    event.preventDefault();
    onFile(file);
  }
  if (initial !== undefined) onFile(initial);
  useEventListener(document, 'drop', onDrop);
}

/** Reads at most one byte more than the parser accepts, so that a large file is refused quickly. */
async function readFile(parser: Parser, file: File): Promise<AppConfig> {
  return parser.parseAppConfigFile(
    file.name,
    new Uint8Array(await file.slice(0, parser.MAX_APP_CONFIG_BYTES + 1).arrayBuffer()),
  );
}

/**
 * Lets the browser insert a server list. If the field still holds the default servers, they are selected first, so that
 * the paste replaces them and the browser's undo command can restore them.
 */
function pasteServers(event: ClipboardEvent, text: string, form: ProfileForm, hasDefaultServers: boolean): void {
  const field = event.target as HTMLTextAreaElement;
  const selectionLength = field.selectionEnd - field.selectionStart;
  if (!validateConnectString(text).ok || !(hasDefaultServers || selectionLength === field.value.length)) return;
  if (text.includes('\n')) {
    event.preventDefault();
    form.connectString = normalizeConnectString(text);
  } else if (selectionLength === 0 || /[:,/]/.test(text)) {
    // A single word, such as a host or a port, replaces only the selected text.
    field.select();
  }
}

/** Returns a deep copy without Vue's proxies, which `structuredClone` cannot clone. */
const copyFields = ({ connectString, access, auth, sessionTimeoutMs, juteMaxBuffer }: AffectedFields): AffectedFields =>
  JSON.parse(JSON.stringify({ connectString, access, auth, sessionTimeoutMs, juteMaxBuffer })) as AffectedFields;

/** Reverts a change of the form, except in the fields that have been edited since. Added credentials are removed. */
function revertChange(form: ProfileForm, { from, to }: FormChange): void {
  revertTextFields<AffectedFields>(form, from, to);
  revertTextFields(form.access, from.access, to.access);
  revertTextFields(form.access.kerberos, from.access.kerberos, to.access.kerberos);
  revertTextFields(form.access.passwords, from.access.passwords, to.access.passwords);
  form.auth = form.auth.filter((entry) => {
    const [original, applied] = [from, to].map(({ auth }) => auth.find(({ key }) => key === entry.key));
    if (original !== undefined && applied !== undefined) revertTextFields(entry, original, applied);
    return original !== undefined || applied === undefined;
  });
}

function revertTextFields<Fields extends object>(fields: Fields, from: Fields, to: Fields): void {
  for (const name of Object.keys(to) as (keyof Fields)[])
    if (typeof to[name] === 'string' && fields[name] === to[name]) fields[name] = from[name];
}

/** Copies the settings into the form. Other fields keep their values. */
function applySettings(form: ProfileForm, settings: AppConnectionSettings): void {
  const { access } = form;
  const { digest } = settings;

  // An address that could not be resolved must not leave the previous one beside the new credentials.
  if (namesEnsemble(settings)) form.connectString = settings.connectString ?? '';
  if (settings.tls !== null) access.encryption = settings.tls ? 'tls' : 'none';
  for (const name of ['trustFile', 'certificateFile'] as const) access[name] = settings[name] ?? access[name];

  // A login that the user has selected but left empty would keep the form invalid.
  if ((digest ?? settings.sasl ?? settings.kerberos) !== null) {
    form.auth = form.auth.filter(
      ({ id, schemeName, user, secret }) => id !== null || schemeName + user + secret !== '',
    );
    if (access.login === 'sasl' && access.saslUser === '') access.login = 'none';
  }
  if (settings.sasl !== null) Object.assign(access, { login: 'sasl', saslUser: settings.sasl.user });
  if (settings.kerberos !== null) {
    access.login = 'kerberos';
    Object.assign(access.kerberos, settings.kerberos);
  }
  if (digest !== null) {
    const existing = form.auth.find(({ scheme, user }) => scheme === 'digest' && user === digest.user);
    if (existing === undefined)
      form.auth.push({ ...createCredentialsForm(), user: digest.user, secret: digest.password ?? '' });
    else existing.secret = digest.password ?? existing.secret;
  }

  Object.assign(access.passwords, settings.secrets);
  if (settings.sessionTimeoutMs !== null) form.sessionTimeoutMs = String(settings.sessionTimeoutMs);
  if (settings.juteMaxBuffer !== null) form.juteMaxBuffer = String(settings.juteMaxBuffer);
}
