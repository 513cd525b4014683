/**
 * Handles the `connectionFiles.*` calls. Passwords from an imported file go to the secret store and are never sent to
 * the UI.
 */

import { connectionFileMessages } from '../core/messages.ts';
import type { connectionFileCommands, ConnectionImportPreview, ConnectionImportSource } from '../contract.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { ProfilesService } from '#app/connections/service/profiles/profiles-service.ts';
import { createBadConnectionFileError } from './import-helpers.ts';
import { selectDraftsToSave, planConnectionImport, stripDraftSecrets } from './import-plan.ts';
import { findConnectionFilesOfOtherTools } from './installed.ts';
import { formatTeamConnectionFile } from './team-file.ts';

/**
 * Creates the handlers that import and export saved connections. Nothing is stored after a preview, so the import reads
 * the file again.
 */
export function createProfileImportExportHandlers(
  profiles: ProfilesService,
  { home }: Pick<PlatformAdapters, 'home'>,
): CommandHandlersFor<keyof typeof connectionFileCommands> {
  async function plan(source: ConnectionImportSource): Promise<ConnectionImportPreview> {
    const bytes =
      'bytes' in source
        ? source.bytes
        : (await findConnectionFilesOfOtherTools(home)).find(({ file }) => file === source.installed)?.bytes;
    if (bytes === undefined) throw createBadConnectionFileError(connectionFileMessages.fileNotFound());
    return planConnectionImport(bytes, await profiles.list(), home);
  }
  return {
    'connectionFiles.installed': async () =>
      (await findConnectionFilesOfOtherTools(home)).map(({ tool, file }) => ({ tool, file })),
    'connectionFiles.preview': async ({ source }) => {
      const { tool, entries } = await plan(source);
      return {
        tool,
        entries: entries.map((entry) => ({ ...entry, draft: entry.draft && stripDraftSecrets(entry.draft) })),
      };
    },
    'connectionFiles.import': async ({ source, indexes, passwords }) => {
      const wanted = new Set(indexes);
      const { entries } = await plan(source);
      return profiles.addAll(
        selectDraftsToSave(
          entries.filter((_entry, index) => wanted.has(index)),
          passwords,
        ),
      );
    },
    'connectionFiles.export': async ({ ids }) =>
      formatTeamConnectionFile(await Promise.all(ids.map((id) => profiles.get(id))), home),
  };
}
