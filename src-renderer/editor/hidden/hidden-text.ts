/** What the editor does not show of a note. Each extension that hides text says so here. */
import { type ChangeDesc, type EditorState, Facet, type StateEffect } from '@codemirror/state'
import type { Span } from '../../../src-shared/markdown/span.ts'

export interface Hidden extends Span {
  /**
   * `folded`: lines behind a visible one. `shortened`: a part of a long line. `drawn`: the source of something that is on the screen,
   * which is therefore seen to go when all of it is deleted.
   */
  readonly kind: 'folded' | 'shortened' | 'drawn'
  /** All of what is drawn, if only a part is hidden: the link around an address. */
  readonly whole?: Span
  readonly show: StateEffect<unknown>
}

/** Finds the hidden text that overlaps or touches a range. It may skip the kinds other than `only`. */
type Finder = (state: EditorState, range: Span, only?: Hidden['kind']) => readonly Hidden[]

export const hiddenText = Facet.define<Finder>()

/** In the order of their starts. None ends between a CR and its LF. */
export function hiddenIn(
  state: EditorState,
  from: number,
  to: number,
  only?: Hidden['kind'],
): readonly Hidden[] {
  const endsInReturn = (span: Span): boolean => state.sliceDoc(span.to - 1, span.to + 1) === '\r\n'
  return state
    .facet(hiddenText)
    .flatMap((find) => find(state, { from, to }, only))
    .filter(({ kind }) => only === undefined || kind === only)
    .map((each) => (endsInReturn(each) ? { ...each, to: each.to - 1 } : each))
    .sort((one, other) => one.from - other.from)
}

/** The `map` of an effect that shows a range. */
export function mapSpan({ from, to }: Span, changes: ChangeDesc): Span {
  return { from: changes.mapPos(from, -1), to: changes.mapPos(to, 1) }
}

/** Whether a selection holds some of the folded lines, or stands at their end. */
export function reachesInto(range: Span, folded: Span): boolean {
  return range.to > folded.from && range.from <= folded.to
}
