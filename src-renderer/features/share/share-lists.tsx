/** The lists of the Share dialog: the notes in their order, the linked attachments, and what comes along or is left out. */

import { ArrowDown, ArrowUp, X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { IconButton, ShowMore } from '../../ui/button.tsx'
import { Field } from '../../ui/field.tsx'
import { Checkbox } from '../../ui/form.tsx'
import type { ChosenNote } from './note-page.ts'
import { type Remark, remarkTitles } from './remarks.ts'
import type { Attachment } from './shared-notes.ts'

/** A list grows by so many rows at a time. */
const shownRowsMax = 50

interface SectionProps<Row> {
  readonly title: string
  readonly rows: readonly Row[]
  readonly children: (row: Row, index: number) => ReactNode
}

function Section<Row>({ title, rows, children }: SectionProps<Row>) {
  const [shown, setShown] = useState(shownRowsMax)
  if (rows.length === 0) return null
  return (
    <section className="share-list">
      <h3>{title}</h3>
      <ul>{rows.slice(0, shown).map(children)}</ul>
      <ShowMore count={rows.length - shown} onClick={() => setShown(shown + shownRowsMax)} />
    </section>
  )
}

interface ChaptersProps {
  readonly title: string
  onTitle(title: string): void
  readonly notes: readonly ChosenNote[]
  onNotes(notes: readonly ChosenNote[]): void
}

export function Chapters({ title, onTitle, notes, onNotes }: ChaptersProps) {
  const row = (note: ChosenNote, at: number): ReactNode => {
    const name = escapeBidi(note.title || t('Untitled'))
    const others = notes.toSpliced(at, 1)
    const moveTo = (to: number) => ({
      'aria-disabled': to < 0 || to > others.length,
      onClick: () => to >= 0 && to <= others.length && onNotes(others.toSpliced(to, 0, note)),
    })
    return (
      <li key={note.id} className="share-chapter">
        <bdi>{name}</bdi>
        <IconButton label={t('Move {name} up', { name })} {...moveTo(at - 1)}>
          <ArrowUp size={14} aria-hidden />
        </IconButton>
        <IconButton label={t('Move {name} down', { name })} {...moveTo(at + 1)}>
          <ArrowDown size={14} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Leave out {name}', { name })}
          blocked={others.length === 0 ? t('It is the only note.') : null}
          onClick={() => onNotes(others)}
        >
          <X size={14} aria-hidden />
        </IconButton>
      </li>
    )
  }
  const count = notes.length
  return (
    <>
      {count > 1 && <Field label={t('Title')} value={title} onChange={onTitle} />}
      <Section title={t('{count, plural, one {# note} other {# notes}}', { count })} rows={notes}>
        {row}
      </Section>
    </>
  )
}

interface AttachmentsProps {
  readonly attachments: readonly Attachment[]
  /** Their paths. Null: the format cannot hold any. */
  readonly checked: ReadonlySet<string> | null
  onChange(checked: ReadonlySet<string>): void
}

export function Attachments({ attachments, checked, onChange }: AttachmentsProps) {
  const title =
    checked === null
      ? t('Linked attachments, which only a website can include')
      : t('Linked attachments')
  const toggle = (path: string) => onChange(new Set(checked).symmetricDifference(new Set([path])))
  return (
    <Section title={title} rows={attachments}>
      {({ path, name, size, keepsMetadata, read }) => (
        <li key={path} className="share-attachment">
          <Checkbox
            className="share-check"
            disabled={checked === null || read === null}
            checked={read !== null && checked?.has(path) === true}
            onChange={() => toggle(path)}
          >
            <bdi>{escapeBidi(name)}</bdi>
            <small>{read === null ? whyLeftOut(keepsMetadata) : formatSize(size)}</small>
          </Checkbox>
        </li>
      )}
    </Section>
  )
}

function whyLeftOut(keepsMetadata: boolean): string {
  return keepsMetadata ? t('Its metadata can’t be removed') : t('Not on this device')
}

export function Remarks({ remarks }: { readonly remarks: readonly Remark[] }) {
  if (remarks.length === 0) return null
  const sections = Object.entries(remarkTitles()).map(([kind, title]) => {
    const subjects = remarks.filter((each) => each.kind === kind).map(({ subject }) => subject)
    return (
      <Section key={kind} title={title} rows={[...new Set(subjects)]}>
        {(subject) => (
          <li key={subject} className="share-remark">
            <bdi>{escapeBidi(subject)}</bdi>
          </li>
        )}
      </Section>
    )
  })
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls
    <div className="share-remarks" tabIndex={0}>
      {sections}
    </div>
  )
}
