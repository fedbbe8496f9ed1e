/**
 * All note sessions of a window. Routes the device's steps to them, resumes them after a reconnect, and decides how long each lives.
 * A session with unsent edits is never dropped.
 */
import type { EditorState, Extension, Transaction } from '@codemirror/state'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { after, type WindowBridge, whenConnected } from '../bridge/bridge.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { NoteSession } from './session.ts'
import { isDeleted, type SessionPorts, type UnsentEdits } from './session-ports.ts'
import { historyOwner, sharedHistory } from './shared-history.ts'
import { whenOpened } from './when-opened.ts'

/** How many sessions that no tab uses stay cached, with their undo history and selection, when the user switches notes. */
export const cachedSessionsMax = 12

export interface Sessions {
  /** Sets the editor's extensions. Call it before the first session opens. */
  configure(extensions: Extension): void
  open(id: NoteId): NoteSession
  /** Another session of a note that is open already, for the other pane: a session has one editor. */
  second(id: NoteId): NoteSession
  /** Opens a note that no tab need show, such as an embedded view spec, until `release` is called. */
  hold(id: NoteId): { readonly session: NoteSession; release(): void }
  /** A tentative note becomes a real one at its first keystroke. `created` then gets the id. */
  tentative(created: (id: NoteId) => void): NoteSession
  /**
   * Names the sessions that panes and tabs use. Any other tentative note or second session ends once its edits are sent and no
   * other session needs its undo history.
   */
  retain(used: readonly NoteSession[]): void
  /** Edits the note of a session. If that has ended meanwhile, the note's current session makes the edit. */
  change(session: NoteSession, make: (state: EditorState) => Transaction): Promise<void>
  /** Resends edits that were stored before a reload. This session is never shown; use `open` for that. */
  restore(edits: UnsentEdits): NoteSession
  /** The number of edits, in all notes, that the main process has not made durable. */
  readonly unsent: Readable<number>
  /** The sessions that have unsent edits. */
  unconfirmed(): readonly NoteSession[]
  /** Reports permanently deleted notes. */
  purged(ids: readonly NoteId[]): void
}

/** `isAwaited`: a file is on its way into this session, which must stay open for its link. */
export function createSessions(
  bridge: WindowBridge,
  isAwaited: (session: NoteSession) => boolean = () => false,
): Sessions {
  let extensions: Extension = []
  /** In the order of their last use, the newest last. A tentative note joins when it is created. */
  const cached = new Map<NoteId, NoteSession>()
  /** Tentative notes and sessions outside the cache, kept while they have unsent edits. */
  const uncached = new Set<NoteSession>()
  let retained: readonly NoteSession[] = []
  const held: NoteSession[] = []
  const unsent = createStore(0)
  let windowAuthor: string | null = null

  const all = (): readonly NoteSession[] => [...cached.values(), ...uncached]
  const count = (): void => {
    unsent.set(all().reduce((sum, session) => sum + session.status.get().unsent, 0))
  }
  const sharing = sharedHistory((id) => all().filter((session) => session.id === id))
  const ports = (created: (id: NoteId) => void = () => {}): SessionPorts => ({
    call: bridge.call,
    author: randomHex(12), // unique across all windows and devices
    window: () => windowAuthor,
    tentativeId: randomHex(16),
    extensions: [extensions, sharing],
    after,
    created,
  })
  const trackUnsent = (session: NoteSession): NoteSession => {
    session.status.subscribe(count)
    return session
  }
  const close = (id: NoteId): void => {
    if (all().some((session) => session.id === id)) return
    void bridge.call('notes/close', { id }).catch(() => {
      // The device closes the note itself when the connection is lost.
    })
  }
  const isInUse = (session: NoteSession): boolean =>
    hasUnsent(session) || retained.includes(session) || held.includes(session) || isAwaited(session)
  const cache = (id: NoteId, session: NoteSession): void => {
    const before = cached.get(id)
    if (before !== undefined && before !== session && isInUse(before)) uncached.add(before)
    cached.delete(id)
    cached.set(id, session)
    const idle = [...cached].filter(([, old]) => !old.isAttached && !isInUse(old))
    for (const [oldId] of idle.slice(0, -cachedSessionsMax)) {
      cached.delete(oldId)
      close(oldId)
    }
  }
  /** Whether another session may still adopt this one's undo history. It must then keep following the note, so that the history fits. */
  const ownsHistory = (session: NoteSession): boolean =>
    all().some(
      (other) =>
        other.id === session.id &&
        (!uncached.has(other) || retained.includes(other)) &&
        historyOwner(other.state) === session,
    )
  const dropUnused = (): void => {
    for (const session of uncached) {
      if (isInUse(session) || ownsHistory(session)) continue
      uncached.delete(session)
      if (session.id !== null) close(session.id)
    }
  }
  const open = (id: NoteId): NoteSession => {
    const known = cached.get(id)
    if (known !== undefined && !isDeleted(known.status.get())) {
      cache(id, known)
      return known
    }
    const session = trackUnsent(new NoteSession(ports(), id))
    cache(id, session)
    connect(session)
    return session
  }

  bridge.subscribe('note', (steps) => {
    cached.get(steps.id)?.receive(steps)
    for (const session of uncached) session.receive(steps)
  })
  whenConnected(bridge, async () => {
    windowAuthor = (await bridge.call('status/alive', null)).window
  })
  whenConnected(bridge, () => {
    dropUnused()
    for (const session of all()) connect(session)
  })

  return {
    configure: (all) => {
      extensions = all
    },
    unsent,
    unconfirmed: () => all().filter(hasUnsent),
    open,
    change: async (session, make) => {
      if (session.id === null || all().includes(session)) return session.change(make)
      const current = open(session.id)
      await whenOpened(current)
      if (current.status.get().phase === 'open') current.change(make)
    },
    hold: (id) => {
      const session = open(id)
      held.push(session)
      return { session, release: () => void held.splice(held.indexOf(session), 1) }
    },
    second: (id) => {
      const session = trackUnsent(new NoteSession(ports(), id))
      uncached.add(session)
      connect(session)
      return session
    },
    retain: (used) => {
      // A session that a tab has just left is the most recently used.
      const left = retained.filter((session) => !used.includes(session))
      retained = used
      for (const [id, session] of [...cached]) if (left.includes(session)) cache(id, session)
      dropUnused()
    },
    tentative: (created) => {
      const onCreated = (id: NoteId): void => {
        uncached.delete(session)
        cache(id, session)
        created(id)
      }
      const session = trackUnsent(new NoteSession(ports(onCreated), null))
      uncached.add(session)
      return session
    },
    restore: (edits) => {
      const { author, note } = edits
      // Its steps are from before the reload, and so no part of the undo history.
      const own = { ...ports(), author, tentativeId: note, extensions }
      const session = trackUnsent(NoteSession.restore(own, edits))
      uncached.add(session)
      count()
      void session.resume()
      return session
    },
    purged: (ids) => {
      for (const session of all()) {
        if (session.id !== null && ids.includes(session.id)) session.onPurged()
      }
    },
  }
}

function connect(session: NoteSession): void {
  void session.resume()
  void session.openEarly()
}

function hasUnsent(session: NoteSession): boolean {
  return session.status.get().unsent > 0
}

export function randomHex(bytes: number): string {
  return crypto.getRandomValues(new Uint8Array(bytes)).toHex()
}

export const [useSessions, provideSessions] = createService<Sessions>()
