import { flushSync } from 'react-dom'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { keysWaitFor } from '../../../ui/held-keys/held-keys.ts'
import type { Services } from '../../../workspace/services.ts'
import type { PickerRequest } from './date-picker.tsx'

export type PickerServices = Pick<Services, 'dialogs' | 'notices'>

/** Loads the picker and its libraries. Keys wait for it. */
export function openPicker({ dialogs, notices }: PickerServices, request: PickerRequest): void {
  const loading = Promise.all([
    import('./date-picker.tsx'),
    import('./words/date-words.ts').then(({ createDateReader }) => createDateReader()),
  ])
  keysWaitFor(
    loading.then(
      ([{ DatePicker }, read]) => {
        flushSync(() =>
          dialogs.open(({ onClose }) => <DatePicker {...request} read={read} onClose={onClose} />),
        )
        return true
      },
      () => notices.report(t('The date picker couldn’t be loaded. Try again.')),
    ),
  )
}
