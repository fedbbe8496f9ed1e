/** Three-way merge of a data note. The rules are in README.md. */
import type { DataKind } from '../../basics/data-kind.ts'
import { withLossesListed } from '../check/losses.ts'
import type { MergedText } from '../merged-text.ts'
import type { Three } from '../three.ts'
import { type MergeProse, mergeCanvasFile } from './merge-canvas.ts'
import { mergeViewSpecFile } from './merge-view-spec-file.ts'
import { isReadableData } from './readable.ts'
import { salvage } from './salvage.ts'

export function mergeData(
  kind: DataKind,
  texts: Three<string>,
  mergeProse: MergeProse,
): MergedText {
  const [base, committed, ours] = texts
  if (ours === base || ours === committed) return { text: committed, conflicts: [] }
  const isOursReadable = isReadableData(kind, ours)
  if (isOursReadable && committed === base) return { text: ours, conflicts: [] }
  if (isOursReadable !== isReadableData(kind, committed))
    return keepReadable(kind, texts, isOursReadable)
  if (!isOursReadable) return mergeProse(texts)
  if (kind === 'canvas') return mergeCanvasFile(texts, mergeProse)
  return withLossesListed(texts, mergeViewSpecFile(texts))
}

function keepReadable(
  kind: DataKind,
  [base, committed, ours]: Three<string>,
  isOursReadable: boolean,
): MergedText {
  const readable = isOursReadable ? ours : committed
  const salvaged = salvage(kind, base, readable, isOursReadable ? committed : ours)
  if (salvaged === null) return { text: readable, conflicts: [] }
  const conflict = {
    base: { from: 0, to: 0 },
    committed: { from: 0, to: isOursReadable ? committed.length : 0 },
    ours: { from: 0, to: isOursReadable ? 0 : ours.length },
    merged: salvaged.span,
  }
  return { text: salvaged.text, conflicts: [conflict] }
}
