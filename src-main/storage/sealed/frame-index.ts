import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { Filler, Frame } from './frame.ts'

/** A frame, or stored bytes in which none can be found. */
export interface Piece extends Frame {
  /** Only for the latter: what their content reads as. */
  readonly filler?: Filler
}

function isSizeRecord(piece: Piece | undefined): boolean {
  return piece !== undefined && piece.filler === undefined && piece.from === piece.to
}

/** Of a piece, only the content before `to` counts. */
export interface Part {
  readonly piece: Piece
  readonly to: number
}

/** Where a file's content is stored. Each piece replaces all content from its start on, so an empty one sets the size. */
export class FrameIndex {
  /** In the order of the stored file. */
  #pieces: Piece[] = []
  /** Those that still hold content. Each holds it up to where the next begins. */
  #current: Piece[] = []

  get size(): number {
    return this.#pieces.at(-1)?.to ?? 0
  }

  /** Where the next frame goes. */
  get storedSize(): number {
    return this.#pieces.at(-1)?.end ?? 0
  }

  get endsInSizeRecord(): boolean {
    return isSizeRecord(this.#pieces.at(-1))
  }

  add(piece: Piece): void {
    this.#pieces.push(piece)
    while ((this.#current.at(-1)?.from ?? -1) >= piece.from) this.#current.pop()
    if (piece.to > piece.from) this.#current.push(piece)
  }

  /** Those that hold content in [from, to), which is not empty and lies within the size. */
  partsOf(from: number, to: number): readonly Part[] {
    const current = this.#current
    const first = Math.max(0, firstWhere(current, (piece) => piece.from > from) - 1)
    const parts: Part[] = []
    for (let at = first; (current[at]?.from ?? to) < to; at++)
      parts.push({ piece: current[at] as Piece, to: Math.min(current[at + 1]?.from ?? to, to) })
    return parts
  }

  /** The stored size at which the content is exactly the first `size` bytes of today's. Null: there is none. */
  cutFor(size: number): number | null {
    if (size === 0) return 0
    let cut: number | null = null
    for (let at = this.#pieces.length - 1; at >= 0; at--) {
      const piece = this.#pieces[at] as Piece
      // Without a frame behind them, bytes with no frame would be measured anew.
      if (piece.to === size && piece.filler === undefined) {
        cut = piece.end
        // Its second copy stays too.
        if (isSizeRecord(piece)) break
      }
      if (piece.from < size) break
    }
    return cut
  }

  cut(storedSize: number): void {
    const kept = this.#pieces.filter(({ end }) => end <= storedSize)
    this.#pieces = []
    this.#current = []
    for (const piece of kept) this.add(piece)
  }
}
