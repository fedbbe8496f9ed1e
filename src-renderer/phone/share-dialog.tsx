import { useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { errorMessageOf, useBridge } from '../bridge/bridge.ts'
import { ConfirmActions, Dialog, type DialogProps } from '../ui/dialog.tsx'
import { useLayout } from '../workspace/layout-store.ts'
import { useRouter } from '../workspace/router.ts'
import { forgetShared, type Shared } from './shared-text.ts'

/** Any website can open the address that the share sheet opens, so a shared text becomes a note only by a tap here [V38]. */
export function ShareDialog({ shared, onClose }: DialogProps & { readonly shared: Shared }) {
  const bridge = useBridge()
  const router = useRouter()
  const layout = useLayout()
  const [problem, setProblem] = useState<string | null>(null)
  const close = (): void => {
    forgetShared()
    onClose()
  }
  const save = async (): Promise<void> => {
    const error = await errorMessageOf(bridge.call('notes/create', shared))
    if (error !== null) return setProblem(error)
    close()
    layout.showNotes('main')
    router.open(shared.id)
  }
  return (
    <Dialog title={t('Save as a new note?')} onClose={close}>
      <div className="dialog-body phone-dialog">
        <p className="phone-shared">{shared.body}</p>
        {problem === null ? null : <p role="alert">{problem}</p>}
      </div>
      <ConfirmActions
        label={t('Save')}
        onClick={save}
        cancelLabel={t('Discard')}
        onCancel={close}
      />
    </Dialog>
  )
}
