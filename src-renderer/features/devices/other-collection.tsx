/** Which collection joins which, and the way out if their names differ. */
import { fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionsText } from '../../../src-shared/ipc/devices.ts'
import { useCommands } from '../../commands/commands.ts'
import { Button } from '../../ui/button.tsx'
import { first } from '../../ui/dialog.tsx'
import { richText } from '../../ui/rich-text.tsx'

export function CollectionsLine({ of }: { readonly of: CollectionsText }) {
  const text = fieldText(of, 'collections')
  return text === undefined ? null : <p className="pairing-collections">{text}</p>
}

export function MismatchAdvice() {
  const { has } = useCommands()
  return (
    <p>
      {t(
        'To keep them apart, make a new, empty collection on the device that should get the notes, and pair that one.',
      )}{' '}
      {has('collections.new')
        ? null
        : richText('In a terminal, run {command}.', {
            command: <code>quire collections new</code>,
          })}
    </p>
  )
}

interface MismatchButtonsProps {
  readonly onCancel: () => void
  readonly onConfirm: () => void
}

export function MismatchButtons({ onCancel, onConfirm }: MismatchButtonsProps) {
  const { has, run } = useCommands()
  const makeNew = (): void => {
    onCancel()
    run('collections.new')
  }
  return (
    <>
      <Button {...first} onClick={onCancel}>
        {t('Cancel')}
      </Button>
      <Button variant="danger" onClick={onConfirm}>
        {t('Merge anyway')}
      </Button>
      {has('collections.new') ? (
        <Button variant="main" onClick={makeNew}>
          {t('New collection…')}
        </Button>
      ) : null}
    </>
  )
}
