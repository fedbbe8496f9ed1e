/** A filter on notes, shared by the list and the search. */
export type Scope =
  | { readonly kind: 'all' }
  | { readonly kind: 'pinned' }
  | { readonly kind: 'trash' }
  /** Notes with unreviewed merges. */
  | { readonly kind: 'review' }
  /** Includes nested notebooks. */
  | { readonly kind: 'notebook'; readonly notebook: string }
  | { readonly kind: 'tag'; readonly tag: string }

interface Placed {
  readonly trashed: boolean
  readonly pinned: boolean
  readonly notebook: string | null
  readonly tags: readonly string[]
  /** Number of unreviewed merges. */
  readonly reviews: number
}

export function isInScope(note: Placed, scope: Scope): boolean {
  switch (scope.kind) {
    case 'all':
      return !note.trashed
    case 'pinned':
      return !note.trashed && note.pinned
    case 'trash':
      return note.trashed
    case 'review':
      return !note.trashed && note.reviews > 0
    case 'notebook':
      return !note.trashed && isInNotebook(note.notebook, scope.notebook)
    case 'tag':
      return !note.trashed && note.tags.some((tag) => isSameName(tag, scope.tag))
  }
}

export function isInNotebook(notebook: string | null, within: string): boolean {
  if (notebook === null) return false
  return isSameName(notebook, within) || folded(notebook).startsWith(`${folded(within)}/`)
}

/** Ignores case and Unicode normalisation. */
export function isSameName(one: string, other: string): boolean {
  return one === other || folded(one) === folded(other)
}

export function folded(name: string): string {
  return name.normalize('NFC').toLowerCase()
}
