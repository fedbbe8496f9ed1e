import { ArrowLeft, ArrowRight } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../../src-shared/ipc/commands.ts'
import { IconButton } from '../../ui/button.tsx'
import { useNotes } from '../notes.ts'
import type { Tab } from './tabs.ts'

interface HistoryButtonsProps {
  readonly tab: Tab
  readonly keysOf: (command: CommandId) => string | null
}

export function HistoryButtons({ tab, keysOf }: HistoryButtonsProps) {
  const { workspace } = useNotes()
  return (
    <div className="history-buttons">
      <IconButton
        label={t('Go back')}
        keys={keysOf('go.back')}
        blocked={workspace.canGo(tab, -1) ? null : t('There is nothing to go back to.')}
        onClick={() => workspace.go(-1)}
      >
        <ArrowLeft size={16} aria-hidden />
      </IconButton>
      <IconButton
        label={t('Go forward')}
        keys={keysOf('go.forward')}
        blocked={workspace.canGo(tab, 1) ? null : t('There is nothing to go forward to.')}
        onClick={() => workspace.go(1)}
      >
        <ArrowRight size={16} aria-hidden />
      </IconButton>
    </div>
  )
}
