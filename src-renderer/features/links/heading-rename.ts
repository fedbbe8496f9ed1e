/** "Rename this heading…", from the palette, the menus and a right click on a heading. */
import { EditorView } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { paragraphLengthMax } from '../../../src-shared/ipc/links.ts'
import { type HeadingName, namedHeadingsOf } from '../../../src-shared/links/heading-names.ts'
import { offerItems } from '../../bridge/context-items.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { noteOf } from '../../session/note-of.ts'
import type { Services } from '../../workspace/services.ts'
import { prepareUndo } from './compose-undo.ts'

export function headingRename({ bridge, dialogs, notices, sessions, workspace }: Services) {
  const rename = async (
    id: NoteId,
    heading: HeadingName,
    words: string,
  ): Promise<string | null> => {
    const announce = await prepareUndo({ bridge, notices, sessions }, id)
    const renamed = await bridge.call('links/rename-heading', { id, heading, words })
    if (renamed.ok) announce(t('Renamed the heading.'), renamed.value, [id])
    else notices.notify(errorText(renamed.error), null, [id])
    return renamed.ok ? null : errorText(renamed.error)
  }
  /** Asks for the new name of the heading whose section has the position. */
  const ask = ({ state }: EditorView, at = state.selection.main.head): void => {
    const id = noteOf(state)
    const { to } = state.doc.lineAt(at)
    const heading = namedHeadingsOf(state.doc.toString()).findLast(
      ({ from, text }) => from <= to && text !== '',
    )?.name
    if (id === null || heading === undefined)
      return notices.notify(t('Put the cursor in a heading first.'))
    const dialog = nameDialog({
      title: t('Rename this heading'),
      label: t('Heading'),
      name: heading.words.replace(/\s*\n[\s>]*/g, ' '),
      confirmLabel: 'rename',
      clean: (typed) => typed.trim(),
      validate: ({ length }) =>
        length > paragraphLengthMax
          ? t('Use {max, number} characters or fewer.', { max: paragraphLengthMax })
          : null,
      target: { note: id, field: { kind: 'other', label: t('Heading') } },
      done: (words) => rename(id, heading, words),
    })
    dialogs.open(dialog)
  }
  const editor = EditorView.domEventHandlers({
    contextmenu: (event, view) => {
      const line = event.target instanceof Element ? event.target.closest('.md-heading') : null
      if (line === null || view.state.readOnly) return
      const at = view.posAtDOM(line)
      offerItems(event, [
        { id: 'heading', label: t('Rename this heading…'), run: () => ask(view, at) },
      ])
    },
  })
  const run = (): void => {
    const view = workspace.editors.editor.get()
    if (view !== null) ask(view)
  }
  return { run, editor }
}
