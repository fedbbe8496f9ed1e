/** Finds the version that two notes have in common, and says whether it shows that they are one file. */
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { surplus } from './words.ts'
import { writingOf } from './writing.ts'

export interface NoteTexts {
  /** From its history, newest first. */
  readonly versions: readonly string[]
  /** What its file has held. Saves in quick succession are one version. */
  readonly saves: readonly string[]
}

export interface CommonVersion {
  /** The newest text that both have had; empty if there is none. */
  readonly text: string
  /** One of their common texts has something that was written after a note began. */
  readonly isWritten: boolean
}

/** The text that a note began with, which may be a template. A program may create the file before it puts that in. */
export function beginningOf(versions: readonly string[]): string {
  return versions.findLast((text) => text.trim() !== '') ?? ''
}

export function commonVersion(
  kind: DataKind | null,
  one: NoteTexts,
  other: NoteTexts,
): CommonVersion {
  // A side without saves has all its texts in order.
  const ordered = one.saves.length === 0 ? one : other
  const rest = ordered === one ? other : one
  const known = new Set([...rest.versions, ...rest.saves])
  const common = [...ordered.versions, ...ordered.saves.toReversed()].filter((text) =>
    known.has(text),
  )
  const beginnings = [one, other].map(({ versions }) => writingOf(kind, beginningOf(versions)))
  const isWritten = common.some((text) => {
    const { parts } = writingOf(kind, text)
    return beginnings.some((beginning) => surplus(parts, beginning.parts) > 0)
  })
  return { text: common[0] ?? '', isWritten }
}
