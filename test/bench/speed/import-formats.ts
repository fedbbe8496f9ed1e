import { request } from 'node:http'
import { Readable } from 'node:stream'
import { json } from 'node:stream/consumers'
import { enexNote, enexOf } from '../../features/import/exports.ts'
import { here, startGroup } from '../../support/headless-device.ts'
import { rounded } from '../editing/stats.ts'
import { inTurns } from './turns.ts'
import { meter, peakMiB } from './usage.ts'
import { vaultZip } from './vault.ts'

export interface Export {
  readonly name: string
  readonly notes: number
  chunks(): Iterable<Uint8Array | string>
}

/** Imports into a new device, until it answers. `peakMiB`: the most memory that its process has had. */
export async function measureImport({ name, notes, chunks }: Export) {
  const { device, close } = await startGroup(['Laptop'], here)
  try {
    const { pid } = device(0)
    const { api, token } = device(0).apiFile()
    const used = meter([pid])
    const report = await new Promise((resolve, reject) => {
      const options = { method: 'POST', headers: { authorization: `Bearer ${token}` } }
      const post = request(`${api}/v1/import?name=${name}`, options, (response) =>
        resolve(json(response)),
      )
      Readable.from(chunks()).pipe(post.on('error', reject))
    })
    const { imported, refused } = report as { imported: number; refused: unknown[] }
    if (imported !== notes || refused.length > 0)
      throw new Error(JSON.stringify(report).slice(0, 500))
    const { seconds, cpuMs } = used()
    return { seconds, cpuMs, peakMiB: peakMiB(pid) }
  } finally {
    await close()
  }
}

/** As Evernote writes it: a `div` for each line, with bold words and links. */
function asEnml(markdown: string): string {
  const escaped = markdown.replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`)
  const marked = escaped
    .replace(/\*\*(.+?)\*\*/g, '<b>$1</b>')
    .replace(/\[([^[\]\n]+)\]\((https:[^)\s]+)\)/g, '<a href="$2">$1</a>')
  return marked
    .split('\n')
    .map((line) => `<div>${line || '<br/>'}</div>`)
    .join('')
}

export async function formatsAndSizes(files: readonly Buffer[]): Promise<object> {
  const exports: Record<string, Export> = {}
  for (const [size, some] of Object.entries({
    Tenth: files.slice(0, files.length / 10),
    All: files,
  })) {
    const zip = vaultZip(some)
    const enex = enexOf(
      some.map((file, at) => enexNote(`Note ${at}`, asEnml(file.toString()))).join(''),
    )
    exports[`markdown${size}`] = { name: 'vault.zip', notes: some.length, chunks: () => [zip] }
    exports[`enex${size}`] = { name: 'Notes.enex', notes: some.length, chunks: () => [enex] }
  }
  const medians = await inTurns(exports, measureImport)
  const ratio = (one: string, other: string, figure: string) =>
    rounded((medians[one]?.[figure] ?? 0) / (medians[other]?.[figure] ?? 0))
  const growth = (format: string) => ({
    time: ratio(`${format}All`, `${format}Tenth`, 'seconds'),
    memory: ratio(`${format}All`, `${format}Tenth`, 'peakMiB'),
  })
  return {
    ...medians,
    enexTimesMarkdown: ratio('enexAll', 'markdownAll', 'seconds'),
    tenTimesTheNotes: { markdown: growth('markdown'), enex: growth('enex') },
  }
}
