import { folderOf } from '../../../../src-shared/basics/paths.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import { frontMatterOf } from '../../../../src-shared/markdown/front-matter.ts'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { frontMatterMetadataOf, validTags } from './front-matter-metadata.ts'
import type { ImportedNote } from './imported-note.ts'
import { isShortened } from './notebook-path.ts'
import type { Reason } from './report-lines.ts'

export interface ValidMetadata {
  readonly title: string | null
  readonly tags: readonly string[]
  readonly text: string
  /** What had to be cut or left out. */
  readonly warnings: readonly Reason[]
}

/** Fits a note of another app to the limits of a note. A title that is too long stays whole in the text. */
export function validMetadata(note: ImportedNote): ValidMetadata {
  const warnings: Reason[] = []
  const tags = validTags(note.tags ?? [], warnings)
  if (isShortened(folderOf(note.path)))
    warnings.push(
      message(
        'import.notebook-shortened',
        'The name of its notebook was too long, and was shortened.',
      ),
    )
  const whole = (note.title ?? '').replace(/[\s\p{Cc}]+/gu, ' ').trim()
  let { text } = note
  if (whole.length > titleLengthMax) {
    warnings.push(
      message(
        'import.title-shortened',
        'Its title was shortened to {max} characters. The whole title is in the text.',
        { max: titleLengthMax },
      ),
    )
    const start = frontMatterOf(text)?.end ?? 0
    if (!text.includes(whole)) text = `${text.slice(0, start)}# ${whole}\n\n${text.slice(start)}`
  }
  const title = whole
    .slice(0, titleLengthMax)
    .replace(/\p{Surrogate}/gu, '')
    .trim()
  // JSON can hold half a surrogate pair; a note cannot.
  return {
    title: title || null,
    tags,
    text: text.toWellFormed(),
    warnings,
  }
}

export type Converted = Omit<ImportedNote, 'path' | 'text'> & {
  readonly warnings: readonly Reason[]
}

/** The metadata that is found in a Markdown file. */
export function metadataIn({ text, path }: Pick<ImportedNote, 'path' | 'text'>): Converted {
  const metadata = frontMatterMetadataOf(text)
  // Other devices derive the title from plain YAML themselves.
  const title = metadata.isPlainYaml ? null : metadata.title
  const valid = validMetadata({ path, title, text, tags: metadata.tags })
  return {
    title: valid.title,
    tags: valid.tags,
    createdAt: metadata.createdAt ?? undefined,
    updatedAt: metadata.updatedAt ?? undefined,
    warnings: [...metadata.warnings, ...valid.warnings],
  }
}
