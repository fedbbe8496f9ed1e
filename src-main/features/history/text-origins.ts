/** "Where did this come from?": finds which devices added the parts of a selected text, and when, as `git blame` does for lines. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../src-shared/basics/outcome.ts'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { NoteVersion, TextOrigin } from '../../../src-shared/ipc/history.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { type ApiError, noSuchNote, type Result } from '../../core/requests/errors.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { oldestShownIn } from './forgotten-versions.ts'
import type { HistoryView, PendingOption } from './history-view.ts'
import { pastTexts, walkSlices } from './past-texts.ts'
import { type Part, TextTrace } from './text-trace.ts'

/** One device's edits with at most this pause between them are one origin. */
export const originPauseMsMax = 5 * 60_000

export interface OriginPorts {
  readonly historyView: Pick<HistoryView, 'read'>
  readonly clock: Clock
}

/** `from` is the selection's offset in the window. Edits that the window has not seen may have moved it, so the nearest match is used. */
export async function textOrigins(
  { historyView, clock }: OriginPorts,
  id: NoteId,
  { from, text, ...option }: { readonly from: number; readonly text: string } & PendingOption,
): Result<readonly TextOrigin[]> {
  const read = await historyView.read(id, option)
  if (read === null) return fail(noSuchNote)
  const { history, document } = read
  const [start] = [document.text.indexOf(text, from), document.text.lastIndexOf(text, from)]
    .filter((at) => at >= 0)
    .sort((a, b) => Math.abs(a - from) - Math.abs(b - from))
  if (start === undefined) return fail(changedMeanwhile)
  const pending = document.pending.carried && ({ isCarried: true } as const)
  if (history === null) {
    return ok([
      {
        kind: 'pending',
        ...pending,
        version: null,
        placed: null,
        spans: [{ from: 0, to: text.length }],
      },
    ])
  }
  const slice = walkSlices(clock)
  const selection = { from: start, to: start + text.length }
  const origins = groupOrigins(await traceParts(history, document, selection, slice)).map(
    (origin) => (origin.kind === 'pending' ? { ...origin, ...pending } : origin),
  )
  const visible = origins.filter(({ spans }) =>
    spans.some(({ from, to }) => text.slice(from, to).trim() !== ''),
  )
  return ok(visible.length > 0 ? visible : origins)
}

/** Walks back through the versions, and returns an origin for each part of the selection. */
async function traceParts(
  history: NoteHistory,
  document: Document,
  selection: Span,
  slice: Slice,
): Promise<TextOrigin[]> {
  const trace = new TextTrace(document.text, selection)
  let reached = history.note.rev
  for (const { rev, undoing, text } of pastTexts(history, document)) {
    if (undoing === null || trace.isDone) break
    trace.undo(rev + 1, undoing, text)
    reached = rev
    const waiting = slice()
    if (waiting !== null) await waiting
  }
  const versionOf = (rev: number | null) => history.known.get(rev ?? 0)?.version ?? null
  const origin = (kind: TextOrigin['kind'], rev: number, part: Part): TextOrigin => ({
    kind,
    version: kind === 'unavailable' ? null : versionOf(rev),
    placed: versionOf(part.placedBy),
    spans: [{ from: part.offset, to: part.offset + part.to - part.from }],
  })
  // The parts that are still present are at least as old as the version at which the walk has ended.
  const isOldest = reached === oldestShownIn(history, document) && history.known.has(reached)
  const first = history.isImported ? 'imported' : 'created'
  const remainingKind = !isOldest ? 'unavailable' : reached > 1 ? 'older' : first
  return [
    ...trace.present.map((part) => origin(remainingKind, reached, part)),
    ...[...trace.added].map((part) =>
      origin(part.rev > history.note.rev ? 'pending' : 'added', part.rev, part),
    ),
  ]
}

/** Joins the parts that one device wrote without a long pause, and sorts the groups by their position in the text. */
function groupOrigins(parts: TextOrigin[]): readonly TextOrigin[] {
  const groups: (TextOrigin & { spans: Span[] })[] = []
  const latest = new Map<string, (typeof groups)[number]>()
  const timeOf = (version: NoteVersion | null): number =>
    version === null ? 0 : Date.parse(version.at)
  for (const part of parts.sort((a, b) => (a.version?.rev ?? 0) - (b.version?.rev ?? 0))) {
    const key = `${part.kind} ${part.version?.deviceId} ${part.version?.pending} ${part.placed?.rev}`
    const group = latest.get(key)
    if (group && Math.abs(timeOf(part.version) - timeOf(group.version)) <= originPauseMsMax) {
      Object.assign(group, { version: part.version }).spans.push(...part.spans)
    } else {
      const created = { ...part, spans: [...part.spans] }
      groups.push(created)
      latest.set(key, created)
    }
  }
  return groups
    .map((group) => ({ ...group, spans: joinAdjacent(group.spans) }))
    .sort((a, b) => (a.spans[0]?.from ?? 0) - (b.spans[0]?.from ?? 0))
}

function joinAdjacent(spans: Span[]): readonly Span[] {
  const found: Span[] = []
  for (const { from, to } of spans.sort((a, b) => a.from - b.from)) {
    const last = found.at(-1)?.to === from ? found.pop() : undefined
    found.push({ from: last?.from ?? from, to })
  }
  return found
}

const changedMeanwhile: ApiError = userError(
  'changed-meanwhile',
  message('history.selection-changed', 'This text has just changed. Select it again.'),
)
