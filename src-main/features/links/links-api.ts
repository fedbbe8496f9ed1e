import type { NoteId } from '../../../src-shared/base/ids.ts'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { inlineTagsUndo, type Renamed } from '../../../src-shared/ipc/links.ts'
import { paragraphsOf } from '../../../src-shared/links/anchors.ts'
import type { Documents } from '../../core/notes/editing/documents.ts'
import { withTextEdits } from '../../core/notes/writes/replacements.ts'
import type { Writes } from '../../core/notes/writes/writes.ts'
import { type ApiError, noSuchNote, notNow, type Result } from '../../core/requests/errors.ts'
import type { Wait } from '../../core/requests/wait.ts'
import type { Attachments } from '../attachments/attachments.ts'
import { type Mention, mentionEdits } from './backlinks.ts'
import { exportLocations } from './export-locations.ts'
import type { Links } from './links.ts'
import { listLinks, type NoteLinks } from './outgoing-links.ts'

/** What the calls about links need of the current membership. */
export interface LinksApiParts {
  readonly links: Links
  readonly attachments: Pick<Attachments, 'names' | 'records'>
  readonly documents: Pick<Documents, 'get'>
  writes(): Writes
}

type Renaming = Promise<Outcome<Renamed, ApiError>>

/** The API for links between notes, and for renames. */
export class LinksApi {
  readonly #parts: () => Promise<LinksApiParts>

  constructor(parts: () => Promise<LinksApiParts>) {
    this.#parts = parts
  }

  async of(id: NoteId): Promise<Outcome<NoteLinks, ApiError>> {
    const { links, attachments } = await this.#parts()
    await links.settled()
    const locations = (text: string) => exportLocations({ ...links, attachments }, id, text)
    const listed = await listLinks(links, id, locations)
    return listed === null ? fail(noSuchNote) : ok(listed)
  }

  async linkMention(mention: Mention): Result<unknown> {
    const { index, write } = await this.#links()
    await index.named()
    return write(mention.note, (document, at) => {
      const edits = mentionEdits(index, document.text, mention)
      return edits.length === 0 ? fail(mentionChanged) : withTextEdits(document, edits, at)
    })
  }

  async nameBlock(id: NoteId, paragraph: string, block: string): Result<unknown> {
    return (await this.#links()).write(id, (document, at) => {
      const found = paragraphsOf(document.text).find(({ source }) => source === paragraph)
      if (found === undefined) return fail(mentionChanged)
      const edit = { from: found.to, to: found.to, insert: ` ^${block}` }
      return withTextEdits(document, [edit], at)
    })
  }

  async text(id: NoteId): Promise<string | null> {
    return (await this.#links()).notes.text(id)
  }

  /** Resolves when all is saved here. */
  async rename(id: NoteId, name: string | null): Renaming {
    const { renames, titles } = await this.#links()
    await titles.left(id)
    return renames.rename(id, name)
  }

  async titleLeft(id: NoteId): Renaming {
    return (await this.#links()).titles.left(id)
  }

  async undo(token: string): Renaming {
    const { renames, tags } = await this.#links()
    if (token !== inlineTagsUndo) return renames.undo(token)
    const undone = await tags.undo()
    return undone.ok ? ok({ updated: [], undo: null }) : undone
  }

  /** Whether the group has applied the pending edits of these notes within the wait. */
  async areApplied(ids: readonly NoteId[], wait: Wait): Promise<boolean> {
    const member = await this.#parts()
    const writes = member.writes()
    const pending = ids.filter((id) => member.documents.get(id) !== undefined)
    const results = await Promise.all(pending.map((id) => writes.change(id, ok, wait)))
    return results.every((result) => !result.ok || result.value.state === 'applied')
  }

  async #links(): Promise<Links> {
    return (await this.#parts()).links
  }
}

const mentionChanged = notNow(
  message('link.text-gone', 'The note has changed, and this text is no longer in it.'),
)
