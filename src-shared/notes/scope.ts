/** A filter on notes, shared by the list and the search. */
export type Scope =
  | { readonly kind: 'all' }
  | { readonly kind: 'pinned' }
  | { readonly kind: 'archive' }
  | { readonly kind: 'trash' }
  /** Notes with unreviewed merges. */
  | { readonly kind: 'review' }
  /** Includes nested notebooks. */
  | { readonly kind: 'notebook'; readonly notebook: string }
  | { readonly kind: 'tag'; readonly tag: string }

export interface ScopeFields {
  readonly trashed: boolean
  readonly pinned: boolean
  readonly archived: boolean
  readonly notebook: string | null
  readonly tags: readonly string[]
  readonly inlineTags?: readonly string[]
  /** Number of unreviewed merges. */
  readonly reviews: number
}

/** Whether the list shows the note without a search. An archived note is listed only in Archive, and where it needs attention. */
export function isListed(note: ScopeFields, scope: Scope): boolean {
  return isInScope(note, scope) && (!note.archived || listsArchived(scope))
}

export function listsArchived({ kind }: Scope): boolean {
  return kind === 'archive' || kind === 'trash' || kind === 'review'
}

/** Whether a search in the scope covers the note. */
export function isInScope(note: ScopeFields, scope: Scope): boolean {
  switch (scope.kind) {
    case 'all':
      return !note.trashed
    case 'pinned':
      return !note.trashed && note.pinned
    case 'archive':
      return !note.trashed && note.archived
    case 'trash':
      return note.trashed
    case 'review':
      return !note.trashed && note.reviews > 0
    case 'notebook':
      return !note.trashed && isInNotebook(note.notebook, scope.notebook)
    case 'tag':
      return !note.trashed && hasTag(note, scope.tag)
  }
}

type Tagged = Pick<ScopeFields, 'tags' | 'inlineTags'>

/** A note's own tags and those in its text, each once. */
export function tagsOf({ tags, inlineTags = [] }: Tagged): readonly string[] {
  if (inlineTags.length === 0) return tags
  return [
    ...tags,
    ...inlineTags.filter((tag) => !tags.some((explicit) => isSameName(explicit, tag))),
  ]
}

/** A note's own tags and those of its `tags` property, each once and sorted. */
export function tagUnion(own: readonly string[], property: readonly string[]): readonly string[] {
  const more = property.filter((tag) => !hasName(own, tag))
  return more.length === 0 ? own : [...own, ...more].sort()
}

export function hasName(names: readonly string[], name: string): boolean {
  return names.some((each) => isSameName(each, name))
}

/** Counts both kinds of tag, and nested ones. */
export function hasTag({ tags, inlineTags }: Tagged, parent: string): boolean {
  const isUnder = (tag: string) => isUnderTag(tag, parent)
  return tags.some(isUnder) || inlineTags?.some(isUnder) === true
}

/** Whether the tag is `parent` itself or nested in it. */
export function isUnderTag(tag: string, parent: string): boolean {
  return isInNotebook(tag, parent)
}

export function isInNotebook(notebook: string | null, within: string): boolean {
  if (notebook === null) return false
  return isSameName(notebook, within) || foldName(notebook).startsWith(`${foldName(within)}/`)
}

/** Ignores case and Unicode normalization. */
export function isSameName(one: string, other: string): boolean {
  return one === other || foldName(one) === foldName(other)
}

export function foldName(name: string): string {
  return name.normalize('NFC').toLowerCase()
}

/** Also ignores the spaces around it. */
export function foldTitle(title: string): string {
  return foldName(title).trim()
}
