/**
 * Handles the `connectionFiles.*` calls. Passwords from an imported file go to the secret store and are never sent to
 * the UI.
 */

import type { connectionFileCommands, ImportPreview, ImportSource } from '../../../contract/connection-files.ts';
import type { HomeFolder } from '../../access-ports.ts';
import type { HandlersOf } from '../../context.ts';
import type { ProfilesService } from '../profiles-service.ts';
import { badFile } from './found.ts';
import { draftsToSave, planImport, withoutSecrets } from './import-plan.ts';
import { installedFiles } from './installed.ts';
import { writeTeamFile } from './team-file.ts';

/** Creates the handlers. They hold no state between a preview and its import, so the import reads the file again. */
export function connectionFileHandlers(
  profiles: ProfilesService,
  home: HomeFolder | undefined,
): HandlersOf<keyof typeof connectionFileCommands> {
  async function plan(source: ImportSource): Promise<ImportPreview> {
    const bytes =
      'bytes' in source
        ? source.bytes
        : (await installedFiles(home)).find(({ file }) => file === source.installed)?.bytes;
    if (bytes === undefined) throw badFile('there is no such file');
    return planImport(bytes, await profiles.list(), home);
  }
  return {
    'connectionFiles.installed': async () => (await installedFiles(home)).map(({ tool, file }) => ({ tool, file })),
    'connectionFiles.preview': async ({ source }) => {
      const { tool, entries } = await plan(source);
      return {
        tool,
        entries: entries.map((entry) => ({ ...entry, draft: entry.draft && withoutSecrets(entry.draft) })),
      };
    },
    'connectionFiles.import': async ({ source, chosen, passwords }) => {
      const wanted = new Set(chosen);
      const { entries } = await plan(source);
      return profiles.addAll(
        draftsToSave(
          entries.filter((_entry, index) => wanted.has(index)),
          passwords,
        ),
      );
    },
    'connectionFiles.export': async ({ ids }) =>
      writeTeamFile(await Promise.all(ids.map((id) => profiles.get(id))), home),
  };
}
