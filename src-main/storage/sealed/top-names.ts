/** What encryption adds at the top of a data folder. It is apart from the keys, so that asking for it loads no cipher. */

export const keyFileNames: readonly string[] = ['keys.json', 'keys-copy.json']

/** The sealed disk's root. */
export const sealedDir = 'sealed'
