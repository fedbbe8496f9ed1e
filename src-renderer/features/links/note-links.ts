/** Makes the editor's links work: following, dimming, completion, previews and embeds. */

import type { EditorState, Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { nameMatchesMax } from '../../../src-shared/ipc/links.ts'
import { noteInLink, noteLink } from '../../../src-shared/ipc/note-link.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { errorMessage, unlessLost, type WindowBridge } from '../../bridge/bridge.ts'
import { copyText } from '../../bridge/clipboard.ts'
import { linkPorts } from '../../editor/preview/link-ports.ts'
import { requestRedraw } from '../../editor/preview/revealing.ts'
import { propertySuggester } from '../../editor/properties/property-suggester.ts'
import { suggester } from '../../editor/properties/suggestions.tsx'
import { draggedNotes, isNotes } from '../../notes/drag-out.ts'
import { announceRename, withUpdatedLinks } from '../../notes/rename-notice.ts'
import { isInCard, noteOf } from '../../session/note-of.ts'
import type { Sessions } from '../../session/sessions.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { until } from '../../ui/store.ts'
import type { LinkActions } from '../../workspace/link-actions.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { createFollowing, type FollowingPorts } from './following.ts'
import { hoverPreview } from './hover-preview.tsx'
import { isIn, linkCompletion } from './link-completion.ts'
import { createLinkStore } from './link-store.ts'
import type { ContentPorts } from './linked-content.ts'
import { NoteEmbed } from './note-embed.ts'
import { titleLine } from './title-line.ts'
import { undoTypedTitle } from './title-undo.ts'
import './links.css'

export interface NoteLinksPorts extends FollowingPorts {
  readonly sessions: Pick<Sessions, 'open' | 'unsent' | 'unconfirmed'>
  showTag(tag: string): void
}

interface NoteLinks {
  /** Says where links lead. */
  readonly resolving: Extension
  /** For a note and for a card of a canvas. */
  readonly inText: Extension
  readonly inNote: Extension
  readonly actions: LinkActions
  readonly content: ContentPorts
}

export function noteLinks(bridge: WindowBridge, ports: NoteLinksPorts): NoteLinks {
  const { notices, summary } = ports
  const store = createLinkStore(bridge)
  const following = createFollowing(bridge, store, ports)
  const content = { store, following, summary, showTag: ports.showTag }

  const titleLeft = async (state: EditorState, isPartOfStep: boolean): Promise<void> => {
    const id = await waitUntilCreated(ports.sessions, state)
    await waitUntilSent(ports.sessions, id)
    const renamed = await bridge.call('links/title-left', { id })
    if (!renamed.ok) return notices.notify(errorText(renamed.error), null, [id])
    const { updated, undo, unchangedQueries } = renamed.value
    // A step is undone as a whole, and the links then follow again. So its own notice stays.
    if ((updated.length === 0 && !unchangedQueries) || (isPartOfStep && notices.get()?.action))
      return
    // A note's first title is no rename.
    if (undo === null) return notices.notify(withUpdatedLinks('', updated).trimStart())
    const result = { ...renamed.value, undo: isPartOfStep ? null : undo }
    const [note] = await bridge.call('notes/summaries', { ids: [id] })
    const title = displayTitle(note?.title ?? '')
    const done = t('Renamed to “{title}”.', { title })
    announceRename(bridge, notices, id, done, result, [], (run) => {
      const undoing = waitUntilSent(ports.sessions, id).then(() =>
        undoTypedTitle(ports.sessions, id, run),
      )
      // The next Ctrl+Z needs the text that comes back.
      keysWaitFor(undoing.then(() => true))
      return undoing
    })
  }
  /** What stands for the note between `[[` and `]]`. */
  const nameOf = async (id: NoteId, from: NoteId | null): Promise<string | undefined> => {
    const request = { query: summary(id)?.title ?? '', limit: nameMatchesMax, dataNotes: true }
    const matches = await bridge.call('links/names', from === null ? request : { ...request, from })
    return matches.find((match) => match.id === id)?.link
  }
  const linkTo = async (id: NoteId, from: NoteId | null): Promise<string> => {
    const title = summary(id)?.title ?? ''
    const name = title === '' ? undefined : await nameOf(id, from)
    if (name === undefined) return `[${labelSource('markdown', title || 'Note')}](${noteLink(id)})`
    const isTitle = name === title || name.endsWith(`/${title}`)
    return isTitle ? `[[${name}]]` : `[[${name}|${labelSource('wiki', title)}]]`
  }
  const copyBlockLink = async (id: NoteId, block: string): Promise<void> => {
    const name = (await nameOf(id, null)) ?? noteLink(id)
    await copyText(`[[${name}#^${block}]]`)
    notices.notify(t('Copied a link to this block.'), null, [id])
  }

  const resolving = linkPorts.of({
    openNote: (link, view, event) => following.follow(noteOf(view.state), link, event),
    isMissing: (link, state, from = noteOf(state)) =>
      link.name !== '' && store.target(from, link) === null,
    embed: (link, state, label) => {
      const from = noteOf(state)
      const target = store.target(from, link)
      // A note that embeds all of itself would never end.
      if (!target || (target.id === from && (link.heading ?? link.block) === null)) return null
      return new NoteEmbed(content, { target, anchor: link, label, within: from })
    },
    copyBlockLink: (block, view) => {
      const id = noteOf(view.state)
      if (id !== null && !isInCard(view.state))
        copyBlockLink(id, block).catch((error) => notices.notify(errorMessage(error)))
    },
    openAddress: (address) => following.openAddress(address),
    searchTag: (tag) => ports.showTag(tag),
  })
  const inText = [
    resolving,
    ViewPlugin.define((view) => ({ destroy: store.subscribe(() => requestRedraw(view)) })),
    linkCompletion({ bridge, store, notices }),
    EditorView.clipboardInputFilter.of((text, state) => {
      const id = noteInLink(text)
      const { from, to } = state.selection.main
      const isInLink = /(?:\]\(|<|\[\[|\]: ?)$/.test(state.sliceDoc(Math.max(0, from - 3), from))
      if (id === null || isInLink || isIn(state, from, /Code|Math|URL|FrontMatter/)) return text
      const selected = state.sliceDoc(from, to)
      const title = labelSource('markdown', summary(id)?.title || 'Note')
      return `[${selected === '' || selected.includes('\n') ? title : selected}](${noteLink(id)})`
    }),
  ]
  const inNote = [
    suggester.of(propertySuggester(bridge)),
    hoverPreview(content),
    linkDroppedNotes((ids, from) =>
      Promise.all(ids.map((id) => linkTo(id, from))).catch((error) => {
        notices.notify(errorMessage(error))
        return null
      }),
    ),
    // If the connection is lost, the device ends the rename itself.
    titleLine((state, { isPartOfStep, isComplete }) => {
      const following = titleLeft(state, isPartOfStep).catch(unlessLost)
      // Undo or Redo would rename the note again while its links are being rewritten.
      if (isComplete)
        keysWaitFor(
          following.then(() => true),
          { yields: true },
        )
    }),
  ]
  return { resolving, inText, inNote, content, actions: { ...following, showTag: ports.showTag } }
}

/** Resolves to the id of the editor's note. On a busy device, a new note may get its id only after its editor has closed. */
async function waitUntilCreated(
  sessions: NoteLinksPorts['sessions'],
  state: EditorState,
): Promise<NoteId> {
  await until(sessions.unsent, () => noteOf(state) !== null)
  return noteOf(state) as NoteId
}

/** Resolves when the device has all that was typed into the note. */
export async function waitUntilSent(
  sessions: NoteLinksPorts['sessions'],
  id: NoteId,
): Promise<void> {
  // The editor calls during an update, before the session has counted the last keystroke.
  await Promise.resolve()
  const isSent = () => !sessions.unconfirmed().some((session) => session.id === id)
  await until(sessions.unsent, isSent)
}

/** Notes that are dragged from the list into the text become links there. `linksTo` resolves to null if it fails. */
function linkDroppedNotes(
  linksTo: (ids: readonly NoteId[], from: NoteId | null) => Promise<readonly string[] | null>,
): Extension {
  const insertLinks = async (view: EditorView, ids: readonly NoteId[]): Promise<void> => {
    const note = noteOf(view.state)
    const links = await linksTo(ids, note)
    const { state } = view
    if (links === null || noteOf(state) !== note || state.readOnly) return
    const from = state.selection.main.head
    const joined = links.join(' ')
    const insert = isIn(state, from, /^Table$/) ? joined.replaceAll('|', '\\|') : joined
    const selection = { anchor: from + insert.length }
    view.dispatch({ changes: { from, insert }, selection, userEvent: 'input.drop' })
  }
  const accepts = (data: DataTransfer | null, view: EditorView): data is DataTransfer =>
    data !== null && isNotes(data) && !view.state.readOnly
  return EditorView.domEventHandlers({
    dragover: ({ dataTransfer }, view) => accepts(dataTransfer, view),
    drop: ({ dataTransfer, clientX: x, clientY: y }, view) => {
      if (!accepts(dataTransfer, view)) return false
      // The cursor keeps the place while the device is asked for the names.
      view.dispatch({ selection: { anchor: view.posAtCoords({ x, y }, false) } })
      view.focus()
      void insertLinks(view, draggedNotes(dataTransfer))
      return true
    },
  })
}
