/**
 * Repairs the links to a heading that were written apart from its rename. The renamed note records the rename as hashes. A link that is
 * in the log before that record is repaired by the renaming device. Any later one was pending when its device got the record, and is
 * repaired there.
 */
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import { headingKey } from '../../../../src-shared/links/anchors.ts'
import { headingsOf } from '../../../../src-shared/markdown/structure.ts'
import type { Documents } from '../../../core/notes/documents/documents.ts'
import type { NoteObserver } from '../../../core/notes/note-observer.ts'
import { emptyPlan } from '../../../core/notes/renaming/rename-job.ts'
import type { StateMachine } from '../../../core/state/machine.ts'
import { hasTextEdits } from '../../../logic/edits/queue.ts'
import { markOf, RewriteGraph, rewritesIn } from '../../../logic/edits/rewrites/records.ts'
import { planAnchors } from './heading-links.ts'
import { lateAnchorEdits } from './heading-plan.ts'
import type { RenameRunner, RenamesPorts } from './rename-runner.ts'

export interface LateHeadingsPorts extends RenamesPorts {
  readonly selfId: DeviceId
  readonly machine: Pick<StateMachine, 'state'>
  readonly documents: Pick<Documents, 'withPending'>
  isClosed(): boolean
}

/** The rename's own repairs follow its record, and get this long to arrive. */
const delayMs = 1_000

/** Stands in every note in which a heading was renamed. No link is spelled with a line break, so these records match no text. */
const anyRename = 'heading\n'
const anyRenameMark = markOf(anyRename)

function sourceOf(words: string): string {
  return anyRename + headingKey(words)
}

/** What the note records among its rewrites. */
export function headingRecords(before: string, after: string) {
  return [[anyRename, anyRename] as const, [sourceOf(before), sourceOf(after)] as const]
}

export class LateHeadings implements NoteObserver {
  readonly #ports: LateHeadingsPorts
  readonly #runner: RenameRunner
  /** The notes with a renamed heading, each with the notes that may have a late link to it. */
  #due = new Map<NoteId, Set<NoteId>>()

  constructor(ports: LateHeadingsPorts, runner: RenameRunner) {
    this.#ports = ports
    this.#runner = runner
  }

  changed(id: NoteId, layer: 'applied' | 'pending'): void {
    const { machine, documents, selfId } = this.#ports
    const note = layer === 'applied' ? machine.state.notes.get(id) : undefined
    if (note === undefined || note.seqs[selfId]?.index === note.index) return
    if (!rewritesIn(note.fields).some(([mark]) => mark === anyRenameMark)) return
    for (const { noteId, pending } of documents.withPending()) {
      if (!hasTextEdits(pending)) continue
      if (this.#due.size === 0) this.#ports.clock.after(delayMs, () => this.#repairDue())
      this.#due.set(id, (this.#due.get(id) ?? new Set()).add(noteId))
    }
  }

  purged(): void {
    // A repair finds no text of such a note.
  }

  reset(): void {
    const [pending] = this.#ports.documents.withPending()
    if (pending === undefined) return
    for (const id of this.#ports.machine.state.notes.keys()) this.changed(id, 'applied')
  }

  /** Call when the group has this device's rename of a heading in that note. */
  onCommitted(id: NoteId): Promise<void> {
    return this.#repair(id, () => true)
  }

  #repairDue(): void {
    const due = this.#due
    this.#due = new Map()
    for (const [id, linkers] of due) void this.#repair(id, (linker) => linkers.has(linker))
  }

  #repair(id: NoteId, mayBeLate: (linker: NoteId) => boolean): Promise<void> {
    const { index, notes, isClosed, warn } = this.#ports
    const work = async (): Promise<void> => {
      if (isClosed()) return
      await index.read()
      const names = index.names.get(id)
      const linkers = names ? [...new Set([id, ...index.allLinkersOf([names])])] : []
      if (!linkers.some(mayBeLate)) return
      const headings = headingsOf((await notes.text(id)) ?? '')
      const graph = new RewriteGraph(rewritesIn(notes.note(id)?.fields))
      const hasBecome = (former: string, words: string): boolean =>
        graph.hasPath(sourceOf(former), sourceOf(words))
      const repairs = await planAnchors(this.#ports, linkers.filter(mayBeLate), (text, link, to) =>
        to === id ? lateAnchorEdits(text, link, headings, hasBecome) : [],
      )
      if (repairs.length > 0) await this.#runner.run({ ...emptyPlan, repairs })
    }
    return this.#runner.inTurn(work).catch(warn)
  }
}
