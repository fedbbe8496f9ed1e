/** Saves an offered draft without its field, by the calls that the field uses. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { changedItems, type Draft, tagIn } from '../../../src-shared/ipc/drafts.ts'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { onOneLine } from '../../../src-shared/notes/title.ts'
import type { PropertyChange } from '../../../src-shared/properties/property-change.ts'
import { addProperty, renameProperty } from '../../../src-shared/properties/property-edits.ts'
import { readProperties } from '../../../src-shared/properties/property-model.ts'
import { attempt, type ErrorMessage, errorMessageOf } from '../../bridge/bridge.ts'
import { validateEdit, validateUniqueName } from '../../editor/properties/panel-actions.ts'
import { announceRename } from '../../notes/rename-notice.ts'
import { whenAllDurable } from '../../session/unconfirmed.ts'
import { whenOpened } from '../../session/when-opened.ts'
import { undoAction } from '../../ui/announce.ts'
import { readNumber } from '../../ui/typed-number.ts'
import type { Services } from '../../workspace/services.ts'

export type SavePorts = Pick<Services, 'bridge' | 'store' | 'sessions' | 'notices' | 'router'>

/** Whether it has no place to go back to. */
export function isPlaceless({ note, field }: Draft): boolean {
  return field.kind === 'other' || (note === null && field.kind !== 'card')
}

/** Resolves when the device durably has it. */
export function saveDraft(ports: SavePorts, draft: Draft): Promise<ErrorMessage> {
  const { id, note, field } = draft
  const text = draft.text.trim()
  if (field.kind === 'card')
    return createNote(ports, id, field.before + text + field.after, field.notebook)
  if (field.kind === 'other' || note === null) return createNote(ports, id, draft.text, null)
  switch (field.kind) {
    case 'title':
      return retitle(ports, note, field.line, onOneLine(text))
    case 'tag':
      return ports.store.edit({ id: note, tags: { add: [tagIn(text)], remove: [] } })
    case 'property-name':
      return editText(ports, note, (body) => namingEdit(body, field.name, onOneLine(text)))
    case 'property-value': {
      const value = (field.type === 'number' ? readNumber(text) : null) ?? (text || null)
      const isLocalTime = field.type === 'local-time'
      return setProperty(ports, note, field.name, { kind: 'set', value, isLocalTime })
    }
    case 'property-items': {
      const change = { kind: 'items', ...changedItems(field.replaced, text) } as const
      return setProperty(ports, note, field.name, change)
    }
  }
}

/** With the draft's id, so that two windows that save it make one note. */
async function createNote(
  { bridge, notices, router }: SavePorts,
  id: NoteId,
  body: string,
  notebook: string | null,
): Promise<ErrorMessage> {
  const error = await errorMessageOf(bridge.call('notes/create', { id, body, notebook }))
  if (error === null)
    notices.notify(t('Saved as a new note.'), { label: t('Show'), run: () => router.open(id) }, [
      id,
    ])
  return error
}

async function retitle(
  ports: SavePorts,
  id: NoteId,
  line: string | null,
  title: string,
): Promise<ErrorMessage> {
  const { bridge, notices } = ports
  const isInText =
    line !== null && (await editText(ports, id, (body) => lineEdit(body, line, title))) === null
  const renamed = await attempt(
    isInText
      ? bridge.call('links/title-left', { id })
      : bridge.call('links/rename', { id, name: title || null }),
  )
  if (!renamed.ok) return renamed.error
  const done = title === '' ? t('Title removed.') : t('Renamed to “{title}”.', { title })
  announceRename(bridge, notices, id, done, renamed.value)
  return null
}

/** Replaces the words of the first line, if they are still the same. */
function lineEdit(body: string, words: string, insert: string): Edit | string {
  const start = frontMatterOf(body)?.end ?? 0
  const [, marks = '', rest = ''] = /^(\s*(?:#{1,6}[ \t]+)?)(.*)/.exec(body.slice(start)) ?? []
  if (rest.trimEnd() !== words) return t('“{name}” was removed.', { name: words })
  const from = start + marks.length
  return { from, to: from + words.length, insert }
}

/** Adds the property if the one to rename is gone. */
function namingEdit(body: string, old: string, name: string): Edit | string {
  const all = readProperties(body)
  if (name === '') return t('Enter a name.')
  if (all?.problem !== null) return t('This can’t be saved as a property.')
  const property = all.list.find((each) => each.name === old)
  const edit = property ? renameProperty(all, property, name) : addProperty(all, name)
  return validateUniqueName(all, name) ?? validateEdit(all, edit) ?? edit
}

async function editText(
  { sessions }: SavePorts,
  id: NoteId,
  make: (body: string) => Edit | string,
): Promise<ErrorMessage> {
  const session = sessions.open(id)
  await whenOpened(session)
  if (session.status.get().phase !== 'open') return t('This note can’t be edited right now.')
  const changes = make(session.state.doc.toString())
  if (typeof changes === 'string') return changes
  session.change((state) => state.update({ changes, filter: false }))
  await whenAllDurable(session)
  return null
}

async function setProperty(
  { bridge, notices, store }: SavePorts,
  id: NoteId,
  name: string,
  change: PropertyChange,
): Promise<ErrorMessage> {
  const set = await attempt(bridge.call('notes/set-property', { id, name, change }))
  if (!set.ok) return set.error
  const undo = { id, name, change: set.value.change }
  notices.notify(
    t('Changed “{property}” in “{name}”.', {
      property: name,
      name: store.get().byId.get(id)?.title ?? '',
    }),
    undoAction(() => errorMessageOf(bridge.call('notes/set-property', undo))),
  )
  return null
}
