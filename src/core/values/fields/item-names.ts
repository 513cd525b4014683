/** The fields by which a list item or a document is recognised in another version of its text. */

/** The fields that name an item. The first group of which it has a field counts. */
export const ITEM_NAME_FIELDS: readonly (readonly string[])[] = [
  ['id'],
  ['groupId', 'artifactId'],
  ['name'],
  ['key'],
  ['host', 'hostname', 'address', 'url', 'path'],
];

/** Matches the fields that name a document, such as one of Kubernetes or Spring. */
export const DOCUMENT_NAME =
  /^(?:id|name|kind|metadata\.name(?:space)?|spring\.profiles|spring\.config\.activate\.on-profile)$/;
