import { BookOpen } from 'lucide-react'
import { useCallback, useSyncExternalStore } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { modeOf } from '../../editor/preview/mode.ts'
import { modeChangeEvent, toggleReading } from '../../editor/preview/mode-switch.ts'
import { IconButton } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'

export function useIsReading(): boolean {
  const view = useStore(usePane().editor)
  const subscribe = useCallback(
    (listener: () => void) => {
      view?.dom.addEventListener(modeChangeEvent, listener)
      return () => view?.dom.removeEventListener(modeChangeEvent, listener)
    },
    [view],
  )
  return useSyncExternalStore(subscribe, () => view !== null && modeOf(view.state) === 'reading')
}

export function ModeButton({ keys }: { readonly keys: string | null }) {
  const view = useStore(usePane().editor)
  const isReading = useIsReading()
  const toggle = (): void => {
    if (view === null) return
    view.focus()
    toggleReading(view)
  }
  return (
    <IconButton label={t('Reading view')} keys={keys} pressed={isReading} onClick={toggle}>
      <BookOpen size={17} aria-hidden />
    </IconButton>
  )
}
