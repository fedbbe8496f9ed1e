/** The sentences and quotations of "Where did this come from?", which says who wrote each part of a selection, and when. */

import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteVersion, TextOrigin } from '../../../src-shared/ipc/history.ts'
import { applyEdits, disjointEdits } from '../../../src-shared/markdown/edits.ts'
import { markupOf } from '../../../src-shared/markdown/plain-text.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isInsidePair } from '../../../src-shared/notes/replicated/splice.ts'
import type { NameOf } from '../../bridge/status.ts'
import { calendarDate, clockTime } from '../../ui/time.ts'

/** The parameters of a sentence about a version. */
export function deviceAndTime(
  { deviceId, deviceName, at }: Pick<NoteVersion, 'deviceId' | 'deviceName' | 'at'>,
  nameOf: NameOf,
) {
  const device = nameOf(deviceId) ?? deviceName ?? t('Removed device')
  return { device, time: `${calendarDate(at)}, ${clockTime(at)}` }
}

export function originSentence({ kind, version, isCarried }: TextOrigin, nameOf: NameOf): string {
  if (isCarried) return t('Added while too few devices were online, and not safe yet')
  if (kind === 'pending') return t('Added on this device, and not synced yet')
  if (version === null) return t('From an older version, which isn’t on this device')
  const { device, time } = deviceAndTime(version, nameOf)
  if (kind === 'older') return t('Already there on {time}. Older versions were deleted.', { time })
  if (kind === 'imported') return t('Imported on {device}, {time}', { device, time })
  if (kind === 'created')
    return t('In the first version, saved on {device}, {time}', { device, time })
  return t('Added on {device}, {time}', { device, time })
}

/** In UTF-16 units. */
export const quotedLengthMax = 280
export const contextLengthMax = 24

/** The rest of the lines on both sides of a selection. */
export interface Surroundings {
  readonly before: string
  readonly after: string
}

/** Returns a function that quotes parts of the selection without Markdown's marks. A part that has only marks is quoted as source. */
export function plainQuotations(text: string, { before, after }: Surroundings) {
  const lines = before + text + after
  const markup = disjointEdits(markupOf(lines))
  const toPlainOffset = (offset: number): number => {
    const at = before.length + offset
    let shift = 0
    for (const { from, to, insert } of markup) {
      if (at <= from) break
      if (at < to) return from + shift
      shift += insert.length - (to - from)
    }
    return at + shift
  }
  const start = toPlainOffset(0)
  const plain = applyEdits(lines, markup).slice(start, toPlainOffset(text.length))
  return (spans: readonly Span[]): ReturnType<typeof quotation> => {
    const moved = spans.map(({ from, to }) => ({
      from: toPlainOffset(from) - start,
      to: toPlainOffset(to) - start,
    }))
    const quoted = quotation(plain, moved)
    return quoted.spans.length > 0 ? quoted : quotation(text, spans)
  }
}

/** The parts at `spans` with a few words of their lines on each side, cut to `quotedLengthMax`. */
export function quotation(
  text: string,
  spans: readonly Span[],
): { text: string; spans: readonly Span[] } {
  const toCharacterStart = (at: number): number => (isInsidePair(text, at) ? at - 1 : at)
  const marked = spans.flatMap(({ from, to }) => {
    const part = text.slice(from, to)
    const span = { from: to - part.trimStart().length, to: from + part.trimEnd().length }
    return span.from < span.to ? span : []
  })
  const first = marked[0]?.from ?? 0
  const last = marked.at(-1)?.to ?? 0
  const start = text.lastIndexOf('\n', first) + 1
  const end = text.includes('\n', last) ? text.indexOf('\n', last) : text.length
  let from = toCharacterStart(Math.max(start, first - contextLengthMax))
  if (from > start) from += text.slice(from, first).indexOf(' ') + 1
  let to = toCharacterStart(Math.min(end, last + contextLengthMax, from + quotedLengthMax))
  const wordEnd = text.lastIndexOf(' ', to)
  if (to < end && wordEnd >= last) to = wordEnd
  const lead = from > start ? '…' : ''
  const shift = lead.length - from
  return {
    text: `${lead}${text.slice(from, to)}${to < end ? '…' : ''}`,
    spans: marked
      .filter((span) => span.from < to)
      .map((span) => ({ from: span.from + shift, to: Math.min(span.to, to) + shift })),
  }
}
