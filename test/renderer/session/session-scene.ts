/** A fake main process for a session, and a window on its text. */
import { ChangeSet, type EditorState, Text, type Transaction } from '@codemirror/state'
import { LostConnection } from '../../../src-renderer/bridge/bridge.ts'
import { NoteSession } from '../../../src-renderer/session/session.ts'
import type { SessionPorts } from '../../../src-renderer/session/session-ports.ts'
import { undoGroupHistory } from '../../../src-renderer/session/undo-groups.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import type { StepBatch } from '../../../src-shared/ipc/contract.ts'
import type { TextStep } from '../../../src-shared/ipc/steps.ts'

export const id = 'a'.repeat(32)

/** The main process's side of one note. The test controls every response and event. */
export class Authority {
  text = Text.of([''])
  dataKind?: 'canvas' | 'base'
  since: number
  /** Of its life. */
  epoch = 'first'
  steps: TextStep[] = []
  /** Calls and pauses wait here until the test lets them go: a network of its own pace. */
  readonly waiting: (() => void)[] = []
  readonly pushes: StepBatch[] = []
  readonly titles: (string | null)[] = []
  readonly titlesBefore: (string | null | undefined)[] = []
  refusal: { kind: string; message: string } | null = null
  isCut = false
  /** Takes what is sent, but its answer and event are lost on the way. */
  isMute = false
  readonly sessions: NoteSession[] = []

  constructor(text: string, since = 3) {
    this.text = Text.of(text.split('\n'))
    this.since = since
  }

  get version(): number {
    return this.since + this.steps.length
  }

  session(author: string, isTentative = false): NoteSession {
    const session = new NoteSession(this.ports(author), isTentative ? null : id)
    this.sessions.push(session)
    return session
  }

  ports(author: string): SessionPorts {
    return {
      call: ((name: keyof Calls, request: never) => this.call(name, request)) as never,
      author,
      tentativeId: id,
      window: () => 'page-1',
      extensions: undoGroupHistory(),
      after: (ms, then) => {
        if (ms === 0) this.waiting.push(then)
        return () => {}
      },
      created: () => {},
    }
  }

  call(name: keyof Calls, request: unknown): Promise<unknown> {
    if (this.isCut) return Promise.reject(new LostConnection('cut'))
    return new Promise((resolve, reject) => {
      this.waiting.push(() => {
        if (this.isCut) return reject(new LostConnection('cut'))
        const response = this.answer(name, request)
        if (this.isMute) reject(new LostConnection('mute'))
        else resolve(response)
      })
    })
  }

  answer(name: keyof Calls, request: unknown): unknown {
    switch (name) {
      case 'notes/create':
        return ok({ id })
      case 'notes/first-text':
        return this.text.toString()
      case 'notes/open':
        return ok({
          summary: { id, dataKind: this.dataKind },
          epoch: this.epoch,
          version: this.version,
          text: this.text.toString(),
        })
      case 'notes/pull': {
        const { version } = request as { version: number }
        if (version < this.since || version > this.version) return null
        return { id, version, steps: this.steps.slice(version - this.since) }
      }
      case 'notes/kept':
        return ok(null)
      case 'notes/push':
        return this.accept(request as StepBatch)
      case 'links/rename':
        if (this.refusal !== null) return fail(this.refusal)
        this.titles.push((request as { name: string | null }).name)
        this.titlesBefore.push((request as { before?: string | null }).before)
        return ok({ updated: [], undo: null })
      default:
        throw new Error(`the test does not answer ${name}`)
    }
  }

  accept(push: StepBatch) {
    this.pushes.push(push)
    if (this.refusal !== null) return fail(this.refusal)
    if (push.version !== this.version) {
      const steps = this.steps.slice(push.version - this.since)
      return fail({ kind: 'behind', missed: { id, version: push.version, steps } })
    }
    this.apply(push.steps)
    return ok({ version: this.version })
  }

  apply(steps: readonly TextStep[]): void {
    const { version } = this
    for (const update of steps) {
      this.text = ChangeSet.fromJSON(update.changes).apply(this.text)
      this.steps.push(update)
    }
    if (this.isMute) return
    for (const session of this.sessions) session.receive({ id, version, steps })
  }

  elsewhere(from: number, to: number, insert: string): void {
    const changes = ChangeSet.of({ from, to, insert }, this.text.length)
    this.apply([{ author: 'other-device', changes: changes.toJSON() }])
  }

  /** Lets everything that waits go, until nothing does. */
  async settle(): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve))
      const waiting = this.waiting.splice(0)
      if (waiting.length === 0) return
      for (const go of waiting) go()
    }
  }
}

/** A view without a screen. */
export class View {
  composing = false
  state: EditorState
  readonly session: NoteSession
  constructor(session: NoteSession) {
    this.session = session
    this.state = session.state
    session.attach(this)
  }
  dispatch(transaction: Transaction): void {
    this.state = transaction.state
    this.session.applyTransactions(transaction.state, [transaction])
  }
  type(at: number, insert: string): void {
    this.dispatch(this.state.update({ changes: { from: at, insert }, userEvent: 'input.type' }))
  }
  get text(): string {
    return this.state.doc.toString()
  }
}

export async function openView(authority: Authority, author = 'window-1'): Promise<View> {
  const session = authority.session(author)
  void session.resume()
  await authority.settle()
  return new View(session)
}
