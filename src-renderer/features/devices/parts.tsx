/** Small pieces that the sections of the devices screen share. */

import { ChevronDown } from 'lucide-react'
import { type InputHTMLAttributes, useState } from 'react'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { deviceNameLengthMax } from '../../../src-shared/members/member.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Form } from '../../ui/form.tsx'
import { MenuButton } from '../../ui/menu-button.tsx'
import type { MenuItem } from '../../ui/menu-items.ts'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import { Explained } from '../../workspace/manual-link.tsx'

export function Problem({ text, id }: { readonly text: Text | null; readonly id?: string }) {
  return text === null ? null : (
    <p id={id} className="problem" role="alert">
      <Explained text={text} />
    </p>
  )
}

interface SyncProgressProps {
  readonly label: string
  /** Undefined while it is not known. */
  readonly done: number | undefined
  readonly total: number
}

export function SyncProgress({ label, done, total }: SyncProgressProps) {
  return <ProgressBar className="catching-up" label={label} value={done} max={Math.max(1, total)} />
}

interface InlineFormProps extends InputHTMLAttributes<HTMLInputElement> {
  readonly initial?: string
  readonly confirmLabel: string
  readonly blocked?: string | null
  /** Gets the trimmed text. */
  readonly onConfirm: (text: string) => void
  readonly onCancel: () => void
}

/** A field in a device's card, with its two buttons. Other props go to the field. */
export function InlineForm(props: InlineFormProps) {
  const { initial = '', confirmLabel, blocked = null, onConfirm, onCancel, ...input } = props
  const [typed, setTyped] = useState(initial)
  return (
    <Form className="rename" onSubmit={() => blocked === null && onConfirm(typed.trim())}>
      <input
        {...input}
        value={typed}
        // biome-ignore lint/a11y/noAutofocus: the person has just asked for this field.
        autoFocus
        onChange={(event) => setTyped(event.target.value)}
        onKeyDown={(event) => event.key === 'Escape' && onCancel()}
      />
      <Button type="submit" variant="main" blocked={blocked}>
        {blocked ?? confirmLabel}
      </Button>
      <Button onClick={onCancel}>{t('Cancel')}</Button>
    </Form>
  )
}

interface RenameFormProps {
  /** As it is shown, and as it was given. */
  readonly name: string
  readonly givenName: string
  readonly onRename: (name: string) => void
  readonly onClose: () => void
}

export function RenameForm({ name, givenName, onRename, onClose }: RenameFormProps) {
  const confirm = (typed: string): void => {
    onClose()
    if (typed !== '' && typed !== givenName) onRename(typed)
  }
  return (
    <InlineForm
      aria-label={t('New name for {name}', { name })}
      initial={givenName}
      maxLength={deviceNameLengthMax}
      onFocus={(event) => event.target.select()}
      confirmLabel={t('Rename')}
      onConfirm={confirm}
      onCancel={onClose}
    />
  )
}

/** The menu on the card of a device or a phone. */
export function CardMenu({ name, items }: { readonly name: string; readonly items: MenuItem[] }) {
  return (
    <div className="member-card-actions">
      <MenuButton label={t('Options for {name}', { name })} items={items}>
        {t('Options')} <ChevronDown size={14} aria-hidden />
      </MenuButton>
    </div>
  )
}

/** On the card of a device or a phone whose release is refused. */
export function UpdateAdvice({ name }: { readonly name: string }) {
  return (
    <p className="member-card-state">
      {t('Update Quire on {name}. Its edits stay saved there, and it needs no new code.', { name })}
    </p>
  )
}

/** Encryption covers one device only, which the user must know before the notes go to another. */
export function ReadableThere() {
  if (useBridge().lock?.get()?.isEncrypted !== true) return null
  return (
    <p>{t('Your notes are readable on that device unless you turn on encryption there too.')}</p>
  )
}

/** The mirror's folder may be the user's own vault, so whoever agrees to merge notes must know that it gets them too. */
export function MirroredHere() {
  const mirror = useStatus()?.mirror
  if (!mirror) return null
  return (
    <p>
      {t(
        'The mirror will write the other device’s notes to {folder}. To keep them out of that folder, stop mirroring first.',
        { folder: escapeBidi(mirror.folder) },
      )}
    </p>
  )
}
