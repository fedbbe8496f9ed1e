import { type Text, translateText } from '../../src-shared/i18n/fields.ts'
import { type ManualSection, remedyOf } from '../../src-shared/i18n/manual-sections.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { useCommands } from '../commands/commands.ts'
import { createStore } from '../ui/store.ts'
import './manual-link.css'

export interface ManualRequest {
  /** Null: where the reader left off. */
  readonly section: ManualSection | null
}

/** Null while the manual is closed. */
export const manualRequest = createStore<ManualRequest | null>(null)

interface ManualLinkProps {
  readonly section: ManualSection | null
  readonly label?: string
}

/** Opens the manual at a section. It is nothing without one, and on a phone, which has no manual. */
export function ManualLink({ section, label = t('Learn more') }: ManualLinkProps) {
  const { has } = useCommands()
  if (section === null || !has('help.manual')) return null
  return (
    <button
      type="button"
      className="manual-link"
      aria-haspopup="dialog"
      data-section={section}
      onClick={() => manualRequest.set({ section })}
    >
      {label}
    </button>
  )
}

/** A message of the device, with a link to its remedy in the manual. */
export function Explained({ text }: { readonly text: Text | null | undefined }) {
  const section = remedyOf(text)
  return (
    <>
      {text && translateText(text)}
      {section === null ? null : ' '}
      <ManualLink section={section} />
    </>
  )
}

/** The section that the dialog in use links to. */
export function sectionInFocus(): ManualSection | null {
  const dialog = document.activeElement?.closest('dialog')
  const link = dialog?.querySelector<HTMLElement>('.manual-link')
  return (link?.dataset.section as ManualSection | undefined) ?? null
}
