/** The help of the options that only accept hazards. The commands and the console share it. */

export const HAZARD_OPTION_TEXTS = {
  'option.--accept-acl':
    'continue even if that widens access, exposes a private value, writes a substitute ACL or deletes a znode whose hidden ACL is lost',
  'option.--no-consistent': 'accept a copy or an export of a subtree that changes while it is read',
  'option.--keep-going': 'write the other znodes if some cannot be written, instead of writing nothing',
  'option.--accept-table-version': 'overwrite a ClickHouse table even if that leaves its versions unequal',
  'option.--accept-plain-text': 'store plain text on the paths of a custom format',
  'option.--no-check-syntax': "write a folder's file even if it gives a valid value a syntax error or a duplicate key",
  'option.--accept-placeholders': 'overwrite a real secret with a placeholder such as REDACTED or CHANGEME',
  'option.--accept-ignored-fields': 'write or delete a znode even if a setting of --ignore-field cannot be kept in it',
} as const;
