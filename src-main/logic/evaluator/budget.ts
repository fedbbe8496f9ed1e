/** Counts the steps of one view. Every operation is charged for the data that it reads and creates, so steps bound both time and memory. */
import { overLimit } from '../../../src-shared/views/faults.ts'
import {
  charactersPerUnit,
  rowStepsMax,
  valueDepthMax,
  valueSizeMax,
} from '../../../src-shared/views/limits.ts'
import { isList, type Value } from './values.ts'

export class Budget {
  spent = 0
  readonly #viewMax: number
  #end = 0

  constructor(viewMax: number) {
    this.#viewMax = viewMax
    this.nextRow()
  }

  nextRow(): void {
    this.#end = Math.min(this.#viewMax, this.spent + rowStepsMax)
  }

  spend(steps: number): void {
    this.spent += steps
    if (this.spent <= this.#end) return
    throw this.#end < this.#viewMax
      ? overLimit('rowStepsMax', rowStepsMax)
      : overLimit('viewStepsMax', this.#viewMax)
  }

  /** Pays for a value that an operation reads. */
  read<T extends Value>(value: T): T {
    this.spend(sizeOf(value))
    return value
  }

  /** Pays for a value that an operation has made, which must not be too large. */
  payFor<T extends Value>(value: T): T {
    const size = sizeOf(value)
    checkSize(size)
    this.spend(size)
    return value
  }
}

function checkSize(size: number): void {
  if (size > valueSizeMax) throw overLimit('valueSizeMax', valueSizeMax)
}

/** Call before making a text of this length. */
export function checkLength(length: number): void {
  checkSize(Math.ceil(length / charactersPerUnit))
}

export function sizeOf(value: Value, depth = 0): number {
  if (typeof value === 'string') return Math.ceil(value.length / charactersPerUnit) || 1
  if (typeof value !== 'object' || value === null) return 1
  if (depth >= valueDepthMax) throw overLimit('valueDepthMax', valueDepthMax)
  let size = 1
  if (isList(value)) for (const item of value) size += sizeOf(item, depth + 1)
  else if (value.kind === 'object')
    for (const [key, item] of value.entries) size += sizeOf(key) + sizeOf(item, depth + 1)
  else if (value.kind === 'link') return sizeOf(value.written)
  else if (value.kind === 'file') return sizeOf(value.path)
  else if ('text' in value) return sizeOf(value.text)
  return size
}
