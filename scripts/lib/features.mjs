/** Checks the boundaries between features against each feature's feature.json. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findCycles } from './cycles.mjs';
import { readRepositoryFile } from './sources.mjs';

/**
 * @typedef {object} Manifest
 * @property {readonly string[]} dependsOn The features that this one may import.
 * @property {readonly string[]} exports The files that other features and the hosts may import, relative to the folder.
 */

/** Matches the files that register a feature with the app. Hosts may import them from any feature. */
const REGISTRATION_FILE = /^(service|node|cli|view)\/register\.ts$/;

/** @param {string} file */
const featureOf = (file) => /^src\/features\/([^/]+)\//.exec(file)?.[1];

/** @param {string} name */
const toCamelCase = (name) => name.replace(/-(.)/g, (_dash, letter) => letter.toUpperCase());

/**
 * @param {string} root
 * @param {ReadonlyMap<string, readonly string[]>} graph The files that each source file imports.
 * @returns {string[]} The problems.
 */
export function checkFeatureBoundaries(root, graph) {
  /** @type {string[]} */
  const problems = [];
  /** @type {Map<string, Manifest>} */
  const manifests = new Map();
  for (const name of new Set([...graph.keys()].flatMap((file) => featureOf(file) ?? []))) {
    const file = `src/features/${name}/feature.json`;
    const exists = existsSync(join(root, file));
    if (!exists) problems.push(`${file}: this file is missing. It needs the lists "dependsOn" and "exports".`);
    manifests.set(name, { dependsOn: [], exports: [], ...(exists ? JSON.parse(readRepositoryFile(root, file)) : {}) });
  }
  for (const [file, targets] of graph) {
    problems.push(...targets.flatMap((target) => checkImport(manifests, file, target) ?? []));
    // The names in a catalogue are not uses of a feature.
    if (/^src\/(app|features)\//.test(file) && !file.includes('/view/i18n/'))
      problems.push(...checkNamespaces(manifests, file, readRepositoryFile(root, file)));
  }
  const imported = new Set(
    [...graph].flatMap(([file, targets]) => targets.filter((target) => featureOf(target) !== featureOf(file))),
  );
  for (const [name, { exports }] of manifests) {
    for (const file of exports.filter((one) => !imported.has(`src/features/${name}/${one}`)))
      problems.push(`src/features/${name}/feature.json: nothing outside the feature imports ${file}`);
  }
  const dependencies = new Map([...manifests].map(([name, { dependsOn }]) => [name, dependsOn]));
  return [...problems, ...findCycles(dependencies).map((cycle) => `feature cycle: ${cycle.join(' -> ')}`)];
}

/**
 * Returns why a file may not use a feature, or undefined if it may.
 * @param {ReadonlyMap<string, Manifest>} manifests @param {string} file @param {string} feature
 */
function checkDependency(manifests, file, feature) {
  const own = featureOf(file);
  if (own === feature || file.startsWith('src/hosts/')) return undefined;
  if (own === undefined) return `only hosts and features may use the feature ${feature}`;
  return manifests.get(own)?.dependsOn.includes(feature) ? undefined : `${feature} is not in "dependsOn" of ${own}`;
}

/** @param {ReadonlyMap<string, Manifest>} manifests @param {string} file @param {string} target */
function checkImport(manifests, file, target) {
  const feature = featureOf(target);
  if (feature === undefined || feature === featureOf(file)) return undefined;
  const path = target.slice(`src/features/${feature}/`.length);
  const problem = checkDependency(manifests, file, feature);
  if (problem !== undefined) return `${file}: ${problem} (${path})`;
  if (file.startsWith('src/hosts/') && REGISTRATION_FILE.test(path)) return undefined;
  return manifests.get(feature)?.exports.includes(path)
    ? undefined
    : `${file}: ${path} is not in "exports" of ${feature}`;
}

/**
 * Finds places where a file uses the backend calls, events or UI messages of another feature. The import check misses
 * them, because their names are plain strings with global types. Each name starts with the name of its feature, so this
 * check searches the string literals.
 * @param {ReadonlyMap<string, Manifest>} manifests @param {string} file @param {string} text
 */
function checkNamespaces(manifests, file, text) {
  const literals = [...text.matchAll(/(?:'|\(`)(([a-z]\w*)\.(?!(?:json|jsonl|txt|ts|log)')[a-z$][\w.]*)/g)];
  return [...manifests.keys()].flatMap((feature) => {
    const literal = literals.find((match) => match[2] === toCamelCase(feature))?.[1];
    const problem = literal === undefined ? undefined : checkDependency(manifests, file, feature);
    return problem === undefined ? [] : `${file}: ${problem} ('${literal}')`;
  });
}
