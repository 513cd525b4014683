/** The help of the options that only accept hazards. The commands and the console share it. */

export const HAZARD_OPTION_TEXTS = {
  'option.--accept-acl':
    "write an ACL even if it widens the target's access, exposes a private value or is a substitute that locks out users",
  'option.--keep-going': 'write the other znodes if some cannot be written, instead of writing nothing',
  'option.--accept-table-version': 'overwrite a ClickHouse table even if that leaves its versions unequal',
  'option.--no-check-syntax': "write a folder's file even if it gives a valid value a syntax error or a duplicate key",
} as const;
