/** The one entry for merging an edit into a note's text. It runs the steps that come before `merge`, in their order. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { MergedText } from '../../../src-shared/merging/merged-text.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { mergeLive } from '../../../src-shared/rebasing/live-data.ts'
import { withDistinctLabels } from './new-labels.ts'
import { baseAfter } from './restorations/common-base.ts'
import { type Restoration, restorationOf } from './restorations/records.ts'
import { followRewrites, type Texts } from './rewrites/follow.ts'
import type { Rewrite } from './rewrites/records.ts'

export interface MergeRules {
  readonly kind: DataKind | null
  readonly rewrites: readonly Rewrite[]
  /** Absent for an edit that is no pending command. */
  readonly restorations?: readonly Restoration[]
  /** Both sides were online. In a canvas or a view spec, edits of different words then need no review. */
  readonly isLive?: boolean
  /** For repeating a past merge: the text that it gave. */
  readonly result?: string
}

/** The commands that our edit consists of. */
interface OwnCommands {
  readonly commands: readonly NoteCommand[]
  /** Our text after the command at this position. */
  textAfter(at: number): string
}

interface MergeInputs {
  /** The base for later edits of the same side. It differs from the given one after a restoration [D7]. */
  readonly base: string
  /** What is merged, and what the conflicts' ranges refer to. */
  readonly texts: Texts
}

export type MergedEdit = MergeInputs & MergedText

export function mergeEdit(given: Texts, rules: MergeRules, own?: OwnCommands): MergedEdit {
  const { kind, isLive } = rules
  const { base, texts } = mergeInputs(given, rules, own)
  const merged = kind && isLive ? mergeLive(texts, kind) : merge(...texts, kind)
  return { ...merged, base, texts }
}

/** Puts what both sides have restored into the base, makes each side's renames in all three texts, and parts their new labels. */
export function mergeInputs(
  given: Texts,
  { kind, rewrites, restorations = [], result }: MergeRules,
  own?: OwnCommands,
): MergeInputs {
  const [start, theirs, ours] = given
  let base = start
  own?.commands.forEach((command, at) => {
    const restoration = restorationOf(command, restorations)
    if (restoration !== undefined)
      base = baseAfter(restoration, [base, theirs, own.textAfter(at)], restorations, kind)
  })
  const texts: Texts = base === start ? given : [base, theirs, ours]
  const renamed = followRewrites(texts, rewrites, kind)
  return { base, texts: kind === null ? withDistinctLabels(renamed, result) : renamed }
}
