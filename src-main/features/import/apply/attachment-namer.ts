/** Gives an import's stored attachments their names, and reports them: at once, or together if they had to wait. */
import { dataKindOfPath } from '../../../../src-shared/basics/data-kind.ts'
import { displayPath } from '../../../core/note-files/reading/report-lines.ts'
import { type Address, type AttachmentImporter, newNameReason } from './attachment-importer.ts'
import type { ChangedPaths } from './changed-paths.ts'
import type { DataNotePlaces } from './data-note-places.ts'
import type { FileMatcher } from './file-matcher.ts'
import { addressesIn, type HeldAttachment } from './held-items.ts'
import type { Report } from './import-report.ts'
import type { ImportControl } from './staged-imports.ts'

interface NamerPorts {
  readonly files: Pick<AttachmentImporter, 'isUnchanged' | 'name' | 'rewrite' | 'settle'>
  readonly dataNotes?: Pick<DataNotePlaces, 'place'>
}

export class AttachmentNamer {
  readonly #ports: NamerPorts
  readonly #matcher: Pick<FileMatcher, 'vaults'>
  readonly #control: ImportControl

  constructor(ports: NamerPorts, matcher: Pick<FileMatcher, 'vaults'>, control: ImportControl) {
    this.#ports = ports
    this.#matcher = matcher
    this.#control = control
  }

  /** Empties `attachments` before it names the first. After a failure, the caller drops the contents that are left there. */
  async nameHeld(
    attachments: HeldAttachment[],
    paths: ChangedPaths,
    mayReplace: boolean,
    report: Report,
  ): Promise<void> {
    const { files, dataNotes } = this.#ports
    for (const [at, held] of attachments.entries()) {
      if (paths.isEmpty || held.isFixed || dataKindOfPath(held.path) !== 'canvas') continue
      const relink = (text: string) => paths.relinkCanvas(held.named, text)
      attachments[at] = { ...held, content: await files.rewrite(held.content, held.named, relink) }
    }
    const addressed = attachments.map((held) => ({
      ...held,
      addresses: addressesIn(held.isFixed ? [] : this.#matcher.vaults, held.named),
    }))
    const places = mayReplace ? await dataNotes?.place(addressed) : undefined
    attachments.length = 0
    for (const held of addressed) {
      const place = places?.get(held)
      await this.name(held, place ? [place] : held.addresses, mayReplace, report)
      if (held.hasNewName) report.warn(held.path, [newNameReason(held.named.path)])
    }
    await files.settle()
  }

  async name(
    { path, content, modifiedAt }: HeldAttachment,
    addresses: readonly [Address, ...Address[]],
    mayReplace: boolean,
    report: Report,
  ): Promise<void> {
    const isUnchanged = this.#ports.files.isUnchanged(content, addresses)
    const named = await this.#ports.files.name(content, addresses, mayReplace, modifiedAt)
    this.#control.done++
    if (!named.ok) return report.reject(path, named.error)
    report.attached.push(displayPath(path))
    if (isUnchanged) report.unchangedAttached.push(displayPath(path))
    if (named.value !== null) report.warn(path, [named.value])
  }
}
