/** Works out the texts that an extraction or a merge leaves, and where links lead afterwards. Pure. */
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import type { FileNames, LinkHome } from '../../../../src-shared/files/links.ts'
import { wikiLinkTo } from '../../../../src-shared/links/link-spelling.ts'
import type { NameTable } from '../../../../src-shared/links/name-table.ts'
import type { NoteNames } from '../../../../src-shared/links/note-names.ts'
import { noTextNames, textNamesOf } from '../../../../src-shared/links/text-names.ts'
import { applyEdits } from '../../../../src-shared/markdown/edits.ts'
import { isWithin } from '../../../../src-shared/markdown/labels.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { blockIdsOf, headingsOf } from '../../../../src-shared/markdown/structure.ts'
import { splitNoteEnding } from '../../../../src-shared/notes/file-names.ts'
import { foldName } from '../../../../src-shared/notes/scope.ts'
import { movedTextEdits } from '../../../core/link-keeping/meanings.ts'
import { asSection, joinTexts, withLeftoverFiles } from './join-texts.ts'
import { chainTo, headingIndex, type Places, redirectEdits, type TextMove } from './redirect.ts'
import { splitText } from './split-text.ts'

export interface PlacedText {
  readonly names: NoteNames
  /** Where its links to attachments start. */
  readonly home: LinkHome
  readonly text: string
}

export interface Vault {
  readonly names: NameTable
  readonly files: FileNames
}

export type Problem = 'empty' | 'properties' | 'partial' | 'unclosed' | 'attachment'

interface Plan {
  /** The text of the note that gets the words. */
  readonly text: string
  readonly move: TextMove
}

/** The words that were extracted, and what was left in their place. */
export interface Swap {
  readonly words: string
  readonly left: string
}

/** `target` does not exist yet. `rest` is the original's new text. */
export function planExtraction(
  vault: Vault,
  original: PlacedText,
  selection: Span,
  target: PlacedText,
): Outcome<Plan & Swap & { readonly rest: string; readonly linkEnd: number }, Problem> {
  const after = vault.names.with([target.names])
  const link = `[[${wikiLinkTo(after, original.names, target.names)}]]`
  const split = splitText(original.text, selection, link)
  if (!split.ok) return split
  const { span, extracted, rest, left } = split.value
  const blocks = blockIdsOf(original.text)
  const all = headingsOf(original.text)
  const leaving = all.filter(({ from }) => span.from <= from && from < span.to)
  const staying = all.filter((each) => !leaving.includes(each))
  const inTarget = headingsOf(extracted)
  const inRest = headingsOf(rest)
  const follow: TextMove['follow'] = (old) => {
    if (old.id !== original.names.id) return old
    const moved = { ...old, id: target.names.id }
    const block = blocks.find(({ id }) => foldName(id) === foldName(old.block ?? ''))
    if (block !== undefined) return isWithin(block, span) ? moved : old
    const heading = all[headingIndex(all, old.heading)]
    if (heading === undefined) return old
    return leaving.includes(heading)
      ? { ...moved, heading: chainTo(inTarget, leaving.indexOf(heading), old.heading) }
      : { ...old, heading: chainTo(inRest, staying.indexOf(heading), old.heading) }
  }
  const move = { before: vault.names, after, follow }
  const text = moveText(vault, { ...original, text: extracted }, target, move)
  if (text === null) return fail('attachment')
  const edits = redirectEdits(rest, placesOf(vault, original), move)
  const others = edits.filter((edit) => !isWithin(edit, split.value.link))
  const words = original.text.slice(span.from, span.to)
  const { to } = split.value.link
  const above = others.filter(({ from }) => from < to)
  const linkEnd = applyEdits(rest.slice(0, to), above).length
  return ok({ text, rest: applyEdits(rest, others), linkEnd, words, left, move })
}

export function planMerge(
  vault: Vault,
  original: PlacedText,
  target: PlacedText,
): Outcome<Plan, Problem> {
  const { title } = original.names
  const section = asSection(original.text, title, target.text)
  const joined = joinTexts(target.text, section.text, title)
  const all = headingsOf(joined)
  const inOriginal = headingsOf(original.text)
  const inTarget = headingsOf(target.text)
  if (all.length !== inTarget.length + headingsOf(section.text).length) return fail('unclosed')
  const { id } = target.names
  const follow: TextMove['follow'] = (old, isExact) => {
    const isMoved = old.id === original.names.id
    if (!isMoved && old.id !== id) return old
    if (isMoved && old.block !== null)
      return { ...old, id, block: section.blocks.get(foldName(old.block)) ?? old.block }
    if (isMoved && old.heading === null && isExact && title !== '')
      return { ...old, id, heading: chainTo(all, inTarget.length, null) }
    const index = headingIndex(isMoved ? inOriginal : inTarget, old.heading)
    if (index < 0) return { ...old, id }
    const shift = isMoved ? all.length - inOriginal.length : 0
    return { ...old, id, heading: chainTo(all, index + shift, old.heading) }
  }
  const after = vault.names.with([
    { ...original.names, ...noTextNames, name: '', title: '', formerNames: [] },
    { ...target.names, ...textNamesOf(joined) },
  ])
  const move = { before: vault.names, after, follow }
  const added = moveText(vault, { ...original, text: section.text }, target, move)
  if (added === null) return fail('attachment')
  const own = applyEdits(target.text, redirectEdits(target.text, placesOf(vault, target), move))
  const text = withLeftoverFiles(joinTexts(own, added, title), added, vault.files, target.home)
  return ok({ text, move })
}

/** `to`: the note that gets the text, if it moves. */
export function placesOf({ files }: Vault, from: PlacedText, to = from): Places {
  return {
    before: from.names,
    after: to.names,
    isFile: (link) =>
      splitNoteEnding(link.path).ending === '' && files.resolve(link, from.home) !== null,
  }
}

/** Null: no link from there finds one of its attachments, because another import has the same path. */
function moveText(vault: Vault, from: PlacedText, to: PlacedText, move: TextMove): string | null {
  const { files } = vault
  const text = applyEdits(from.text, [
    ...redirectEdits(from.text, placesOf(vault, from, to), move),
    ...movedTextEdits(from.text, files, from.home, to.home),
  ])
  const found = new Set(Array.from(files.filesUsedBy(text, to.home), ({ hash }) => hash))
  return [...files.filesUsedBy(from.text, from.home)].every(({ hash }) => found.has(hash))
    ? text
    : null
}
