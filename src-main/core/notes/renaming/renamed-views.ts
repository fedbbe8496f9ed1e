/** Carries the rename of a notebook or a tag into the view specs and queries of one text, after the rename has taken effect. */
import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import { renameInlineTag } from '../../../../src-shared/links/inline-tags.ts'
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import { mayHaveInlineQuery } from '../../../../src-shared/markdown/inline-query.ts'
import { viewFencesIn } from '../../../../src-shared/markdown/view-fences.ts'
import type { NameChange } from '../../../../src-shared/notes/replicated/renaming.ts'
import { isSameName, isUnderTag } from '../../../../src-shared/notes/scope.ts'
import { viewSpecFenceEdits } from '../../../../src-shared/views/editing/view-spec-texts.ts'
import { type Query, queryEdits } from '../../../logic/evaluator/query-names.ts'
import type { QueriedNames } from '../../../logic/evaluator/renamed-queries.ts'
import { lineEdits } from '../writes/replacements.ts'

/** `count`: how many names follow. */
type ViewRewriter = (
  kind: DataKind | null,
  text: string,
) => { readonly edits: readonly Edit[]; readonly count: number }

/** `inLink`: what becomes of the path of a link in a query. */
export async function loadViewRewriter(
  rename: NameChange,
  otherNames: (change: NameChange) => Promise<QueriedNames>,
  inLink: (path: string) => string,
): Promise<ViewRewriter> {
  const { renameInViewSpec } = await import('../../../logic/evaluator/renamed-names.ts')
  const { createQueryRenamer } = await import('../../../logic/evaluator/renamed-queries.ts')
  const renameQuery = createQueryRenamer(await otherNames(rename))
  const inQuery = (query: Query): string =>
    isNested(rename) ? query.source : renameQuery(query, inLink).source
  return (kind, text) => {
    let count = 0
    const inViewSpec = (yaml: string): string =>
      renameInViewSpec(yaml, rename.what, (name) => {
        const renamed = renameOnce(name, rename)
        if (renamed !== name) count++
        return renamed
      })
    const markdown = asMarkdown(kind, text)
    const inQueries = queryEdits(markdown, inQuery)
    const edits =
      kind === 'base'
        ? lineEdits(text, inViewSpec(text))
        : sourceEdits(kind, text, [...viewSpecFenceEdits(markdown, inViewSpec), ...inQueries])
    return { edits, count: count + inQueries.length }
  }
}

/** False only if the text has no view spec and no query. */
export function mayHaveViews(kind: DataKind | null, text: string): boolean {
  const markdown = asMarkdown(kind, text)
  return kind === 'base' || viewFencesIn(markdown).length > 0 || mayHaveInlineQuery(markdown)
}

/** After a rename of `a` to `a/b`, an `a/b` in a text may be its result, and so stays. */
export function renameOnce(tag: string, change: NameChange): string {
  const { from, to } = change
  return isNested(change) && isUnderTag(tag, to) ? tag : renameInlineTag(tag, from, to)
}

function isNested({ from, to }: NameChange): boolean {
  return isUnderTag(to, from) && !isSameName(to, from)
}
