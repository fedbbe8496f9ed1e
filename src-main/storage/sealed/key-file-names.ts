/** A data folder that has one of these is encrypted. They stand apart, so that looking for them loads nothing else. */
export const keyFileNames = ['keys.json', 'keys-copy.json'] as const
