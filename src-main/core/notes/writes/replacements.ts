import { ok } from '../../../../src-shared/base/outcome.ts'
import { disjointEdits, type Edit as TextEdit } from '../../../../src-shared/markdown/edits.ts'
import { normalize, type Section } from '../../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { pushed } from './based-edit.ts'
import type { Edited } from './planned-edit.ts'

/** `edits` may be in any order. Of two that overlap, the first is made. */
export function withTextEdits(document: Document, edits: readonly TextEdit[], at: string): Edited {
  if (edits.length === 0) return ok(document)
  const sections: Section[] = []
  let end = 0
  for (const { from, to, insert } of disjointEdits(edits)) {
    sections.push(from - end, [to - from, insert])
    end = to
  }
  const changes = normalize([...sections, document.text.length - end])
  return pushed(document, { changes }, at)
}
