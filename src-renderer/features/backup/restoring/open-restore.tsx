import { defer } from '../../../ui/deferred.tsx'
import type { Services } from '../../../workspace/services.ts'
import { isQuickNote } from '../../../workspace/stored-tabs.ts'
import { type RestoreStart, resumeKey } from './restore-start.ts'

const RestoreDialog = defer(async () => (await import('./restore-dialog.tsx')).RestoreDialog, {
  isPreloaded: false,
})

export function openRestore({ dialogs }: Pick<Services, 'dialogs'>, start: RestoreStart): void {
  dialogs.open((props) => <RestoreDialog {...props} {...start} />)
}

export function resumeRestore(services: Pick<Services, 'dialogs'>): void {
  const folder = localStorage.getItem(resumeKey)
  if (folder === null || isQuickNote()) return
  localStorage.removeItem(resumeKey)
  openRestore(services, { folder, isChosen: true })
}
