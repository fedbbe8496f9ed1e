/** The right pane of "Go back in time". `index` is the log index of the moment that is shown. */

import { useMemo, useState } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { mediaKindOf } from '../../../../src-shared/files/media.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { isAvailable } from '../../../../src-shared/ipc/files.ts'
import { isUnknown, type PastChange, type PastSummary } from '../../../../src-shared/ipc/past.ts'
import { isExternalAddress } from '../../../../src-shared/markdown/destination.ts'
import { useBridge } from '../../../bridge/bridge.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Button } from '../../../ui/button.tsx'
import { Segments } from '../../../ui/segments.tsx'
import { useSelected } from '../../../ui/store.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import { RenderedVersion, type VersionContext } from '../rendered-version.tsx'
import { VersionText } from '../version-text.tsx'
import type { PastRow } from './past-rows.tsx'
import { type Restoring, useFileChanges, usePastNote, useTodaysText } from './use-past.ts'

interface PastNoteProps {
  readonly index: number
  readonly row: PastRow
  /** Undefined if the note was created after the moment. */
  readonly note: PastSummary | undefined
  /** How the note differs today. Null if it does not, and undefined while that is loading. */
  readonly change: PastChange | null | undefined
  readonly blocked: string | null
  readonly onRestore: () => void
}

/** One note of the moment: rendered, as source, or compared with today's. */
export function PastNote({ index, row, note, change, blocked, onRestore }: PastNoteProps) {
  const views = { rendered: t('Preview'), source: t('Source'), today: t('Compare with today') }
  const [view, setView] = useState<keyof typeof views>('rendered')
  const unchanged = note?.trashed ? t('This note is in Trash.') : t('This note is the same today.')
  const files = useFileChanges(index, { kind: 'note', id: row.id }, change === null).value ?? []
  const isSame = change === null && files.length === 0
  const unrestorable = isUnknown(note?.history) ? row.label : isSame ? unchanged : null
  return (
    <>
      <div className="history-tools past-tools">
        <div className="past-heading">
          <h3 dir="auto">{displayTitle(row.title)}</h3>
          {note === undefined ? null : <p dir="auto">{notebookAndTagsOf(note)}</p>}
        </div>
        <Segments
          label={t('View of this version')}
          options={views}
          value={view}
          onChange={setView}
        />
        <Button blocked={blocked ?? unrestorable} onClick={onRestore}>
          {t('Restore this note…')}
        </Button>
      </div>
      {view === 'today' || note === undefined ? (
        <Comparison key={row.id} index={index} id={row.id} isNew={note === undefined} />
      ) : (
        <OldText key={row.id} index={index} note={note} isRendered={view === 'rendered'} />
      )}
    </>
  )
}

function notebookAndTagsOf({ notebook, tags }: PastSummary): string {
  const names = [notebook ?? [], tags.map((tag) => `#${tag}`)].flat()
  return escapeBidi(names.join(' · '))
}

interface OldTextProps {
  readonly index: number
  readonly note: PastSummary
  readonly isRendered: boolean
}

function OldText({ index, note, isRendered }: OldTextProps) {
  const bridge = useBridge()
  const { id } = note
  const kind = useSelected(useNoteStore(), ({ byId }) => byId.get(id)?.dataKind)
  const { value, problem } = usePastNote(index, id)
  const ownTitle = note.titleDerived && !note.hasFileName ? null : note.title
  const context = useMemo(
    (): VersionContext => ({
      note: id,
      kind,
      ownTitle: () => ownTitle,
      pictureUrl: async (link) => {
        if (isExternalAddress(link)) return null
        const found = await bridge.call('past/file', { index, id, link })
        const file = found.ok ? found.value : null
        const isShown = file && isAvailable(file) && mediaKindOf(file.type) === 'picture'
        return isShown ? bridge.filesAt + file.hash : null
      },
    }),
    [bridge, index, id, kind, ownTitle],
  )
  if (value === null) return <p className="past-empty">{problem}</p>
  if (isRendered) return <RenderedVersion context={context} text={value.text} />
  return <VersionText before={null} after={value.text} />
}

interface ComparisonProps {
  readonly index: number
  readonly id: NoteId
  /** The note was added later. */
  readonly isNew: boolean
  /** Shows what this restoration does, instead of what has happened. */
  readonly restoring?: Restoring
}

export function Comparison({ index, id, isNew, restoring }: ComparisonProps) {
  const isRestoring = restoring !== undefined
  const { value, problem } = usePastNote(index, id, !isNew, restoring)
  const text = useTodaysText(id)
  const today = useSelected(useNoteStore(), ({ byId }) => byId.get(id))
  if (problem !== null) return <p className="past-empty">{problem}</p>
  if (text === null || today === undefined) return null
  if (isNew) {
    return (
      <>
        <p className="history-hint">{t('This note was added later. This is its text today.')}</p>
        <VersionText before={null} after={text} />
      </>
    )
  }
  if (value === null) return null
  const before = isRestoring ? today : value.row
  const after = isRestoring ? value.row : today
  return (
    <>
      <dl className="past-fields">
        {fieldRows.map(([label, read]) =>
          read(before) === read(after) ? null : (
            <div key={label}>
              <dt>{label}</dt>
              <dd dir="auto">
                <del>{escapeBidi(read(before)) || t('None')}</del> →{' '}
                <ins>{escapeBidi(read(after)) || t('None')}</ins>
              </dd>
            </div>
          ),
        )}
      </dl>
      {value.text === text ? (
        <>
          <p className="history-hint">{t('The text is the same today.')}</p>
          <VersionText before={null} after={text} />
        </>
      ) : (
        <VersionText
          before={isRestoring ? text : value.text}
          after={isRestoring ? value.text : text}
        />
      )}
    </>
  )
}

const fieldRows: readonly (readonly [string, (note: PastSummary) => string])[] = [
  [t('Title'), ({ title }) => title],
  [t('Notebook'), ({ notebook }) => notebook ?? ''],
  [t('Tags'), ({ tags }) => tags.join(', ')],
  [t('Icon'), ({ icon }) => icon ?? ''],
]
