/** What a rename does to one note's text, and the former name that an edit leaves. */
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { ok } from '../../../../src-shared/basics/outcome.ts'
import { asMarkdown, sourceEdits } from '../../../../src-shared/canvas/projection.ts'
import {
  isInlineTag,
  renameInlineTag,
  retaggingEdits,
  tagEdits,
} from '../../../../src-shared/links/inline-tags.ts'
import { repairEdits } from '../../../../src-shared/links/link-repair.ts'
import { namesOf, remembering } from '../../../../src-shared/links/note-names.ts'
import type { Edit } from '../../../../src-shared/markdown/edits.ts'
import { isSameName, isUnderTag } from '../../../../src-shared/notes/scope.ts'
import { propertyTagsOf } from '../../../../src-shared/notes/tags-property.ts'
import { viewSpecFenceEdits } from '../../../../src-shared/views/editing/view-spec-texts.ts'
import type { LinkIndex } from '../../../core/link-index/link-index.ts'
import { readDocument } from '../../../core/link-index/note-reader.ts'
import { settingEdit, withMetadataEdits } from '../../../core/notes/writes/metadata-edit.ts'
import type { Edited } from '../../../core/notes/writes/planned-edit.ts'
import { lineEdits } from '../../../core/notes/writes/replacements.ts'
import { withRewrites } from '../../../core/notes/writes/rewrites.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { queryEdits } from '../../../logic/evaluator/query-names.ts'
import { cardEdits, textCardEdits } from './canvas-renames.ts'
import { fileLinkEdits } from './file-links.ts'
import { replacementEdits } from './heading-plan.ts'
import type { PlannedRepair } from './rename-plan.ts'

/** The same document if it has had this repair of this job. */
export function withRepair(
  ports: { readonly index: LinkIndex },
  document: Document,
  repair: PlannedRepair,
  jobId: string,
  at: string,
): Edited {
  const edits = editsOf(document, repair)
  const renamed = 'from' in repair ? retagging(repair) : undefined
  const after = withRewrites(document, edits, at, renamed, `${jobId} ${repair.kind}`)
  // A link or a tag in a first line is part of that note's name.
  return after.ok ? ok(withFormerName(ports, document, after.value, at)) : after
}

function editsOf(document: Document, repair: PlannedRepair): readonly Edit[] {
  const { text } = document
  const note = readDocument(document)
  const kind = dataKindOf(note?.fields)
  if (repair.kind === 'cards') return cardEdits(text, repair.replacements)
  if (repair.kind === 'bases' && kind === 'base')
    return lineEdits(text, new Map(repair.replacements).get(text) ?? text)
  const edits = markdownEdits(asMarkdown(kind, text), repair)
  return kind === 'canvas' && repair.kind !== 'heading'
    ? textCardEdits(text, edits)
    : sourceEdits(kind, text, edits)
}

export function markdownEdits(text: string, repair: PlannedRepair): readonly Edit[] {
  if (repair.ready?.text === text) return repair.ready.edits
  switch (repair.kind) {
    case 'cards':
      return []
    case 'files':
      return fileLinkEdits(text, repair.replacements)
    case 'links':
      return repairEdits(text, repair.rewrites)
    case 'heading':
      return replacementEdits(text, repair.replacements)
    case 'bases': {
      const sources = new Map(repair.replacements)
      const after = (source: string): string => sources.get(source) ?? source
      return [
        ...viewSpecFenceEdits(text, after),
        ...queryEdits(text, ({ source }) => after(source)),
      ]
    }
    case 'tag':
      return retaggingEdits(text, retagging(repair), isInlineTag(repair.to))
    case 'tag-undo':
      return tagEdits(text, repair.rewrites)
    case 'earlier-tag': {
      // Earlier releases did not record their steps, so only the text can tell whether it was rewritten.
      const { from, to, rewrites } = repair
      const tags = propertyTagsOf(text).filter((tag) => isUnderTag(tag, from))
      const isNested = isUnderTag(to, from) && !isSameName(to, from)
      const isDone = isNested && tags.every((tag) => isUnderTag(tag, to))
      return [
        ...(isDone ? [] : retaggingEdits(text, retagging(repair), false)),
        ...repairEdits(text, rewrites),
      ]
    }
  }
}

function retagging({ from, to }: { readonly from: string; readonly to: string }) {
  return (tag: string): string => renameInlineTag(tag, from, to)
}

/**
 * If the edit from `before` to `after` gave the note another name, records both, so that links to the old one keep working. A
 * first line changes often, so its names are recorded only if links may use them.
 */
export function withFormerName(
  { index }: { readonly index: LinkIndex },
  before: Document,
  after: Document,
  at: string,
): Document {
  const [was, is] = before === after ? [null, null] : [readDocument(before), readDocument(after)]
  if (was === null || is === null || was.title === is.title) return after
  const names = [namesOf(was), { ...namesOf(is), since: at }] as const
  if (names[0].name === names[1].name) return after
  if (was.explicitTitle === is.explicitTitle && !index.mayBeLinked(names)) return after
  // Every setting counts as an edit, which must not replace a date that the write has given.
  const edits = [
    ...remembering(is.fields, names).map(settingEdit),
    { kind: 'dates', updatedAt: is.updatedAt } as const,
  ]
  const recorded = withMetadataEdits(after, edits, at)
  return recorded.ok ? recorded.value : after
}
