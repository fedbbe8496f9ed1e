import { useVirtualizer } from '@tanstack/react-virtual'
import { useMemo, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  HitPlace,
  PreviewHit,
  PreviewNote,
  TitleProblem,
} from '../../../src-shared/ipc/replace.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Checkbox } from '../../ui/form.tsx'

const rowHeightEstimate = 30

const placeLabels: Readonly<Record<HitPlace, string | null>> = {
  text: null,
  title: t('Renames the note'),
  link: t('In a link'),
  linked: t('A link leads here'),
  address: t('In an address'),
  tag: t('In a tag'),
  property: t('In a property'),
  code: t('In code'),
}
const problemLabels: Readonly<Record<TitleProblem, string>> = {
  taken: t('The new title is taken'),
  invalid: t('The new title is invalid'),
}

interface HitListProps {
  readonly notes: readonly PreviewNote[]
  readonly isChecked: (hit: PreviewHit) => boolean
  readonly onCheck: (note: PreviewNote, hits: readonly PreviewHit[], isChecked: boolean) => void
}

/** Each note, and below it each hit in its line. */
export function HitList({ notes, isChecked, onCheck }: HitListProps) {
  const rows = useMemo(
    () => notes.flatMap((note) => [null, ...note.hits].map((hit) => ({ note, hit }))),
    [notes],
  )
  const scroller = useRef<HTMLDivElement>(null)
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => rowHeightEstimate,
    overscan: 8,
  })
  return (
    <div className="replace-hits" ref={scroller}>
      <ul aria-label={t('Preview')} style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map(({ index, start }) => {
          const { note, hit } = rows[index] as (typeof rows)[number]
          const hits = hit === null ? note.hits : [hit]
          const count = hits.filter(isChecked).length
          return (
            <li
              key={index}
              ref={virtual.measureElement}
              data-index={index}
              aria-posinset={index + 1}
              aria-setsize={rows.length}
              style={{ top: start }}
            >
              <Checkbox
                className={hit === null ? 'replace-note' : 'replace-hit'}
                checked={count > 0}
                ref={(box) => {
                  if (box !== null) box.indeterminate = count > 0 && count < hits.length
                }}
                onChange={() => onCheck(note, hits, count === 0)}
              >
                {hit === null ? <NoteName note={note} /> : <HitLine note={note} hit={hit} />}
              </Checkbox>
            </li>
          )
        })}
      </ul>
    </div>
  )
}

function NoteName({ note }: { readonly note: PreviewNote }) {
  return (
    <>
      <span>{escapeBidi(note.title) || t('Untitled')}</span>
      {note.notebook === null ? null : <small>{escapeBidi(note.notebook)}</small>}
    </>
  )
}

function HitLine({ note, hit }: { readonly note: PreviewNote; readonly hit: PreviewHit }) {
  const problem = hit.place === 'title' ? note.titleProblem : null
  const label = problem === null ? placeLabels[hit.place] : problemLabels[problem]
  const shown = (text: string): string => escapeBidi(text.replace(/\r\n?|\n/g, '↵'))
  return (
    <>
      <span dir="auto">
        {shown(hit.before)}
        <del>{shown(hit.match)}</del>
        <ins>{shown(hit.replacement)}</ins>
        {shown(hit.after)}
      </span>
      {label === null ? null : <small>{label}</small>}
    </>
  )
}
