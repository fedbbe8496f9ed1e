/**
 * "Put back": reinserts a passage that the search for deleted text has found, or previews it. The request has only the searched words,
 * so the note's history is searched again. `reinsertion.ts` computes the edit.
 */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { userError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { findPhrase, readDeletedQuery } from '../../../../src-shared/notes/deleted-query.ts'
import {
  type Changes,
  invert,
  isInsidePair,
  splice,
} from '../../../../src-shared/notes/replicated/splice.ts'
import type { LinkKeeper } from '../../../core/link-keeping/link-keeper.ts'
import { type Edit, offloadEdit } from '../../../core/notes/writes/planned-edit.ts'
import { pushRestoration } from '../../../core/notes/writes/restoring.ts'
import type { Writes } from '../../../core/notes/writes/writes.ts'
import type { HostPorts } from '../../../core/ports/host-ports.ts'
import { type ApiError, noSuchNote, type Result } from '../../../core/requests/errors.ts'
import { type Document, dataKindOfDocument } from '../../../logic/edits/document.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { compose } from '../../../logic/edits/text.ts'
import { type Offload, offloadFor } from '../../../logic/scheduling/offload.ts'
import type { NoteHistory } from '../../../storage/history-files/note-history.ts'
import { changesSince } from '../current-text.ts'
import { deletionMark, oldestShownIn } from '../forgotten-versions.ts'
import type { HistoryView, PendingOption } from '../history-view.ts'
import { walkSlices } from '../past-texts.ts'
import { reinsertInCanvas } from './canvas-reinsertion.ts'
import { findLastMatch, searchableText, type VersionMatch } from './last-match.ts'
import { type Reinsertion, reinsertPassage } from './reinsertion.ts'

/** Deletions with at most this pause between them are one, as when Backspace is held down. */
export const deletionPauseMsMax = 3_000

/** In UTF-16 units. */
export const passageExcerptLengthMax = 300

export interface PutBackPorts extends HostPorts<'clock' | 'offload'> {
  readonly historyView: Pick<HistoryView, 'read'>
  readonly links: { readonly keeper: Pick<LinkKeeper, 'returningFrom'> }
}

/** Resolves to the passage's range in the text. */
export async function putBack(
  { historyView, offload, clock, links }: PutBackPorts,
  writes: Pick<Writes, 'changeAmended'>,
  id: NoteId,
  words: string,
  option: PendingOption = {},
): Result<Span> {
  const found = await findDeleted({ historyView, clock }, id, words, option)
  if (!found.ok) return found
  const { history, document, query, lastMatch } = found.value
  const returning = await links.keeper.returningFrom(history, lastMatch.rev)
  let range: Span = { from: 0, to: 0 }
  const finish = (now: Document, found: Reinsertion, time: string) => {
    const inserted = splice(now.text, found.changes)
    const respelling = diff(inserted, returning.respelled(inserted, now.text))
    range = mapRange(found.range, respelling)
    return pushRestoration(now, { changes: compose(found.changes, respelling) }, time)
  }
  const { source, match } = lastMatch
  const oldest = oldestShownIn(history, document)
  const markOf = (each: Document): string => deletionMark(each.note ?? undefined, each)
  const inText = offloadEdit(offload, (now) => {
    const args = deletionAround(lastMatch, history, now, oldest)
    return ok({
      work: reinsertPassage,
      args,
      length: Math.max(args[0].length, now.text.length),
      finish,
    })
  })
  const inCard = offloadEdit(offload, (now) => {
    const args: Parameters<typeof reinsertInCanvas> = [source ?? '', match, now.text]
    return ok({ work: reinsertInCanvas, args, length: now.text.length, finish })
  })
  const edit: Edit = (now, at) => {
    const isBack = findPhrase(query, searchableText(dataKindOfDocument(now), now.text)) !== null
    const isDeleted = lastMatch.rev < oldest || markOf(now) !== markOf(document)
    if (isDeleted || isBack) return fail(nothingToPutBack)
    return source === undefined ? inText(now, at) : inCard(now, at)
  }
  const written = await writes.changeAmended(id, edit, { ms: 0 })
  if (!written.ok) return written
  await returning.pinMissing()
  return ok(range)
}

/** What `putBack` would insert. Of a long passage, the excerpt has the start and the end. */
export async function previewPutBack(
  ports: PutBackPorts,
  id: NoteId,
  words: string,
  option: PendingOption = {},
): Result<{ readonly excerpt: string; readonly length: number }> {
  const found = await findDeleted(ports, id, words, option)
  if (!found.ok) return found
  const { history, document, lastMatch } = found.value
  const { insert, changes } = await planReinsertion(ports.offload, lastMatch, history, document)
  const returning = await ports.links.keeper.returningFrom(history, lastMatch.rev)
  const inserted = splice(document.text, changes)
  const respelled = returning.respelled(inserted, document.text)
  const wordsOf = (text: string): string => searchableText(dataKindOfDocument(document), text)
  const passage =
    respelled === inserted
      ? insert.trim()
      : passageAfter(insert.trim(), wordsOf(inserted), wordsOf(respelled))
  const toCharacterStart = (at: number): number => (isInsidePair(passage, at) ? at - 1 : at)
  const half = passageExcerptLengthMax / 2
  const excerpt =
    passage.length <= passageExcerptLengthMax
      ? passage
      : `${passage.slice(0, toCharacterStart(half))} … ${passage.slice(toCharacterStart(passage.length - half))}`
  return ok({ excerpt: excerpt.replace(/\s*\n\s*/g, '\n'), length: passage.length })
}

/** What has become of a passage of `before` in `after`. The searched words are in no other place. */
function passageAfter(passage: string, before: string, after: string): string {
  const start = before.indexOf(passage)
  if (start < 0) return passage
  const { from, to } = mapRange({ from: start, to: start + passage.length }, diff(before, after))
  return after.slice(from, to)
}

function planReinsertion(
  offload: Offload,
  lastMatch: VersionMatch,
  history: NoteHistory,
  document: Document,
): Promise<Reinsertion> {
  const { text } = document
  if (lastMatch.source !== undefined)
    return offloadFor(offload, text.length).run(
      reinsertInCanvas,
      lastMatch.source,
      lastMatch.match,
      text,
    )
  const args = deletionAround(lastMatch, history, document, oldestShownIn(history, document))
  return offloadFor(offload, Math.max(args[0].length, text.length)).run(reinsertPassage, ...args)
}

async function findDeleted(
  { historyView, clock }: Pick<PutBackPorts, 'historyView' | 'clock'>,
  id: NoteId,
  words: string,
  option: PendingOption,
) {
  const { history, document } = (await historyView.read(id, option)) ?? {}
  if (!history || document === undefined) return fail(noSuchNote)
  const query = readDeletedQuery(words)
  const pace = {
    slice: walkSlices(clock),
    isCanceled: () => false,
  }
  const lastMatch = query && (await findLastMatch(history, document, query, pace))
  if (query === null || lastMatch === null) return fail(nothingToPutBack)
  return ok({ history, document, query, lastMatch })
}

/**
 * Collects the arguments for `reinsertPassage`. The deletion is the change that follows the matching version, together with the
 * deletions right before and after it, so that text which was erased key by key comes back whole.
 */
function deletionAround(
  lastMatch: VersionMatch,
  history: NoteHistory,
  document: Document,
  oldest: number,
): Parameters<typeof reinsertPassage> {
  const { known } = history
  const isDeletion = (rev: number): boolean =>
    known
      .get(rev)
      ?.changes?.every((section) => typeof section === 'number' || section.length === 1) === true
  const timeOf = (rev: number): number => Date.parse(known.get(rev)?.version.at ?? '')
  const continuesDeletion = (rev: number): boolean =>
    isDeletion(rev) &&
    isDeletion(rev + 1) &&
    Math.abs(timeOf(rev + 1) - timeOf(rev)) <= deletionPauseMsMax
  const since = changesSince(history, document, lastMatch.rev) ?? [
    diff(lastMatch.text, document.text),
  ]
  let { text, match, rev } = lastMatch
  const earlier: Changes[] = []
  for (; rev > oldest && continuesDeletion(rev); rev--) {
    const { changes, removed } = known.get(rev) as { changes: Changes; removed: string }
    const undoing = invert(changes, removed)
    text = splice(text, undoing)
    match = mapRange(match, undoing)
    earlier.push(changes)
  }
  let count = 1
  while (continuesDeletion(lastMatch.rev + count)) count++
  return [text, match, [...earlier.reverse(), ...since.slice(0, count)], since.slice(count)]
}

const nothingToPutBack: ApiError = userError(
  'not-now',
  message(
    'history.nothing-to-put-back',
    'This text is in the note again, or its version was deleted.',
  ),
)
