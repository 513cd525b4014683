/** The window imports this limit without the contract's schemas. */

export const MAX_LABEL_LENGTH = 80;
