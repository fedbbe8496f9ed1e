export interface RestoreStart {
  /** Where to look for backups; empty: the user is asked. */
  readonly folder: string
  /** `folder` is a backup that the user has chosen already. */
  readonly isChosen?: boolean
}

/** Holds the path of the chosen backup while Quire restarts to turn encryption on. No secret is stored. */
export const resumeKey = 'quire.restore-after-restart'
