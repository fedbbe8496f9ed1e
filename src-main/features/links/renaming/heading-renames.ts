/** Renames a heading together with the links to it, and undoes that. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Renamed } from '../../../../src-shared/ipc/links.ts'
import type { HeadingName } from '../../../../src-shared/links/heading-names.ts'
import { detached, linkNameOf } from '../../../../src-shared/links/note-links.ts'
import { applyEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { withTextEdits } from '../../../core/notes/writes/replacements.ts'
import { withRewrites } from '../../../core/notes/writes/rewrites.ts'
import { type ApiError, noSuchNote, notNow, type Result } from '../../../core/requests/errors.ts'
import { type HeadingPlan, type HeadingProblem, linkEdits, planHeading } from './heading-plan.ts'
import type { NoteRenames } from './note-renames.ts'
import type { Done, RenameRunner, RenamesPorts } from './rename-runner.ts'
import { withFormerName } from './text-edits.ts'

export interface HeadingRequest {
  readonly id: NoteId
  readonly heading: HeadingName
  readonly words: string
}

/** For each note, in the order of its text: what the edits of its links have replaced, and with what. */
type Replaced = Map<NoteId, readonly { readonly before: string; readonly after: string }[]>

interface Rename extends HeadingRequest {
  readonly replaced: Replaced
  /** Of the rename that this one undoes. */
  readonly earlier: Replaced | null
}

const errors: Readonly<Record<HeadingProblem, ApiError>> = {
  gone: notNow(
    message('heading.gone', 'The note has changed, and this heading is no longer in it.'),
  ),
  invalid: userError('does-not-fit', message('heading.invalid', 'This text can’t be a heading.')),
  ambiguous: userError(
    'name-taken',
    message(
      'heading.ambiguous',
      'Links couldn’t tell this heading from another one. Choose a different name.',
    ),
  ),
}

export class HeadingRenames {
  readonly #ports: RenamesPorts
  readonly #runner: RenameRunner
  readonly #renames: NoteRenames

  constructor(ports: RenamesPorts, runner: RenameRunner, renames: NoteRenames) {
    this.#ports = ports
    this.#runner = runner
    this.#renames = renames
  }

  /** The heading changes last, so that a rename which was interrupted is finished by repeating it. */
  async rename(request: HeadingRequest, earlier: Replaced | null = null): Result<Renamed> {
    const rename: Rename = { ...request, replaced: new Map(), earlier }
    const { id, heading } = request
    const begun = await this.#runner.inTurn(() => this.#updateOtherNotes(rename))
    if (!begun.ok) return begun
    const { text, plan } = begun.value
    const write = () => this.#updateOwnNote(rename)
    const after = applyEdits(text, [plan.edit])
    // A first heading may be the note's name as well.
    const done =
      derivedTitle(after) === derivedTitle(text)
        ? await write().then((written) => (written.ok ? ok({ updated: [] }) : written))
        : await this.#renames.change([{ id, text: after }], { write })
    if (!done.ok) return done
    await this.#ports.index.named()
    await this.#ports.headingRenamed({ id, plan, names: this.#ports.index.names })
    const back = detached({
      id,
      heading: plan.after[plan.index]?.name ?? heading,
      words: heading.words,
    })
    const { replaced } = rename
    return ok({
      updated: [...new Set([...replaced.keys(), ...done.value.updated])],
      undo:
        earlier === null ? this.#renames.keepUndo(this.rename.bind(this, back, replaced)) : null,
    })
  }

  /** Changes nothing if a link cannot follow. */
  async #updateOtherNotes(rename: Rename): Result<{ text: string; plan: HeadingPlan }> {
    const { index, notes, slices, write, writeBlocker } = this.#ports
    const blocker = writeBlocker()
    if (blocker !== null) return fail(blocker)
    await index.read()
    const text = await notes.text(rename.id)
    const names = index.names.get(rename.id)
    if (text === null || names === undefined) return fail(noSuchNote)
    const planned = planHeading(text, rename.heading, rename.words)
    if (!planned.ok) return fail(errors[planned.error])
    const plan = planned.value
    const slice = slices()
    const linking: NoteId[] = []
    for (const source of new Set([rename.id, ...index.sourcesOf([names])])) {
      const edits = this.#editsIn(source, (await notes.text(source)) ?? '', rename, plan)
      if (!edits.ok) return edits
      if (edits.value.length > 0 && source !== rename.id) linking.push(source)
      await slice()
    }
    const writing: Promise<Done>[] = []
    for (const source of linking) {
      const written = write(source, (document, at) => {
        const edits = this.#editsIn(source, document.text, rename, plan)
        if (!edits.ok) return edits
        const after = withRewrites(document, edits.value, at)
        return after.ok ? ok(withFormerName(this.#ports, document, after.value, at)) : after
      })
      writing.push(written)
      await slice()
    }
    for (const result of await Promise.all(writing))
      if (!result.ok && result.error.kind !== 'not-found') return result
    return ok({ text, plan })
  }

  #updateOwnNote(rename: Rename): Promise<Done> {
    return this.#ports.write(rename.id, (document, at) => {
      const plan = planHeading(document.text, rename.heading, rename.words)
      if (!plan.ok) return fail(errors[plan.error])
      const edits = this.#editsIn(rename.id, document.text, rename, plan.value)
      return edits.ok ? withTextEdits(document, [plan.value.edit, ...edits.value], at) : edits
    })
  }

  /** Also records what they replace. An undo restores each link as it was written. */
  #editsIn(
    source: NoteId,
    text: string,
    { id, replaced, earlier }: Rename,
    plan: HeadingPlan,
  ): Outcome<readonly TextEdit[], ApiError> {
    const { index, notes, isFile } = this.#ports
    const from = index.names.get(source)
    const origin = notes.note(source)?.origin ?? null
    const edits = linkEdits(text, plan, (link) => {
      const name = linkNameOf(link)
      if (name === null || from === undefined) return false
      return index.names.resolve(from, name)?.note.id === id && !isFile(link, origin)
    })
    if (!edits.ok) return fail(errors[edits.error])
    const changes = edits.value.map((edit) => ({
      before: text.slice(edit.from, edit.to),
      after: edit.insert,
    }))
    if (changes.length > 0) replaced.set(source, detached(changes))
    const left = [...(earlier?.get(source) ?? [])]
    return ok(
      edits.value.map((edit, at) => {
        const found = left.findIndex(({ after }) => after === changes[at]?.before)
        const [undone] = found < 0 ? [] : left.splice(found, 1)
        return { ...edit, insert: undone?.before ?? edit.insert }
      }),
    )
  }
}
