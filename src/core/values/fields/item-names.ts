/** The fields by which a list item or a document is recognised in another version of its text. */

/** The fields that name an item. The first group of which it has a field counts. */
export const ITEM_NAME_FIELDS: readonly (readonly string[])[] = [
  ['id'],
  ['groupId', 'artifactId'],
  ['name'],
  ['key'],
  ['host', 'hostname', 'address', 'url', 'path'],
];

/** Matches the fields that name a document, such as one of Kubernetes. */
const DOCUMENT_NAME = /^(?:id|name|kind|metadata\.name(?:space)?)$/;
/** Matches a key in Spring's uniform spelling, also as a list item. `spring.profiles` is that of Spring Boot before 2.4. */
const SPRING_PROFILE = /^spring\.(?:config\.activate\.onprofile|profiles)(?:\[\d+\])?$/;

/**
 * Whether a dotted key names the Spring profiles of its document. Spring's relaxed binding ignores case, dashes and
 * underscores, so `on-profile`, `onProfile` and `on_profile` are the same.
 */
export const isSpringProfileKey = (key: string): boolean => SPRING_PROFILE.test(key.toLowerCase().replace(/[-_]/g, ''));

export const isDocumentNameKey = (key: string): boolean => DOCUMENT_NAME.test(key) || isSpringProfileKey(key);
