/** Reads the connections of `zooscope serve --connections-from-env`. No message may contain a password. */

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { UsageError } from '#core/model/errors.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { toConfiguredProfile, type ConfiguredProfile } from '#app/connections/service/profiles/configured-profiles.ts';
import { readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { readPasswordFile } from '#app/secrets/node/password-file.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { connectionFileMessages } from '../core/messages.ts';
import type { ContainerEnvVariables } from '../service/container-env.ts';
import { toImportEntry } from '../service/import-plan.ts';
import { readZooNavigatorConnections } from '../service/zoonavigator.ts';

/** The variables that hold a password. Each has a variant that ends in `_FILE`. */
const PASSWORD_VARIABLE = /^(CONNECTION_.+_AUTH_.+_ID|ZK_SSL_(KEY|TRUST)STORE_PASSWORD)$/;

const createError = (problem: string): UsageError =>
  new UsageError('BadOptions', `--connections-from-env: ${toSingleLine(problem)}`);

/**
 * Returns the connections that the `CONNECTION_*` variables define, and removes their passwords from this process's
 * environment, which child processes inherit.
 *
 * @throws UsageError if there is no connection, or if one would be opened with other settings than the variables name.
 */
export async function readConfiguredConnections(
  env: EnvironmentVariables,
  dataDirectory: string,
  stderr: (text: string) => void,
): Promise<ConfiguredProfile[]> {
  const variables = readVariables(env);
  for (const name of variables.keys()) if (PASSWORD_VARIABLE.test(name)) delete process.env[name];
  const drafts = toDrafts(variables);
  // The app itself reports a damaged file.
  const saved = await readProfiles(createJsonFileStore(join(dataDirectory, 'profiles.json'))).catch(() => []);
  return drafts.map((draft) => {
    // Taking over the ID of an earlier import keeps the links that contain it.
    const hidden = saved.find(({ name, group, labId }) => name === draft.name && group === null && labId === null);
    if (hidden !== undefined)
      stderr(
        `zooscope: the variables replace the saved connection '${toSingleLine(draft.name)}' during this run. Viewers get it only with --share\n`,
      );
    return toConfiguredProfile(draft, hidden?.id ?? createHash('sha256').update(draft.name).digest('hex').slice(0, 16));
  });
}

function readVariables(env: EnvironmentVariables): ContainerEnvVariables {
  const variables: ContainerEnvVariables = new Map();
  for (const [key, value] of Object.entries(env)) {
    if (value === undefined) continue;
    const name = key.replace(/_FILE$/, '');
    if (name === key || !PASSWORD_VARIABLE.test(name)) {
      if (!variables.has(key)) variables.set(key, value);
    } else if (value !== '') {
      if (env[name]) throw createError(`set either ${name} or ${key}, not both`);
      variables.set(name, readPasswordFile(value, key));
    }
  }
  return variables;
}

function toDrafts(variables: ContainerEnvVariables): ProfileDraft[] {
  const connections = readZooNavigatorConnections(variables);
  if (connections === null)
    throw createError('no connection is defined. Set a variable such as CONNECTION_PROD_CONN=zk1:2181');
  for (const name of variables.keys()) {
    const [, connection, login] = /^(CONNECTION_.+?)(_AUTH_.+)_ID$/.exec(name) ?? [];
    for (const needed of connection === undefined ? [] : [`${connection}_CONN`, `${connection}${login}_SCHEME`])
      if (!variables.has(needed)) throw createError(`${name} needs ${needed}`);
  }
  // Any other value would count as false, and the passwords would be sent without TLS.
  if (!/^(true|false|)$/i.test(variables.get('ZK_CLIENT_SECURE') ?? ''))
    throw createError('ZK_CLIENT_SECURE must be true or false, without quotes');
  const names = new Set<string>();
  return connections.map(toImportEntry).map(({ name, draft, notes }) => {
    // An import only notes what it skips. Here no one reads a note, and the connection would silently lack its login.
    const problem = notes.find(({ key }) => key !== connectionFileMessages.checkTlsPaths().key);
    if (problem?.key === connectionFileMessages.jaasNotImported().key)
      throw createError('JAVA_JAAS_LOGIN_CONFIG is not supported. Unset it, and save a SASL connection in the app');
    if (draft === null || problem !== undefined)
      throw createError(`the connection '${name}' is invalid: ${problem?.text ?? ''}`);
    if (names.has(name)) throw createError(`several connections are named '${name}'. Give each its own name`);
    names.add(name);
    return draft;
  });
}
