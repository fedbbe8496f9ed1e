import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import {
  addressOf,
  fileKey,
  type NamedFile,
  sourceOf,
  validatePath,
} from '../../../src-shared/files/file.ts'
import { causeOf } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { Attachments } from '../../attachments/attachments.ts'
import { namesPerCommand } from '../../attachments/naming.ts'
import type { SourceAttachment } from '../importer.ts'
import type { Reason } from '../rejected-file.ts'

/** Imports the attachments of one import. Keeps their exact names, because the notes link to them. */
export class AttachmentImporter {
  readonly #attachments: Attachments
  /** Files that are stored but not yet named, by `fileKey`. */
  readonly #waiting = new Map<string, NamedFile>()

  constructor(attachments: Attachments) {
    this.#attachments = attachments
  }

  /** `named`: the name to assign in the group. The name is durable after `settle`. */
  async import(
    { path, bytes }: SourceAttachment,
    named: Pick<NamedFile, 'source' | 'path'>,
  ): Promise<Outcome<null, Reason>> {
    const error = validatePath(named.path)
    if (error !== null)
      return fail(message('import.bad-name', 'Its name can’t be used: {cause}.', { cause: error }))
    const stored = await this.#attachments.store(path, bytes)
    if (!stored.ok) return fail(causeOf(stored.error))
    const file = { source: sourceOf(named.source), path: named.path, ...stored.value }
    // An export repeats a file that notes in several folders link to.
    if (this.#waiting.has(fileKey(file))) await this.settle()
    const status = this.#attachments.naming.statusOf(file)
    if (status === 'free') {
      this.#waiting.set(fileKey(file), file)
      if (this.#waiting.size >= namesPerCommand) await this.settle()
      return ok(null)
    }
    this.#attachments.named(file.hash)
    if (status === 'has') return ok(null)
    if (status === 'taken') return fail(nameTakenReason)
    const record = this.#attachments.at(addressOf(file))
    const restored = record === null ? ok(null) : await this.#attachments.mark(record, 'active')
    return restored.ok ? restored : fail(causeOf(restored.error))
  }

  /** Resolves when the names of all files imported so far are durable. */
  async settle(): Promise<void> {
    const files = [...this.#waiting.values()]
    this.#waiting.clear()
    await this.#attachments.nameAll(files)
    for (const { hash } of files) this.#attachments.named(hash)
  }
}

const nameTakenReason: Reason = message(
  'import.name-taken',
  'Another file already has this name, ignoring upper and lower case. Rename it and import it again.',
)
