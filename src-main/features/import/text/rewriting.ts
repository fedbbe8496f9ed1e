/** Changes to the Markdown of other apps. */

import { stringify } from 'yaml'
import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { decodePercents } from '../../../../src-shared/markdown/destination.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { eachLink, type MarkdownLink } from '../../../../src-shared/markdown/links.ts'
import { parseMarkdown } from '../../../../src-shared/markdown/parse.ts'
import { resolveInFolder } from '../../../../src-shared/markdown/paths.ts'
import type { ImportedNote } from '../../../core/note-files/reading/imported-note.ts'
import {
  formatNames,
  type Reason,
  rejectedFile,
  warning,
} from '../../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from '../importer.ts'

/** Replaces the destinations of links and pictures. `change` returns null to keep one. */
export function relink(text: string, change: (link: MarkdownLink) => string | null): string {
  const edits = eachLink(text)
    .flatMap((link) => {
      const insert = change(link)
      return insert === null ? [] : [{ ...link.destinationSpan, insert }]
    })
    .toArray()
  return applyEdits(text, edits)
}

/** Applies `change` to the parts of the text that are not code or maths. */
export function outsideCode(text: string, change: (part: string) => string): string {
  if (!/[`$]|~~~|^(?: {4}|\t)/m.test(text)) return change(text)
  let changed = ''
  let end = 0
  parseMarkdown(text).iterate({
    enter: ({ name, from, to }) => {
      if (!/^(InlineCode|FencedCode|CodeBlock|InlineMath|DisplayMath|MathBlock)$/.test(name))
        return true
      changed += change(text.slice(end, from)) + text.slice(from, to)
      end = to
      return false
    },
  })
  return changed + change(text.slice(end))
}

/** Adds properties to the text's front matter. Empty values are left out. */
export function withProperties(
  text: string,
  properties: Readonly<Record<string, unknown>>,
): string {
  const matter = frontMatterOf(text)
  const added = Object.entries(properties).filter(([key, value]) => {
    const isEmpty =
      value === undefined || value === '' || (Array.isArray(value) && value.length === 0)
    return !isEmpty && !matter?.fields.some((field) => field.key === key.toLowerCase())
  })
  if (added.length === 0) return text
  const yaml = stringify(Object.fromEntries(added), { lineWidth: 0 })
  return matter === null
    ? `---\n${yaml}---\n${text}`
    : text.replace(/\r\n?|\n/, (end) => end + yaml)
}

/** Finds what a relative address in a file of an export means. */
export class Addresses<T> {
  readonly #byPath = new Map<string, T>()

  set(path: string, value: T): void {
    this.#byPath.set(path, value)
    const key = path.normalize().toLowerCase()
    if (!this.#byPath.has(key)) this.#byPath.set(key, value)
  }

  /** `address` is as written: it may be percent-encoded, or really hold a percent sign. */
  find(from: string, address: string): T | undefined {
    const bare = address.replace(/[?#].*/s, '')
    for (const spelling of [decodePercents(bare), bare, decodePercents(address), address]) {
      const path = resolveInFolder(folderOf(from), spelling.replaceAll('\\', '/'))
      if (spelling === '' || path === null) continue
      const found = this.#byPath.get(path) ?? this.#byPath.get(path.normalize().toLowerCase())
      if (found !== undefined) return found
    }
    return undefined
  }
}

export function isWebAddress(address: string): boolean {
  return /^([a-z][a-z0-9+.-]+:|\/\/)/i.test(address)
}

/** What the links of one note lead to and the export does not hold. */
export class Missing {
  readonly files = new Set<string>()
  readonly notes = new Set<string>()

  /** The note, followed by the report's lines about it. */
  itemsOf(note: ImportedNote, warnings: readonly Reason[] = []): ImportItem[] {
    const lines = warnings.map((reason) => warning(note.path, reason))
    return [{ kind: 'note', note }, ...lines, ...this.report(note.path)]
  }

  report(path: string): ImportItem[] {
    const files = [...this.files].map((name) =>
      rejectedFile(
        name,
        message(
          'import.attachment-missing',
          'It is attached to {note}, but is not in the export.',
          { note: formatNames([path]) },
        ),
      ),
    )
    if (this.notes.size === 0) return files
    return [
      ...files,
      warning(
        path,
        message('import.links-missing', 'It links to notes that are not in the export: {notes}.', {
          notes: formatNames([...this.notes]),
        }),
      ),
    ]
  }
}
