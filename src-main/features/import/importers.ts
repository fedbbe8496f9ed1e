import { appleNotes } from './formats/apple-notes.ts'
import { evernote } from './formats/evernote.ts'
import { html } from './formats/html.ts'
import { joplin } from './formats/joplin.ts'
import { keep } from './formats/keep.ts'
import { logseq } from './formats/logseq.ts'
import { markdown, quire } from './formats/markdown.ts'
import { notion } from './formats/notion.ts'
import { roam } from './formats/roam.ts'
import { simplenote } from './formats/simplenote.ts'
import { standardNotes } from './formats/standard-notes.ts'
import { bear, textBundle } from './formats/textbundle.ts'
import type { Importer, ImportInput } from './importer.ts'

/** Each importer is offered the entries that those before it have left. */
const importers: readonly Importer[] = [
  quire,
  notion,
  joplin,
  logseq,
  bear,
  textBundle,
  keep,
  simplenote,
  standardNotes,
  roam,
  evernote,
  appleNotes,
  html,
  markdown,
]

export interface Detected {
  readonly importer: Importer
  readonly input: ImportInput
}

/** The one place where the format is detected. A zip or folder may hold exports of several apps. */
export async function detect(input: ImportInput): Promise<Detected[]> {
  const detected: Detected[] = []
  let rest = input.entries
  for (const importer of importers) {
    if (rest.length === 0) break
    const entries = await importer.detect({ ...input, entries: rest })
    if (entries.length === 0) continue
    detected.push({ importer, input: { ...input, entries } })
    const claimed = new Set(entries)
    rest = rest.filter((entry) => !claimed.has(entry))
  }
  return detected
}
