/** Reads the exports in one scratch file in another process, and starts that again after each file that exceeds a limit [I45]. */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { assert } from '../../../../src-shared/basics/assert.ts'
import { Lock } from '../../../../src-shared/basics/lock.ts'
import { type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { sentences } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { rejectedFile } from '../../../core/note-files/reading/report-lines.ts'
import type { Scratch } from '../containers/scratch.ts'
import type { UnpackOptions } from '../containers/unpacking.ts'
import { Unreadable } from '../importer.ts'
import { type ReaderLimits, readerLimits } from '../limits.ts'
import type { ExportFacts, NotOpened } from '../open-import.ts'
import { turns } from '../turns.ts'
import type { Upload } from '../uploads.ts'
import { Attempts } from './attempts.ts'
import type { AttachmentItem, ReadItem } from './read-items.ts'
import { ReaderEnded, type ReaderOptions, ReaderProcess } from './reader-process.ts'

export interface ReadExport extends ExportFacts {
  /** May be called again, but not concurrently. */
  items(withAttachments: boolean): AsyncIterable<ReadItem>
  /** Of the first texts that need an encoding. Known once all items were read. */
  textExcerpts(): readonly Uint8Array[]
}

interface Export {
  readonly id: number
  readonly upload: Upload
  readonly options: UnpackOptions
  readonly opening: Attempts
  /** Kept from the preview, so that the import does not wait for the same files again. */
  readonly reading: Attempts
  /** The process that has it open. */
  process: ReaderProcess | null
  excerpts: readonly Uint8Array[]
}

const filesPerMessageMax = 2_000

export class ExportReader {
  readonly #scratch: Scratch
  readonly #options: ReaderOptions
  readonly #limits: ReaderLimits
  #process: ReaderProcess | null = null
  #exports = 0
  readonly #rereadLock = new Lock()

  /** The reader writes behind the end of `scratch`, so nothing may be appended between `open` and `close`. */
  constructor(scratch: Scratch, options: ReaderOptions) {
    this.#scratch = scratch
    this.#options = options
    this.#limits = options.limits ?? readerLimits
  }

  /** An export that exceeds a limit of the reader as a whole has one item, which says so. */
  async open(upload: Upload, options: UnpackOptions): Promise<Outcome<ReadExport, NotOpened>> {
    const opening = new Attempts(this.#limits)
    const reading = new Attempts(this.#limits)
    const one: Export = {
      id: ++this.#exports,
      upload,
      options,
      opening,
      reading,
      process: null,
      excerpts: [],
    }
    const textExcerpts = () => one.excerpts
    for (;;) {
      try {
        const facts = await this.#open(one, await this.#ensureProcess())
        if (!facts.ok) return facts
        return ok({
          ...facts.value,
          textExcerpts,
          items: (withAttachments) => this.#items(one, withAttachments),
        })
      } catch (cause) {
        if (!(cause instanceof ReaderEnded)) throw cause
        if (opening.refuse(cause) !== null) continue
        const line = rejectedFile(nameOf(upload), opening.reasonFor(cause))
        async function* items(): AsyncGenerator<ReadItem> {
          yield line
        }
        return ok({
          source: upload.source,
          formats: [],
          nameExcerpts: [],
          listing: null,
          textExcerpts,
          items,
        })
      }
    }
  }

  async close(): Promise<void> {
    const process = this.#process
    this.#process = null
    await process?.release()
  }

  async #ensureProcess(): Promise<ReaderProcess> {
    if (this.#process?.isAlive) return this.#process
    await this.close()
    const process = await ReaderProcess.take(this.#scratch.file, this.#options)
    process.send({ kind: 'reset', scratchSize: this.#scratch.size })
    this.#process = process
    return process
  }

  async #open(one: Export, process: ReaderProcess): Promise<Outcome<ExportFacts, NotOpened>> {
    const { id, options, opening } = one
    const files = one.upload.kind === 'folder' ? one.upload.files : []
    for (let at = 0; at < files.length; at += filesPerMessageMax) {
      process.send({ kind: 'files', files: files.slice(at, at + filesPerMessageMax) })
      await nextTurn()
    }
    const upload = one.upload.kind === 'folder' ? { ...one.upload, files: [] } : one.upload
    process.send({ kind: 'open', id, upload, options, refusals: opening.refusals })
    let response = await process.next()
    for (; response.kind === 'step'; response = await process.next())
      opening.setStep(response.number)
    assert(response.kind === 'opened', 'the reader answers the job that it was given')
    one.process = process
    return response.outcome
  }

  /** A process that has this export open. */
  async #ensureOpen(one: Export): Promise<ReaderProcess> {
    const process = await this.#ensureProcess()
    if (one.process === process) return process
    const again = await this.#open(one, process)
    assert(again.ok, 'an export opens each time if it has opened once')
    return process
  }

  async *#items(one: Export, withAttachments: boolean): AsyncGenerator<ReadItem> {
    const { reading, upload } = one
    for (let fromStep: number | null = 0; fromStep !== null;) {
      try {
        return yield* this.#attempt(one, fromStep, withAttachments)
      } catch (cause) {
        if (!(cause instanceof ReaderEnded)) throw cause
        fromStep = reading.refuse(cause, fromStep)
        if (fromStep !== null) continue
        const part = message('import.first-part', 'Only the first part was imported.')
        yield rejectedFile(nameOf(upload), sentences(reading.reasonFor(cause), part))
      }
    }
  }

  async *#attempt(
    one: Export,
    fromStep: number,
    withAttachments: boolean,
  ): AsyncGenerator<ReadItem> {
    const { id, reading } = one
    reading.setStep(null)
    const process = await this.#ensureOpen(one)
    process.send({ kind: 'read', id, fromStep, withAttachments, refusals: reading.refusals })
    const slice = turns()
    let response = await process.next()
    try {
      // Chunks that come here are those of an attachment that was skipped.
      for (; response.kind !== 'end'; response = await process.next()) {
        if (response.kind === 'step') reading.setStep(response.number)
        if (response.kind !== 'item' && response.kind !== 'attachment') continue
        const { item } = response
        if (item.kind !== 'warning') reading.setStep(null)
        if (item.kind === 'attachment') yield withBytes(item, process)
        else if (item.kind !== 'text' || !item.isRereadable) yield item
        else yield { ...item, reread: this.#rereader(one, item.path) }
        await slice()
      }
      one.excerpts = response.excerpts
    } finally {
      if (response.kind !== 'end') process.kill()
    }
  }

  /** For use after the last item. */
  #rereader(one: Export, path: string): () => Promise<string> {
    const reread = async (): Promise<string> => {
      const process = await this.#ensureOpen(one)
      process.send({ kind: 'reread', id: one.id, path })
      const response = await process.next()
      assert(response.kind === 'text', 'the reader answers the job that it was given')
      if (!response.outcome.ok) throw new Unreadable(response.outcome.error)
      return response.outcome.value
    }
    return () => this.#rereadLock.run(reread)
  }
}

function withBytes(item: AttachmentItem, process: ReaderProcess): AttachmentItem {
  async function* bytes(): AsyncGenerator<Uint8Array> {
    let response = await process.next()
    for (; response.kind === 'chunk'; response = await process.next()) yield response.bytes
    assert(response.kind === 'attachment-end', 'an attachment ends before the next item')
    if (response.damage !== null) throw new Unreadable(response.damage)
  }
  return { ...item, file: { ...item.file, bytes: bytes() } }
}

function nameOf(upload: Upload): string {
  return (upload.kind === 'file' && upload.file.path) || upload.source || 'The export'
}
