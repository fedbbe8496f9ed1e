import { Bot } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { defer } from '../../ui/deferred.tsx'
import type { Feature } from '../../workspace/feature.tsx'

const Content = defer(async () => (await import('./assistants-page.tsx')).AssistantsPage, {
  isPreloaded: false,
})

export const assistantsFeature: Feature = {
  settings: [
    {
      command: 'assistants.open',
      title: t('Assistants'),
      icon: Bot,
      section: 'assistants',
      Content,
    },
  ],
}
