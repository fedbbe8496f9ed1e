/** What runs in the reader's process: all unpacking, parsing and converting. */

import { assert } from '../../../../src-shared/basics/assert.ts'
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { causeOf } from '../../../../src-shared/i18n/fields.ts'
import { chunkBytesMax, startWatchdog } from '../../../core/subprocess/child.ts'
import { Scratch } from '../containers/scratch.ts'
import { Unreadable } from '../importer.ts'
import { type OpenedImport, openImport } from '../open-import.ts'
import { watchSteps } from '../steps.ts'
import type { StoredFile } from '../uploads.ts'
import { decodeAgain } from './decoded-file.ts'
import { DeviceLink, type Order } from './device-link.ts'
import type { Job, Refusals } from './messages.ts'
import { type AttachmentItem, readItems, textOfItem } from './read-items.ts'

type JobOf<Kind> = Extract<Job, { kind: Kind }>

export function serve(memoryBytesMax: number): Promise<void> {
  startWatchdog(memoryBytesMax)
  return new Jobs().link.respond({ kind: 'ready' })
}

class Jobs {
  readonly link = new DeviceLink((order) => {
    this.#do(order).catch((cause: unknown) => {
      const stack = (cause instanceof Error && cause.stack) || String(cause)
      return this.link.send({ kind: 'failed', stack })
    })
  })
  readonly #exports = new Map<number, OpenedImport>()
  #scratch = new Scratch(this.link.scratchFile)
  #files: StoredFile[] = []
  #step = 0

  async #do(order: Order): Promise<void> {
    switch (order.kind) {
      case 'reset':
        this.#exports.clear()
        this.#scratch = new Scratch(this.link.scratchFile, order.scratchSize)
        return
      case 'files':
        return void this.#files.push(...order.files)
      case 'open':
        return this.#open(order)
      case 'read':
        return this.#read(order)
      case 'reread':
        return this.#reread(order)
      case 'article':
        return this.#article(order)
    }
  }

  async #open({ id, upload, options, refusals }: JobOf<'open'>): Promise<void> {
    this.#countSteps(refusals)
    const whole = upload.kind === 'folder' ? { ...upload, files: this.#files.splice(0) } : upload
    const opened = await openImport(this.#scratch, whole, options)
    if (!opened.ok) return this.link.respond({ kind: 'opened', outcome: opened })
    this.#exports.set(id, opened.value)
    const { source, formats, nameExcerpts, listing } = opened.value
    await this.link.respond({
      kind: 'opened',
      outcome: ok({ source, formats, nameExcerpts, listing }),
    })
  }

  async #read({ id, fromStep, withAttachments, refusals }: JobOf<'read'>): Promise<void> {
    this.#countSteps(refusals)
    const opened = this.#export(id)
    for await (const item of readItems(opened.items(), opened.decoder)) {
      if (this.#step < fromStep) continue
      if (item.kind === 'attachment') await this.#sendAttachment(item, withAttachments)
      else await this.link.respond({ kind: 'item', item }, textOfItem(item)?.length)
    }
    await this.link.respond({ kind: 'end', excerpts: opened.decoder.excerpts })
  }

  async #sendAttachment(item: AttachmentItem, withBytes: boolean): Promise<void> {
    const { bytes, ...file } = item.file
    await this.link.respond({ kind: 'attachment', item: { ...item, file: { ...file, bytes: [] } } })
    try {
      // A preview counts the valid canvases and view specs.
      for await (const chunk of withBytes || dataKindOfPath(file.path) !== null ? bytes : []) {
        for (let at = 0; at < chunk.length; at += chunkBytesMax) {
          // A copy, because Electron would send the whole buffer of a view.
          const piece = new Uint8Array(chunk.subarray(at, at + chunkBytesMax))
          await this.link.respond({ kind: 'chunk', bytes: piece }, piece.length)
        }
      }
      await this.link.respond({ kind: 'attachment-end', damage: null })
    } catch (cause) {
      if (!(cause instanceof Unreadable)) throw cause
      await this.link.respond({ kind: 'attachment-end', damage: causeOf(cause) })
    }
  }

  async #reread({ id, path }: JobOf<'reread'>): Promise<void> {
    const opened = this.#export(id)
    const entry = opened.entryAt(path)
    assert(entry !== undefined, 'a file that was read is in its export')
    const outcome = decodeAgain(await entry.bytes(), opened.decoder)
    await this.link.respond({ kind: 'text', outcome })
  }

  async #article({ page }: JobOf<'article'>): Promise<void> {
    const { articleOf } = await import('../clip/article.ts')
    await this.link.respond({ kind: 'article', outcome: articleOf(page) }, page.html.length)
  }

  #export(id: number): OpenedImport {
    const found = this.#exports.get(id)
    assert(found !== undefined, 'an export is opened before it is read')
    return found
  }

  #countSteps(refusals: Refusals): void {
    this.#step = 0
    watchSteps(async (path) => {
      const number = ++this.#step
      await this.link.respond({ kind: 'step', number, path })
      return refusals.get(number) ?? null
    })
  }
}
