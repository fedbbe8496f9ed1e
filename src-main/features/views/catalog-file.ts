/** A note or an attachment as a row of views. It is changed in place, because links find it by identity. */

import { isSameValue } from '../../../src-shared/basics/json.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import type { LinkHome } from '../../../src-shared/files/links.ts'
import type { Target } from '../../../src-shared/ipc/views.ts'
import { unpackLink } from '../../../src-shared/links/note-links.ts'
import type { NoteNames } from '../../../src-shared/links/note-names.ts'
import { distinctTags } from '../../../src-shared/markdown/tags.ts'
import type { TextFacts } from '../../core/derived/derive-text.ts'
import type { ReadNote } from '../../core/link-index/note-reader.ts'
import { vaultFolderOf } from '../../core/notes/note-home.ts'
import { memoize } from '../../logic/evaluator/memoized.ts'
import { naturalKey } from '../../logic/evaluator/ordering.ts'
import { readProperties } from '../../logic/evaluator/properties.ts'
import {
  type Annotations,
  type Link,
  linkNamed,
  type Marked,
  type ObjectValue,
  type VaultFile,
} from '../../logic/evaluator/values.ts'

const none: readonly never[] = []
const noProperties: ObjectValue = { kind: 'object', entries: new Map() }
const noAnnotations: Annotations = { fields: none, tasks: none, aliases: none, writtenTags: null }
const tagNamed = memoize((text: string): Marked => ({ kind: 'tag', text }))

/** Where a file's links resolve from. Files in the same place share it, and with it the cache of resolved links. */
export interface LinkScope {
  readonly source: string
  readonly folder: string
  readonly home: LinkHome
  readonly targets: Readonly<Record<Link['form'], Map<string, CatalogFile | null>>>
}

/** What a new version of a note changes for the results so far. `links` includes `values`. */
type ContentChange = 'nothing' | 'values' | 'links'

export class CatalogFile implements VaultFile {
  readonly kind = 'file'
  target: Target
  linkScope: LinkScope | null = null
  path = ''
  name = ''
  nameKey = ''
  folder = ''
  ext = ''
  createdAt = ''
  properties = noProperties
  tags: readonly Marked[] = none
  annotations = noAnnotations
  #size = 0
  #updatedAt = ''
  /** Size and edit time change with every key, but most views never ask for them. */
  #isSizeOrTimeRead = false
  /** What the other values were made from. */
  #inputs: Inputs | null = null
  #packedLinks: readonly string[] = none
  #packedEmbeds: readonly string[] = none
  #links: readonly Link[] | null = null

  constructor(target: Target) {
    this.target = target
  }

  get size(): number {
    this.#isSizeOrTimeRead = true
    return this.#size
  }

  get updatedAt(): string {
    this.#isSizeOrTimeRead = true
    return this.#updatedAt
  }

  get vaultFolder(): string | null {
    return vaultFolderOf(this.folder, this.linkScope?.home.folder ?? '')
  }

  get links(): readonly Link[] {
    this.#links ??= this.#unpack(this.#packedLinks)
    return this.#links
  }

  get embeds(): readonly Link[] {
    return this.#unpack(this.#packedEmbeds)
  }

  /** `length`: of the note's text. */
  setContent(note: ReadNote, facts: TextFacts, length: number): ContentChange {
    const wasRead = this.#isSizeOrTimeRead
    this.#isSizeOrTimeRead = false
    this.#size = length + facts.extraBytes
    this.#updatedAt = note.updatedAt
    const inputs = inputsOf(note, facts)
    // The tasks of a very long text are not known here, so they may have changed.
    const isSame = inputs.allTasks !== null && isSameValue(inputs, this.#inputs)
    if (isSame) return wasRead ? 'values' : 'nothing'
    return this.#setValues(inputs)
  }

  #setValues(facts: Inputs): ContentChange {
    this.#inputs = facts
    const toTags = (names: readonly string[]): readonly Marked[] =>
      distinctTags(names.map((name) => ({ name }))).map(tagNamed)
    const entries = readProperties(facts.frontMatter, this)
    // The tags that are kept beside the text are shown and edited as those of the property.
    const listed = toTags([...facts.propertyTags, ...facts.ownTags])
    const key = [...entries.keys()].find((name) => name.toLowerCase() === 'tags')
    const isAllWritten = key !== undefined && listed.length === facts.propertyTags.length
    this.annotations = {
      fields: facts.fields,
      tasks: facts.allTasks,
      aliases: facts.aliases,
      writtenTags: isAllWritten ? (entries.get(key) ?? null) : null,
    }
    if (listed.length > 0) entries.set(key ?? 'tags', listed)
    this.properties = entries.size === 0 ? noProperties : { kind: 'object', entries }
    this.tags =
      facts.tags.length === 0 ? listed : toTags([...listed.map(({ text }) => text), ...facts.tags])
    this.createdAt = facts.createdAt
    this.#packedEmbeds = facts.embeds
    if (facts.links.join('\n') === this.#packedLinks.join('\n')) return 'values'
    this.#packedLinks = facts.links
    this.#links = null
    return 'links'
  }

  setNames({ name, folder }: NoteNames, path: string): void {
    this.#setPath(path, name || fileNameOf(path).replace(/\.\w+$/, ''))
    this.folder = folder
  }

  setRecord(record: FileRecord, path: string): void {
    this.target = targetOf(record)
    this.#setPath(path, fileNameOf(path))
    this.folder = path.slice(0, Math.max(0, path.lastIndexOf('/')))
    this.#size = record.size
    this.createdAt = this.#updatedAt = record.at
  }

  #setPath(path: string, name: string): void {
    if (path !== this.path) this.ext = /[^/]\.([^./]+)$/.exec(path)?.[1]?.toLowerCase() ?? ''
    if (name !== this.name) this.nameKey = naturalKey(name)
    this.path = path
    this.name = name
  }

  #unpack(packed: readonly string[]): readonly Link[] {
    return packed.map((each) => {
      const { form, name } = unpackLink(each)
      return { ...linkNamed(name, this), form }
    })
  }
}

type Inputs = ReturnType<typeof inputsOf>

/** All that a row takes from its note, except for names, size and edit time. */
function inputsOf(note: ReadNote, facts: TextFacts) {
  const { frontMatter, propertyTags, tags, aliases, fields, allTasks, links, embeds } = facts
  const { tags: ownTags, createdAt } = note
  return {
    frontMatter,
    propertyTags,
    tags,
    aliases,
    fields,
    allTasks,
    links,
    embeds,
    ownTags,
    createdAt,
  }
}

export function targetOf(record: FileRecord): Target {
  return { kind: 'file', path: addressOf(record), hash: record.hash, type: record.type }
}
