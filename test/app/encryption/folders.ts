import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { filesWithWord } from '../../support/marker-words.ts'

/** Without the empty file that a running device holds on Windows. */
export function filesOf(dir: string): Map<string, Buffer> {
  const entries = readdirSync(dir, { recursive: true, withFileTypes: true })
  const paths = entries
    .filter((each) => each.isFile() && each.name !== 'lock.guard')
    .map((e) => join(e.parentPath, e.name))
  return new Map(
    paths.map((path) => [relative(dir, path).replaceAll('\\', '/'), readFileSync(path)]),
  )
}

const markers = ['wombat', 'quokka', 'numbat', 'bilby']

/** The files below the folder that show a marker. */
export function withWords(dir: string): string[] {
  const files = filesOf(dir)
  return markers.flatMap((word) => filesWithWord(files, word))
}

export async function attachmentOf(device, path: string): Promise<Buffer> {
  const { value: file } = await device.files.open(path)
  const chunks = []
  for await (const chunk of file.stream(0, file.info.size)) chunks.push(Buffer.from(chunk))
  return Buffer.concat(chunks)
}
