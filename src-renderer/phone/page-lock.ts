/**
 * Makes this page the only one that runs, until it closes [V36]. The worker's own lock is free whenever it restarts. Resolves to
 * false if `ifAvailable` is set and another page runs.
 */
export function lockPage(options: LockOptions = {}): Promise<boolean> {
  return new Promise((resolve) => {
    void navigator.locks.request('quire-page', options, (lock) => {
      resolve(lock !== null)
      return lock === null ? undefined : new Promise(() => {})
    })
  })
}
