/** Builders of small exports, and a device's notes as a reader sees them. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { pack } from 'tar-stream'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import type { UploadFrom } from '../../../src-main/features/import/apply/import.ts'
import { rawZip } from '../export/raw-zip.ts'

export type Files = Readonly<Record<string, string | Uint8Array>>

export function zipOf(files: Files): Uint8Array {
  return rawZip(Object.entries(files).map(([name, data]) => ({ name, data, isPacked: true })))
}

export function tarOf(files: Files): Promise<Buffer> {
  const tar = pack()
  for (const [name, data] of Object.entries(files)) tar.entry({ name }, Buffer.from(data))
  tar.finalize()
  return buffer(tar)
}

export function filesIn(root: string): Files {
  const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  )
  const paths = files.map((file) => join(file.parentPath, file.name))
  return Object.fromEntries(paths.map((path) => [relative(root, path), readFileSync(path)]))
}

export const md5 = (data: string | Uint8Array) => createHash('md5').update(data).digest('hex')
export const sha256 = (data: string | Uint8Array) => createHash('sha256').update(data).digest('hex')

export function enexNote(title: string, html: string, more = ''): string {
  const content = `<![CDATA[<?xml version="1.0"?><!DOCTYPE en-note SYSTEM "http://xml.evernote.com/pub/enml2.dtd"><en-note>${html}</en-note>]]>`
  return `<note><title>${title}</title><content>${content}</content><created>20200304T050600Z</created>${more}</note>\n`
}

export function enexResource(name: string, data: string | Uint8Array, type = 'image/png'): string {
  const base64 = Buffer.from(data).toString('base64').replace(/.{76}/g, '$&\n')
  return `<resource><data encoding="base64">\n${base64}\n</data><mime>${type}</mime><resource-attributes><file-name>${name}</file-name></resource-attributes></resource>`
}

export const enexHead =
  '<?xml version="1.0" encoding="UTF-8"?>\n<en-export application="Evernote">\n'
export const enexOf = (...notes: string[]) => `${enexHead}${notes.join('')}</en-export>\n`

export function joplinItem(id: string, type: number, text: string, properties: object = {}): Files {
  const lines = Object.entries({ id: id.repeat(32), ...properties, type_: type }).map(
    ([key, each]) => `${key}: ${each}`,
  )
  return { [`${id.repeat(32)}.md`]: `${text}\n\n${lines.join('\n')}` }
}

export async function upload(
  device: Device,
  name: string,
  data: string | Uint8Array,
  from: Partial<UploadFrom> = {},
) {
  const options = { source: '', isConfirmed: false, language: 'en-US', name, ...from }
  return (await device.transfer.importing()).upload(Readable.from([Buffer.from(data)]), options)
}

/** With the trash, sorted by title. */
export async function notesOn(device: Device) {
  const notes = (await device.notes.all()).map(async (summary) => {
    const read = await device.notes.read(summary.id, { linearizable: false })
    if (!read.ok) throw new Error(read.error.message)
    return { ...summary, text: read.value.draft ?? read.value.body }
  })
  return (await Promise.all(notes)).sort((a, b) => (a.title < b.title ? -1 : 1))
}

export async function hashesOn(device: Device, note: string | null = null): Promise<string[]> {
  return (await device.files.list({ note, unused: null })).map(({ hash }) => hash)
}

/** A Word document whose paragraphs are numbered from 0. */
export function wordDocument(paragraphs: number): Uint8Array {
  return docxOf(Array.from({ length: paragraphs }, (_, at) => `Paragraph ${at} of the minutes`))
}

export function docxOf(paragraphs: readonly string[]): Uint8Array {
  const body = paragraphs.map((text) => `<w:p><w:r><w:t>${text}</w:t></w:r></w:p>`)
  return zipOf({
    '[Content_Types].xml':
      '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
    'word/document.xml': `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>${body.join('')}</w:body></w:document>`,
  })
}
