/** Opens the note that a link leads to, and creates it if there is none. */

import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import type { Anchor } from '../../../src-shared/links/anchors.ts'
import { anchorOf } from '../../../src-shared/links/note-links.ts'
import { resolveInFolder } from '../../../src-shared/markdown/paths.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import { collectionName, collectionsState } from '../../bridge/collections-state.ts'
import type { NoteLink } from '../../editor/preview/link-ports.ts'
import { notebookProblem, titleProblem } from '../../notes/name-problems.ts'
import type { Notices } from '../../ui/announce.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { type OpenOptions, whereForLink } from '../../workspace/open-options.ts'
import type { LinkStore } from './link-store.ts'

export type Gesture = MouseEvent | KeyboardEvent

export interface FollowingPorts {
  readonly notices: Notices
  summary(id: NoteId): NoteSummary | undefined
  openAt(id: NoteId, options: OpenOptions): void
  /** Asks the user, then opens the address in another program. */
  openOutside(address: string): void
}

export interface Following {
  follow(from: NoteId | null, link: NoteLink, event: Gesture): void
  open(id: NoteId, anchor: Anchor, event?: Gesture): void
  /** An address with a scheme, which may be that of a note. */
  openAddress(address: string, event?: Gesture): void
}

export function createFollowing(
  bridge: WindowBridge,
  store: LinkStore,
  { notices, summary, openAt, openOutside }: FollowingPorts,
): Following {
  const open: Following['open'] = (id, { heading, block }, event) => {
    const at = block !== null ? { block } : heading !== null ? { heading } : undefined
    // On a canvas, a link to a heading alone has no note.
    if (!isNoteId(id)) return
    const openHere = (): void => openAt(id, { at, where: whereForLink(event) })
    if (summary(id) !== undefined || collectionName(collectionsState.get()) === null) openHere()
    else void bridge.collections?.openElsewhere(id).then((isOpened) => isOpened || openHere())
  }
  const create = async (from: NoteId | null, name: string): Promise<NoteId | string> => {
    const here = (from === null ? null : summary(from)?.notebook) ?? ''
    const isRelative = /^\.\.?\//.test(name) || !name.includes('/')
    const path = resolveInFolder(isRelative ? here : '', name.replace(/\.md$/i, ''))
    const title = fileNameOf(path ?? '').trim()
    const notebook = notebookOfPath(path ?? '')
    if (path === null) return t('Couldn’t create the note: its path is outside your notebooks.')
    const problem = titleProblem(title) ?? notebookProblem(notebook)
    if (problem !== null) return t('Couldn’t create the note. {reason}', { reason: problem })
    const day = await bridge.call('daily/linked', { name: name.includes('/') ? path : title })
    const created = await (day === null
      ? bridge.call('notes/create', { title, notebook })
      : bridge.call('daily/open', { ...day, time: localTimeOf(new Date()).time }))
    return created.ok ? created.value.id : errorText(created.error)
  }
  const idIn = (address: string): NoteId | null => {
    const id = noteInLink(address)
    return id && presentId(id, (each) => Boolean(summary(each)))
  }
  /** False: nothing was opened. */
  const follow = async (from: NoteId | null, link: NoteLink, event: Gesture): Promise<boolean> => {
    const id = link.name === '' ? from : (idIn(link.name) ?? (await store.resolve(from, link))?.id)
    if (id) open(id, link, event)
    if (id || link.name === '') return true
    const created = await create(from, link.name)
    if (!isNoteId(created)) return notices.report(created)
    openAt(created, { where: whereForLink(event), focus: true })
    return true
  }
  /** One after the other, so that a double click creates one note. */
  const lock = new Lock()
  return {
    open,
    follow: (from, link, event) => {
      const followed = lock
        .run(() => follow(from, link, event))
        .catch((error) => notices.report(errorMessage(error)))
      keysWaitFor(followed)
    },
    openAddress: (address, event) => {
      const id = idIn(address.split('#')[0] ?? '')
      if (id === null) return openOutside(address)
      open(id, anchorOf({ isExternal: true, path: address, heading: null, block: null }), event)
    },
  }
}
