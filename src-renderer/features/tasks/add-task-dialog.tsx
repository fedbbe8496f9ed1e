import { useState } from 'react'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { formatDue, formatRule } from '../../markdown/due-labels.ts'
import { rankNotes } from '../../notes/note-ranking.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useFieldDraft } from '../../session/drafts/field-draft.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Checkbox, Form } from '../../ui/form.tsx'
import { Picker } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { createStored } from '../../ui/stored.ts'
import { useToday } from '../../ui/time.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { useRouter } from '../../workspace/router.ts'
import { createDateReader } from './dates/words/date-words.ts'
import { readTypedTask } from './dates/words/task-line.ts'
import '../../notes/name-dialog.css'

const visibleMax = 200
const read = createDateReader()
/** The id of the note that got the last task; "" for today's. */
const lastNote = createStored('quire.task-note', {
  read: () => localStorage.getItem('quire.task-note') ?? '',
  format: String,
})

/** The agenda would not list a task in any other. */
function takesTasks(note: FirstRow): boolean {
  return !note.trashed && !note.archived && note.dataKind === undefined && !isTemplate(note)
}

export function AddTaskDialog({ onClose }: DialogProps) {
  const title = t('Add a task')
  const today = useToday()
  const add = useAdding()
  const [noteId, setNoteId] = useState(lastNote.get)
  const [isChoosing, setChoosing] = useState(false)
  const [usesDate, setUsesDate] = useState(true)
  const chosen = useStore(useNoteStore()).byId.get(noteId)
  const note = chosen !== undefined && takesTasks(chosen) ? chosen : null
  const draft = useFieldDraft({
    target: () => ({ note: null, field: { kind: 'other', label: title } }),
  })
  const { line, dated } = readTypedTask(draft.input.value, read, new Date())
  const problem = useReadOnlyReason() ?? (line === '' ? t('Enter a task.') : null)
  const cancel = (): void => {
    draft.discard()
    onClose()
  }
  const save = ({ text }: { readonly text: string }): Promise<string | null> => {
    const typed = readTypedTask(text, read, new Date())
    onClose()
    lastNote.set(note?.id ?? '')
    return add(note, (usesDate && typed.dated?.line) || typed.line).catch(errorMessage)
  }
  return (
    <>
      <Dialog title={title} onClose={cancel}>
        <Form onSubmit={() => problem === null && draft.commit(save)}>
          <div className="dialog-body add-task">
            <label className="name-field">
              {t('Task')}
              <input
                {...draft.input}
                {...first}
                autoComplete="off"
                placeholder={t('Call Mira tomorrow 3pm')}
              />
            </label>
            <div role="status">
              {dated === null ? (
                t('End with a date in words, or leave it out.')
              ) : (
                <Checkbox checked={usesDate} onChange={() => setUsesDate(!usesDate)}>
                  {t('Due: {date}', { date: formatDue(dated.date.day, dated.date.time, today) })}
                  {dated.date.rule && ` · ${formatRule(dated.date.rule)}`}
                </Checkbox>
              )}
            </div>
            <Button aria-haspopup="dialog" onClick={() => setChoosing(true)}>
              {t('Add to: {note}', { note: note ? displayTitle(note.title) : t('Today’s note') })}
            </Button>
          </div>
          <ConfirmActions label={t('Add')} blocked={problem} onCancel={cancel} />
        </Form>
      </Dialog>
      {isChoosing && <NotePicker onChoose={setNoteId} onClose={() => setChoosing(false)} />}
    </>
  )
}

/** Without a note, the task goes to today's. Resolves to the reason why it was not added. */
function useAdding() {
  const bridge = useBridge()
  const notices = useNotices()
  const router = useRouter()
  return async (note: FirstRow | null, line: string): Promise<string | null> => {
    const found = note ? ok(note) : await bridge.call('daily/open', localTimeOf(new Date()))
    if (!found.ok) return errorText(found.error)
    const { id } = found.value
    const added = await bridge.call('tasks/add', { id, line })
    if (!added.ok) return errorText(added.error)
    notices.notify(t('Added a task.'), { label: t('Open'), run: () => router.openAt(id) }, [id])
    return null
  }
}

function NotePicker({ onChoose, onClose }: DialogProps & { onChoose(id: string): void }) {
  const notes = [...useStore(useNoteStore()).byId.values()].filter(takesTasks)
  const choices = (typed: string) => [
    ...(typed.trim() === ''
      ? [{ key: '', label: t('Today’s note'), run: () => onChoose('') }]
      : []),
    ...rankNotes(notes, new Map(), typed, visibleMax).map(({ note }) => ({
      key: note.id,
      label: displayTitle(note.title),
      hint: escapeBidi(note.notebook ?? ''),
      run: () => onChoose(note.id),
    })),
  ]
  return (
    <Picker
      title={t('Choose a note')}
      placeholder={t('Choose a note')}
      choices={choices}
      nothing={() => t('No notes match your search.')}
      onClose={onClose}
    />
  )
}
