import type { DeviceId, NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { OpenedNote, Presence, StepBatch, WindowId } from '../../../src-shared/ipc/contract.ts'
import type { WindowPresence } from '../../core/notes/documents/presence.ts'
import { tooLarge } from '../../core/notes/writes/based-edit.ts'
import { droppedTags, withoutDroppedTags } from '../../core/notes/writes/tag-edits.ts'
import { type ApiError, failWith, noSuchNote, type Result } from '../../core/requests/errors.ts'
import { validationMessage } from '../../core/requests/validation-message.ts'
import { loadText, type NotesMember } from './notes-member.ts'

/** The window's steps are based on an older version: it must first apply the steps that it missed. */
export interface Behind {
  readonly kind: 'behind'
  readonly missed: StepBatch
}

export interface WindowsApiPorts {
  member(): Promise<NotesMember>
  /** The membership as it is, without waiting. */
  current(): NotesMember
  /** Identifies this run of the process: a window's document versions are valid for one run only. */
  readonly epoch: string
  isPresenceOn(): boolean
  turnPresence(on: boolean): void
}

/** The API for windows and browser pages only: each is a collaborative-editing client of this device's documents. */
export class WindowsApi {
  readonly #ports: WindowsApiPorts

  constructor(ports: WindowsApiPorts) {
    this.#ports = ports
  }

  async open(id: NoteId, window: WindowId): Result<OpenedNote> {
    const member = await this.#ports.member()
    const unread = await loadText(member, id)
    if (unread !== null) return fail(unread)
    const { documents, view } = member
    const document = documents.openFor(id, window)
    const summary = view.displaySummary(id)
    if (document === null || summary === null) return fail(noSuchNote)
    const { version, text } = document
    return ok({ summary, epoch: this.#ports.epoch, version, text })
  }

  close(id: NoteId, window: WindowId): void {
    void this.#ports.member().then(({ documents, links }) => {
      links.titles.onClosed(window, id)
      documents.closeFor(id, window)
    })
  }

  async push(
    request: StepBatch,
    window: WindowId,
  ): Promise<Outcome<{ readonly version: number }, ApiError | Behind>> {
    const member = await this.#ports.member()
    const error = member.self.writeBlocker()
    if (error !== null) return fail(error)
    const waking = loadText(member, request.id)
    // Writes can have become blocked only during an `await`.
    const unread = waking === null ? null : ((await waking) ?? member.self.writeBlocker())
    if (unread !== null) return fail(unread)
    const before = member.documents.get(request.id)
    const pushed = member.documents.push(request, window, (was, is) =>
      member.links.keeper.onTyped(was, is),
    )
    if (pushed.ok) {
      const after = member.documents.get(request.id)
      if (before !== undefined && after !== undefined) {
        member.links.titles.onTyped(before, after, window)
        // If this is refused, the note only keeps a tag; a failed disk shows below.
        if (droppedTags(before, after).length > 0)
          void member.links.write(request.id, (now, at) => ok(withoutDroppedTags(before, now, at)))
      }
      // The window drops its steps when it gets the response, so they must be durable first.
      const saved = await waitUntilDurable(member, request.id)
      return saved.ok ? pushed : saved
    }
    switch (pushed.error.kind) {
      case 'behind': {
        const { id, version } = request
        return fail({ kind: 'behind', missed: { id, version, steps: pushed.error.missed } })
      }
      case 'no-note':
        return fail(noSuchNote)
      case 'reopen':
        return fail(openAgain)
      case 'too-large':
        return fail(tooLarge)
      case 'refused':
        return failWith('does-not-fit', validationMessage(pushed.error.reason))
    }
  }

  /** Resolves when all that was typed into the note until now is durable. */
  async whenDurable(id: NoteId): Result<null> {
    return waitUntilDurable(await this.#ports.member(), id)
  }

  pull(id: NoteId, version: number): StepBatch | null {
    return this.#ports.current().documents.pull(id, version)
  }

  /** What other devices have open. */
  presence(): Presence {
    const { presence, machine } = this.#ports.current()
    const nameOf = (id: DeviceId) => machine.state.members.get(id)?.name ?? ''
    const present = presence.present().map((each) => ({ ...each, name: nameOf(each.id) }))
    return { on: this.#ports.isPresenceOn(), present }
  }

  /** Sets the window's note and cursors; null: it has no note open. */
  reportPresence(where: WindowPresence | null, window: WindowId): void {
    this.#ports.current().presence.report(window, where)
  }

  turnPresence(on: boolean): Presence {
    this.#ports.turnPresence(on)
    this.#ports.current().presence.onSettingChanged()
    return this.presence()
  }

  windowClosed(window: WindowId): void {
    void this.#ports.member().then(({ documents, presence, links }) => {
      links.titles.onClosed(window)
      presence.report(window, null)
      documents.closeAllFor(window)
    })
  }
}

function waitUntilDurable(member: NotesMember, id: NoteId): Result<null> {
  return member.documents.whenDurable(id).then(
    () => ok(null),
    () => fail(member.self.writeBlocker() ?? openAgain),
  )
}

const openAgain: ApiError = userError(
  'not-now',
  message('note.reopen', 'Open this note again to continue.'),
)
