import { Eraser } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'

const Content = defer(async () => (await import('./deleted-data-page.tsx')).DeletedDataPage, {
  isPreloaded: false,
})

export const deletedDataFeature: Feature = {
  settings: [
    {
      command: 'deleted-data.open',
      title: t('Deleted data'),
      icon: Eraser,
      section: 'erasing',
      Content,
    },
  ],
}
