/** Handles the calls for custom formats. A connection's formats are deleted with it. */

import { getErrorMessage } from '#core/base/error-info.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { customFormatMessages } from '#core/messages/custom-formats.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import type { CommandHandlersFor, ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import type { CustomFormat, customFormatCommands } from '../contract/custom-formats.ts';
import { findFormatForPath } from '../core/custom-formats.ts';
import {
  decodeWithFormat,
  encodeWithFormat,
  getFilterRunner,
  toDecodedText,
  type FormatContext,
} from './format-codec.ts';
import { FORMATS_DOCUMENT, FORMATS_STORE, putFormat } from './stored-formats.ts';

interface FormatDeps {
  readonly ports: PlatformAdapters;
  readonly notices: UserNotificationService;
  readonly profiles: ProfilesService;
  readonly emit: ServiceEventEmitFn;
  readonly hooks: AppLifecycleHooks;
}

async function decodeToText(context: FormatContext, data: Uint8Array): Promise<{ text: string }> {
  return { text: toDecodedText(context, await decodeWithFormat(context, data)) };
}

export function createCustomFormatHandlers(deps: FormatDeps): CommandHandlersFor<keyof typeof customFormatCommands> {
  const { ports, notices, profiles, emit, hooks } = deps;
  const runFilter = getFilterRunner(ports);
  const document = openStoredDocument(ports.openStore(FORMATS_STORE), notices, FORMATS_DOCUMENT);
  const canDefine = ports.app.host === 'electron';

  function throwIfRemote(): void {
    if (!canDefine) throw new UsageError('BadFormat', customFormatMessages.localOnly());
  }

  async function removeFormats(isRemoved: (format: CustomFormat) => boolean): Promise<void> {
    if (!(await document.get()).formats.some(isRemoved)) return;
    const next = await document.update(({ formats }) => ({ formats: formats.filter((each) => !isRemoved(each)) }));
    emit('customFormats.changed', next.formats);
  }

  async function createContext(id: string, path: string, signal: CancelSignal): Promise<FormatContext> {
    const format = (await document.get()).formats.find((each) => each.id === id);
    if (format === undefined) throw new UsageError('FormatFailed', customFormatMessages.unknown());
    return { runFilter, format, path, signal };
  }

  profiles.changed.on(({ before, now }) => {
    if (now === null)
      removeFormats(({ profileId }) => profileId === before.id).catch((error: unknown) =>
        ports.logger.log('warn', getErrorMessage(error)),
      );
  });

  hooks.loadCustomFormatTest = async () => {
    const { formats } = await document.get();
    return (profileId, path) => findFormatForPath(formats, profileId, path) != null;
  };

  return {
    // For the file of a newer release, `get` would claim that there are no formats. An empty update fails instead.
    'customFormats.list': async () => ({ formats: (await document.update((current) => current)).formats, canDefine }),
    'customFormats.save': async (draft) => {
      throwIfRemote();
      if (draft.profileId !== null) await profiles.get(draft.profileId);
      const format = { ...draft, id: draft.id ?? createRandomId(ports.random) };
      const next = await document.update(({ formats }) => ({ formats: putFormat(formats, format) }));
      emit('customFormats.changed', next.formats);
      return format;
    },
    'customFormats.remove': async ({ id }) => {
      throwIfRemote();
      await removeFormats((format) => format.id === id);
      return null;
    },
    'customFormats.try': async ({ name, decoder, path, data }, { signal }) => {
      throwIfRemote();
      return decodeToText({ runFilter, format: { name, decoder, encoder: null }, path, signal }, data);
    },
    'customFormats.decode': async ({ id, path, data }, { signal }) =>
      decodeToText(await createContext(id, path, signal), data),
    'customFormats.encode': async ({ id, path, text }, { signal }) => {
      const context = await createContext(id, path, signal);
      const { data, decoded } = await encodeWithFormat(context, encodeUtf8(text));
      return { data: new Uint8Array(data), decodedText: toDecodedText(context, decoded) };
    },
  };
}
