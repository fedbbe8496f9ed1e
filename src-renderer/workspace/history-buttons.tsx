import { ArrowLeft, ArrowRight } from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import { useCommands } from '../commands/commands.ts'
import { IconButton } from '../ui/button.tsx'
import type { Tab } from './tabs.ts'
import { useWorkspace } from './workspace.ts'

export function HistoryButtons({ tab }: { readonly tab: Tab }) {
  const { keysOf } = useCommands()
  const workspace = useWorkspace()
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
