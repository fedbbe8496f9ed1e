/** Opens the note that a link leads to, and creates it if there is none. */

import { isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { Lock } from '../../../src-shared/basics/lock.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { userRegion } from '../../../src-shared/i18n/region.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { noteInLink } from '../../../src-shared/ipc/note-link.ts'
import type { Period } from '../../../src-shared/ipc/periodic.ts'
import type { Anchor } from '../../../src-shared/links/anchors.ts'
import { anchorOf } from '../../../src-shared/links/note-links.ts'
import { resolveInFolder } from '../../../src-shared/markdown/paths.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { weeksOfRegion } from '../../../src-shared/time/weeks.ts'
import { type ErrorMessage, errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import { collectionName, collectionsState } from '../../bridge/collections-state.ts'
import type { NoteLink } from '../../editor/preview/link-ports.ts'
import { notebookProblem, titleProblem } from '../../notes/name-problems.ts'
import type { Notices } from '../../ui/announce.ts'
import { keysWaitFor } from '../../ui/held-keys/held-keys.ts'
import { type OpenOptions, type Where, whereForLink } from '../../workspace/open-options.ts'
import type { LinkStore } from './link-store.ts'

export type Gesture = MouseEvent | KeyboardEvent

export interface FollowingPorts {
  readonly notices: Notices
  summary(id: NoteId): NoteSummary | undefined
  openAt(id: NoteId, options: OpenOptions): void
  /** Creates the note of the day, or of its week, from its template. */
  openDay(date: string, where: Where, period: Period): void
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
  { notices, summary, openAt, openDay, openOutside }: FollowingPorts,
): Following {
  const open: Following['open'] = (id, { heading, block }, event) => {
    const at = block !== null ? { block } : heading !== null ? { heading } : undefined
    // On a canvas, a link to a heading alone has no note.
    if (!isNoteId(id)) return
    const openHere = (): void => openAt(id, { at, where: whereForLink(event) })
    if (summary(id) !== undefined || collectionName(collectionsState.get()) === null) openHere()
    else void bridge.collections?.openElsewhere(id).then((isOpened) => isOpened || openHere())
  }
  /** Opens the new note. */
  const create = async (from: NoteId | null, name: string, where: Where): Promise<ErrorMessage> => {
    const here = (from === null ? null : summary(from)?.notebook) ?? ''
    const isRelative = /^\.\.?\//.test(name) || !name.includes('/')
    const path = resolveInFolder(isRelative ? here : '', name.replace(/\.md$/i, ''))
    const title = fileNameOf(path ?? '').trim()
    const notebook = notebookOfPath(path ?? '')
    if (path === null) return t('Couldn’t create the note: its path is outside your notebooks.')
    const problem = titleProblem(title) ?? notebookProblem(notebook)
    if (problem !== null) return t('Couldn’t create the note. {reason}', { reason: problem })
    const day = await bridge.call('daily/linked', {
      name: name.includes('/') ? path : title,
      region: weeksOfRegion(userRegion()),
    })
    if (day !== null) {
      openDay(day.date, where, day.period)
      return null
    }
    const created = await bridge.call('notes/create', { title, notebook })
    if (!created.ok) return errorText(created.error)
    openAt(created.value.id, { where, focus: true })
    return null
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
    return notices.report(await create(from, link.name, whereForLink(event)))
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
