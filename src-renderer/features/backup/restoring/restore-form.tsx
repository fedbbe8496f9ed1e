import { useEffect, useRef, useState } from 'react'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { BackupInfo } from '../../../../src-shared/ipc/backups.ts'
import { collectionNameLengthMax } from '../../../../src-shared/ipc/collections.ts'
import { collectionsState } from '../../../bridge/collections-state.ts'
import { ConfirmActions } from '../../../ui/dialog.tsx'
import { Field } from '../../../ui/field.tsx'
import { Form } from '../../../ui/form.tsx'
import { useNow } from '../../../ui/time.ts'
import { backupTime, detailOf } from '../backup-time.ts'
import { DamageReport } from '../damage-report.tsx'
import { SecretField } from './secret-field.tsx'
import type { Restore } from './use-restore.ts'

interface RestoreFormProps {
  readonly backup: BackupInfo
  /** Null: the backup takes the place of this collection. */
  readonly newCollection: { readonly isEncrypted: boolean } | null
  /** What the user has typed in an earlier step, if anything. */
  readonly givenSecret: string
  readonly restore: Restore
  /** Shows an older backup. */
  readonly onOpen: (backup: BackupInfo) => void
  readonly onBack: () => void
}

export function RestoreForm(props: RestoreFormProps) {
  const { backup, newCollection, givenSecret, restore, onOpen, onBack } = props
  const now = useNow()
  const form = useRef<HTMLFormElement>(null)
  const [secret, setSecret] = useState(givenSecret)
  const [name, setName] = useState(freeName)
  const { state } = restore
  // The form was hidden while the restore ran.
  useEffect(() => {
    if (state.kind === 'running') return
    const find = (selector: string) => form.current?.querySelector<HTMLElement>(selector)
    const control = find('[type=password]') ?? find('input') ?? find('[type=submit]')
    control?.focus()
  }, [state.kind])
  const error = state.kind === 'failed' ? state.error : null
  const { missing = null, older = null } = error ?? {}
  const needsSecret = backup.isLocked || secret !== '' || error?.kind === 'passphrase-needed'
  const blocked = needsSecret && secret === '' ? t('Enter the passphrase or recovery code.') : null
  const submit = (): Promise<void> =>
    restore.start({
      path: backup.path,
      ...(needsSecret && { passphrase: secret }),
      // The user has seen what is missing.
      isPartial: missing !== null,
      collection: newCollection && { ...newCollection, name },
    })
  return (
    <Form ref={form} onSubmit={() => blocked === null && submit()}>
      <div className="dialog-body backups">
        <p className="backup-summary">
          {t('Backup from {time}', { time: backupTime(backup.createdAt, now) })}
        </p>
        <small>{detailOf(backup, false)}</small>
        <p>
          {newCollection === null
            ? t('This collection is empty, so the backup takes its place.')
            : t(
                'This collection is in use, and stays as it is. The backup becomes a new collection, in a window of its own.',
              )}
        </p>
        {newCollection === null ? null : (
          <Field
            label={t('Name of the new collection')}
            value={name}
            onChange={setName}
            maxLength={collectionNameLengthMax}
            spellCheck={false}
          />
        )}
        {needsSecret ? <SecretField value={secret} onChange={setSecret} /> : null}
        <p className="backup-message attention" role="alert">
          {error !== null && missing === null ? errorText(error) : null}
        </p>
        <p className="backup-message" role="status">
          {state.kind === 'canceled' ? t('The restore was canceled. Nothing was changed.') : null}
          {missing === null ? null : t('Nothing has been restored yet.')}
        </p>
        {error === null ? null : <DamageReport damage={{ missing, older }} onOpen={onOpen} />}
      </div>
      <ConfirmActions
        label={missing === null ? t('Restore') : t('Restore what is intact')}
        blocked={blocked}
        cancelLabel={t('Back')}
        onCancel={onBack}
      />
    </Form>
  )
}

function freeName(): string {
  const taken = new Set(collectionsState.get()?.all.map(({ name }) => name))
  const first = t('Restored notes')
  for (let number = 1; ; number++) {
    const name = number === 1 ? first : `${first} ${number}`
    if (!taken.has(name)) return name
  }
}
