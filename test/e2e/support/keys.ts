/** The modifier that moves and deletes by words. */
export const wordKey = process.platform === 'darwin' ? 'Alt' : 'Control'
