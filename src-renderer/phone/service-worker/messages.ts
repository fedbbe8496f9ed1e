/** What a page and its service worker tell each other. */

/** From a page to the waiting service worker, which is of a later build: so this text never changes. */
export const activateMessage = 'activate'

/** From the service worker to a page, with a port for the answer: a `Blob` with the file's type, or null. */
export interface FileRequest {
  readonly hash: string
}

export const manifestPath = '/manifest.webmanifest'
/** After `manifestPath`: the service worker first asks the host for it again. */
export const refreshQuery = '?refresh'
