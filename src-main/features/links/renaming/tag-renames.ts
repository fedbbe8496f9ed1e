/** Rewrites `#tags` and `tags` properties when a tag is renamed. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../../src-shared/base/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import {
  isInlineTag,
  planTagRename,
  propertyRenameEdits,
  tagEdits,
} from '../../../../src-shared/links/inline-tags.ts'
import { detached } from '../../../../src-shared/links/note-links.ts'
import { renamedName } from '../../../../src-shared/notes/replicated/renaming.ts'
import { isSameName, isUnderTag } from '../../../../src-shared/notes/scope.ts'
import type { IndexedNote } from '../../../core/link-index/link-index.ts'
import type { ApiError } from '../../../core/requests/errors.ts'
import {
  type OnProgress,
  type PlanPorts,
  type Repair,
  type TagChange,
  undoing,
} from './rename-plan.ts'
import type { Done, RenameRunner, Updated } from './rename-runner.ts'

export class TagRenames {
  readonly #ports: PlanPorts
  readonly #runner: RenameRunner
  /** Takes the latest rename back. */
  #undo: readonly Repair[] = []

  constructor(ports: PlanPorts, runner: RenameRunner) {
    this.#ports = ports
    this.#runner = runner
  }

  /** The notes whose texts have the tag; refused if the new name cannot stand there. Inline tags in the trash stay. */
  async affected({ from, to }: TagChange): Promise<Outcome<readonly NoteId[], ApiError>> {
    const { index } = this.#ports
    await index.read()
    const has = (tags: readonly string[] = []) => tags.some((tag) => isUnderTag(tag, from))
    const isInline = ({ trashed, text }: IndexedNote) => !trashed && has(text?.tags)
    const notes = [...index.all()].filter((note) => isInline(note) || has(note.text?.propertyTags))
    if (isInlineTag(to) || !notes.some(isInline)) return ok(notes.map(({ names }) => names.id))
    return fail(
      userError(
        'does-not-fit',
        message(
          'tag.not-inline',
          '“{from}” is also used in the text of notes, where “#{to}” wouldn’t be a tag. Use letters, digits, “_”, “-” and “/”.',
          { from, to },
        ),
      ),
    )
  }

  /** `write` renames the tag where it is a property, before the texts of `ids` are rewritten. */
  rename(
    ids: readonly NoteId[],
    { from, to }: TagChange,
    write: () => Promise<Done>,
    onProgress: OnProgress,
  ): Promise<Done> {
    this.#undo = []
    if (ids.length === 0) return write()
    return this.#runner.inTurn(async () => {
      const slice = this.#ports.slices()
      const repairs: Repair[] = []
      for (const id of ids) {
        const text = (await this.#ports.notes.text(id)) ?? ''
        const isTrashed = this.#ports.notes.note(id)?.trashed
        const plan = (now: string) => (isTrashed ? [] : planTagRename(now, from, to))
        const editsOf = (now: string) => [
          ...propertyRenameEdits(now, from, to),
          ...tagEdits(now, plan(now)),
        ]
        repairs.push({ id, rewrites: detached(plan(text)), editsOf })
        onProgress('planning', repairs.length, ids.length)
        await slice()
      }
      const tag = { from, to }
      const updated = await this.#runner.run(
        { tag, changes: [], repairs },
        write,
        this.#moved(tag),
        onProgress,
      )
      if (updated.ok) this.#undo = undoing(repairs)
      return updated
    })
  }

  /** Restores the tags that the latest rename rewrote, in their own spelling. */
  undo(): Promise<Updated> {
    const repairs = this.#undo.map((repair) => ({
      ...repair,
      editsOf: (text: string) => tagEdits(text, repair.rewrites),
    }))
    this.#undo = []
    return this.#runner.inTurn(() => this.#runner.run({ changes: [], repairs }))
  }

  /** A note whose property tags the rename changes. */
  #moved(change: TagChange): NoteId | undefined {
    const { index, notes } = this.#ports
    const isRenamed = (tag: string) => renamedName(tag, change, isSameName) !== tag
    const ids = [...index.all()].map(({ names }) => names.id)
    return ids.find((id) => notes.note(id)?.tags.some(isRenamed))
  }
}
