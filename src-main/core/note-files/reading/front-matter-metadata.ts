import { parse as parseToml, TomlDate } from 'smol-toml'
import { message } from '../../../../src-shared/i18n/message.ts'
import {
  frontMatterLengthMax,
  frontMatterOf,
  textUnder,
} from '../../../../src-shared/markdown/front-matter.ts'
import { validateTag } from '../../../../src-shared/notes/replicated/command-check.ts'
import { tagLengthMax, tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { tagsPropertiesOf } from '../../../../src-shared/notes/tags-property.ts'
import { sortedTags } from '../../../logic/replicated/apply.ts'
import { readDate } from './dates.ts'
import { displayPath, formatNames, type Reason } from './report-lines.ts'

/** Metadata from a file's front matter. Read only once, at import; the text stays as it is. */
export interface FrontMatterMetadata {
  readonly title: string | null
  /** The front matter is what `frontMatterOf` reads too. */
  readonly isPlainYaml: boolean
  readonly tags: readonly string[]
  /** ISO 8601 UTC; null if absent or ambiguous. */
  readonly createdAt: string | null
  readonly updatedAt: string | null
  /** Offset of the text after the front matter. */
  readonly end: number
  readonly warnings: readonly Reason[]
}

const createdKeys = ['created', 'createdat', 'created_at', 'date created', 'creation date', 'date']
const updatedKeys = [
  'updated',
  'updatedat',
  'updated_at',
  'modified',
  'date modified',
  'last modified',
  'last_modified',
  'lastmod',
]

const noMetadata: FrontMatterMetadata = {
  title: null,
  isPlainYaml: true,
  tags: [],
  createdAt: null,
  updatedAt: null,
  end: 0,
  warnings: [],
}

interface Properties extends Pick<FrontMatterMetadata, 'isPlainYaml' | 'end' | 'tags'> {
  text(key: string): string | null
}

export function frontMatterMetadataOf(text: string): FrontMatterMetadata {
  const opening = /^\s{0,100}(---|\+\+\+)/.exec(text)
  if (opening === null) return noMetadata
  const start = opening[0].length - 3
  const head = text.slice(start, start + frontMatterLengthMax)
  const warnings: Reason[] = []
  const properties = opening[1] === '---' ? yamlIn(head) : tomlIn(head, warnings)
  if (properties === null && isTooLong(text, start))
    warnings.push(
      message(
        'import.front-matter-long',
        'Its front matter is longer than {max, number} characters. It stays in the text, but its title, tags and dates were not used.',
        { max: frontMatterLengthMax },
      ),
    )
  if (properties === null) return { ...noMetadata, warnings }
  const timeUnder = (keys: readonly string[]): string | null => {
    for (const key of keys) {
      const written = properties.text(key)
      // A template has a placeholder there.
      if (written === null || /^(?:null|~)$|\{\{|<%/i.test(written)) continue
      const read = readDate(written)
      if (read.kind === 'time') return read.time
      const property = `${key}: ${displayPath(written)}`
      warnings.push(
        read.kind === 'ambiguous'
          ? message(
              'import.date-ambiguous',
              '“{property}” is ambiguous, so it was not used. Write dates as 2020-03-25.',
              { property },
            )
          : message(
              'import.date-unknown',
              '“{property}” is not a date that Quire can read, so it was not used. Write dates as 2020-03-25.',
              { property },
            ),
      )
    }
    return null
  }
  return {
    title: properties.text('title'),
    isPlainYaml: start === 0 && properties.isPlainYaml,
    tags: properties.tags,
    createdAt: timeUnder(createdKeys),
    updatedAt: timeUnder(updatedKeys),
    end: start + properties.end,
    warnings,
  }
}

/** Whether front matter begins with a key at `start`, and is closed only beyond the limit. */
function isTooLong(text: string, start: number): boolean {
  const rest = text.slice(start)
  if (!/^...[ \t]*[\r\n]+(?:#.*[\r\n]+)*[^\s:=#][^\n:=]{0,200}[:=]/.test(rest.slice(0, 1024)))
    return false
  const closing = (
    rest.startsWith('+') ? /[\r\n]\+\+\+[ \t]*$/m : /[\r\n](?:---|\.\.\.)[ \t]*$/m
  ).exec(rest)
  return closing !== null && closing.index + closing[0].length > frontMatterLengthMax
}

function yamlIn(head: string): Properties | null {
  const matter = frontMatterOf(head)
  if (matter === null) return null
  const tags = tagsPropertiesOf(head).flatMap(({ items }) => items.map(({ written }) => written))
  return {
    isPlainYaml: true,
    end: matter.end,
    tags: tags.map((tag) => tag.trim()).filter((tag) => tag !== ''),
    text: (key) => textUnder(matter, key),
  }
}

function tomlIn(head: string, warnings: Reason[]): Properties | null {
  const found = /^\+\+\+[ \t]*\r?\n([\s\S]*?)^\+\+\+[ \t]*(?:\r?\n|$)/my.exec(head)
  if (found === null) return null
  try {
    const table = parseToml((found[1] ?? '').replaceAll('\u00a0', ' '))
    const values = new Map(Object.entries(table).map(([key, value]) => [key.toLowerCase(), value]))
    const text = (key: string): string | null => {
      const value = values.get(key)
      if (value instanceof TomlDate) return value.toISOString()
      return typeof value === 'object' || value === undefined || value === '' ? null : String(value)
    }
    const taxonomies = values.get('taxonomies') as { tags?: unknown } | undefined
    const tags = values.get('tags') ?? values.get('tag') ?? taxonomies?.tags ?? []
    const items = Array.isArray(tags) ? tags.map(String) : String(tags).split(/[,;]/)
    return { isPlainYaml: false, end: found[0].length, tags: items, text }
  } catch (cause) {
    const [line = ''] = cause instanceof Error ? cause.message.split('\n') : []
    warnings.push(
      message(
        'import.toml',
        'Its TOML front matter couldn’t be read, and was kept as text ({cause}).',
        { cause: line },
      ),
    )
    return null
  }
}

/** Zips without timestamps contain a date before this one. */
const earliestTime = '1980-01-02'

/**
 * A note's creation and edit times: from the front matter, else from the file's modification time, else absent. A file time
 * after `now` is ignored.
 */
export function datesOf(
  { createdAt, updatedAt }: Pick<FrontMatterMetadata, 'createdAt' | 'updatedAt'>,
  { modifiedAt = '' }: { readonly modifiedAt?: string | undefined },
  now = new Date().toISOString(),
): { readonly createdAt?: string; readonly updatedAt?: string } {
  const fileTime = modifiedAt > earliestTime && modifiedAt <= now ? modifiedAt : null
  // Take the later time: a file's time may precede the creation date in its front matter, but an edit cannot.
  const edited =
    updatedAt ??
    [createdAt, fileTime]
      .filter((time) => time !== null)
      .sort()
      .at(-1)
  return edited === undefined ? {} : { createdAt: createdAt ?? edited, updatedAt: edited }
}

/** The tags that a note can have. What had to be cut or left out is added to `warnings`. */
export function validTags(written: readonly string[], warnings: Reason[]): readonly string[] {
  if (written.length === 0) return written
  const whole = written
    .map((tag) =>
      tag
        .replace(/[\s\p{Cc}]+/gu, ' ')
        .trim()
        .replace(/^#+ ?/, ''),
    )
    .filter((tag) => tag !== '')
  const long = whole.filter((tag) => tag.length > tagLengthMax)
  if (long.length > 0)
    warnings.push(
      message(
        'import.tags-shortened',
        'A tag can have at most {max} characters. Shortened: {tags}.',
        { max: tagLengthMax, tags: formatNames(long) },
      ),
    )
  const cut = whole.map((tag) =>
    tag
      .slice(0, tagLengthMax)
      .replace(/\p{Surrogate}/gu, '')
      .trimEnd(),
  )
  const tags = [...new Set(cut.filter((tag) => validateTag(tag) === null))]
  if (tags.length > tagsMax) {
    warnings.push(
      message(
        'import.tags-dropped',
        'It has {count} tags, and a note can have at most {max}. Left out: {tags}.',
        { count: tags.length, max: tagsMax, tags: formatNames(tags.slice(tagsMax)) },
      ),
    )
  }
  return sortedTags(tags.slice(0, tagsMax))
}
