import { useState } from 'react'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  type ChangedNote,
  isReplacement,
  type NoteDifference,
} from '../../../../src-shared/ipc/assistants.ts'
import { type Following, linksGapMs } from '../../../bridge/queries.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { classes } from '../../../ui/button.tsx'
import { Segments } from '../../../ui/segments.tsx'
import { VersionText } from '../version-text.tsx'
import { fieldChanges, undoExplanation } from './wording.ts'

/** The assistant may still be writing. Each of its calls emits an `activity` event, after which the changes are requested again. */
export const followsChanges: Following = { event: 'activity', gapMs: 300 }

interface NoteChangesProps {
  readonly connection: string
  readonly note: ChangedNote
}

/** What the assistant changed in one note, and after an undo, what was kept. */
export function NoteChanges({ connection, note }: NoteChangesProps) {
  const { id, undo } = note
  const [view, setView] = useState<'changes' | 'kept'>('kept')
  const request = { connection, id }
  const { data, error } = useCall('assistants/difference', request, { follows: followsChanges })
  const mayHaveKept = undo !== null && undo !== 'trashed'
  return (
    <div className="history-text">
      {undo === null ? null : (
        <div className={classes('history-tools', undo === 'conflict' && 'is-conflict')}>
          <p>{undoExplanation(connection, undo)}</p>
          {mayHaveKept ? (
            <Segments
              label={t('Show')}
              options={{
                changes: isReplacement({ id: connection })
                  ? t('Replaced text')
                  : t('Assistant’s changes'),
                kept: t('What was kept'),
              }}
              value={view}
              onChange={setView}
            />
          ) : null}
        </div>
      )}
      {!data?.ok ? (
        <p className="history-hint">{data ? errorText(data.error) : (error ?? t('Loading…'))}</p>
      ) : mayHaveKept && view === 'kept' ? (
        <KeptText note={note} difference={data.value} />
      ) : (
        <Changes difference={data.value} />
      )}
    </div>
  )
}

function Changes({ difference }: { readonly difference: NoteDifference }) {
  const { before, after } = difference
  const fields = fieldChanges(difference)
  return (
    <>
      {fields.length === 0 ? null : (
        <ul className="assistant-fields">
          {fields.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
      {before?.text === after.text ? (
        <p className="history-hint">{t('The text is unchanged.')}</p>
      ) : (
        <VersionText before={withLineEnd(before?.text ?? '')} after={withLineEnd(after.text)} />
      )}
    </>
  )
}

interface KeptTextProps {
  readonly note: ChangedNote
  readonly difference: NoteDifference
}

/** The current text, compared with the text before the assistant's changes, or with the assistant's text if it created the note. */
function KeptText({ note: { id }, difference: { before, after } }: KeptTextProps) {
  const follows: Following = { event: 'links', only: id, gapMs: linksGapMs }
  const { data, error } = useCall('links/text', { id }, { follows })
  if (data === null) return <p className="history-hint">{error ?? t('Loading…')}</p>
  const base = (before ?? after).text
  return <VersionText before={base === data ? null : withLineEnd(base)} after={withLineEnd(data)} />
}

/** Without it, the last line would be marked as replaced when a line was only appended. */
function withLineEnd(text: string): string {
  return text === '' ? text : `${text}\n`
}
