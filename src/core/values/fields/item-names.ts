/** The fields by which a list item or a document is recognised in another version of its text. */

import { relaxSpelling } from '../../model/setting-address.ts';

/** The fields that name an item. The first group of which it has a field counts. */
export const ITEM_NAME_FIELDS: readonly (readonly string[])[] = [
  ['id'],
  ['groupId', 'artifactId'],
  ['name'],
  ['key'],
  ['host', 'hostname', 'address', 'url', 'path'],
];

/** Returns the fields that name an item, given the test for the fields that it has. */
export const listNameFields = (has: (field: string) => boolean): string[] =>
  ITEM_NAME_FIELDS.map((group) => group.filter(has)).find(({ length }) => length > 0) ?? [];

/** Returns what an item is recognised by, or an empty string. It may be a secret, as a URL with a login is. */
export const identifyItem = (scalars: ReadonlyMap<string, string>): string =>
  listNameFields((field) => scalars.has(field))
    .map((field) => `${field}=${scalars.get(field)}`)
    .join(',');

/** Matches the fields that name a document, such as one of Kubernetes. */
const DOCUMENT_NAME = /^(?:id|name|kind|metadata\.name(?:space)?)$/;
/** Matches a key in Spring's uniform spelling, also as a list item. `spring.profiles` is that of Spring Boot before 2.4. */
const SPRING_PROFILE = /^spring\.(?:config\.activate\.onprofile|profiles)(?:\[\d+\])?$/;

/** Whether a dotted key names the Spring profiles of its document, as `on-profile` and `onProfile` do. */
export const isSpringProfileKey = (key: string): boolean => SPRING_PROFILE.test(relaxSpelling(key));

export const isDocumentNameKey = (key: string): boolean => DOCUMENT_NAME.test(key) || isSpringProfileKey(key);
