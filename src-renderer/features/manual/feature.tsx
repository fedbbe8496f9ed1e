import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import { useStore } from '../../ui/store.ts'
import type { Feature } from '../../workspace/feature.tsx'
import { manualRequest, sectionInFocus } from '../../workspace/manual-link.tsx'
import type { Services } from '../../workspace/services.ts'

/** The manual is no dialog of `dialogs`, because it opens above the one that it explains. */
export function manualFeature({ notices }: Pick<Services, 'notices'>): Feature {
  const close = (): void => manualRequest.set(null)
  const load = async () => {
    try {
      return (await import('./manual-dialog.tsx')).ManualDialog
    } catch (error) {
      close()
      notices.notify(t('Couldn’t load the manual. Check that Quire is running, and try again.'))
      throw error
    }
  }
  const ManualDialog = defer(load, { isPreloaded: false })
  function Manual() {
    const request = useStore(manualRequest)
    return request === null ? null : <ManualDialog request={request} onClose={close} />
  }
  return {
    commands: {
      'help.manual': () => manualRequest.set(manualRequest.get() ?? { section: sectionInFocus() }),
    },
    slots: { window: Manual },
  }
}
