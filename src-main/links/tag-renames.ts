/** Rewrites the `#tags` in texts when a tag is renamed. */
import type { NoteId } from '../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { userError } from '../../src-shared/i18n/fields.ts'
import { message } from '../../src-shared/i18n/message.ts'
import {
  isInlineTag,
  planTagRename,
  type TagRewrite,
  tagEdits,
} from '../../src-shared/links/inline-tags.ts'
import { detached } from '../../src-shared/links/note-links.ts'
import { isUnderTag } from '../../src-shared/notes/scope.ts'
import type { ApiError } from '../requests/errors.ts'
import type { RenamesPorts } from './renames.ts'
import { withFormerName, withTextEdits } from './text-edits.ts'

interface TagChange {
  readonly from: string
  readonly to: string
}

type Plan = (id: NoteId, text: string) => readonly TagRewrite[]

export class TagRenames {
  readonly #ports: Pick<RenamesPorts, 'index' | 'notes' | 'write' | 'slices'>
  /** What the latest rename wrote, for its undo. */
  #latest = new Map<NoteId, readonly TagRewrite[]>()

  constructor(ports: RenamesPorts) {
    this.#ports = ports
  }

  /** The notes outside the trash whose texts have the tag; refused if the new name cannot stand there. */
  async affected({ from, to }: TagChange): Promise<Outcome<readonly NoteId[], ApiError>> {
    const { index } = this.#ports
    await index.read()
    const ids = [...index.all()]
      .filter(({ trashed, text }) => !trashed && text?.tags.some((tag) => isUnderTag(tag, from)))
      .map(({ names }) => names.id)
    if (ids.length === 0 || isInlineTag(to)) return ok(ids)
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

  rewrite(ids: readonly NoteId[], { from, to }: TagChange): Promise<Outcome<null, ApiError>> {
    const made = new Map<NoteId, readonly TagRewrite[]>()
    this.#latest = made
    return this.#write(ids, (id, text) => {
      const plan = detached(planTagRename(text, from, to))
      made.set(id, plan)
      return plan
    })
  }

  /** Restores the tags that the latest rename rewrote, in their own spelling. */
  undo(): Promise<Outcome<null, ApiError>> {
    const made = this.#latest
    this.#latest = new Map()
    return this.#write([...made.keys()], (id) => made.get(id)?.map(([a, b]) => [b, a]) ?? [])
  }

  async #write(ids: readonly NoteId[], plan: Plan): Promise<Outcome<null, ApiError>> {
    const slice = this.#ports.slices()
    const writing = []
    for (const id of ids) {
      writing.push(
        this.#ports.write(id, (document, at) => {
          const after = withTextEdits(
            document,
            tagEdits(document.text, plan(id, document.text)),
            at,
          )
          // A tag in a first line is part of that note's name.
          return after.ok ? ok(withFormerName(this.#ports, document, after.value, at)) : after
        }),
      )
      await slice()
    }
    for (const result of await Promise.all(writing)) {
      if (!result.ok && result.error.kind !== 'not-found') return result
    }
    return ok(null)
  }
}
