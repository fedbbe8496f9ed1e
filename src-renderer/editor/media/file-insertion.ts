/** Where the link to an added file goes. Only the link, white space and quote marks are inserted, and nothing is removed. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { lineMarks } from '../line-marks.ts'
import { marginBelow } from '../list-keys.ts'
import { tableAt } from '../tables/find-table.ts'
import { titleDisplayOf } from '../title/title-display.ts'

export interface FileInsertion {
  readonly from: number
  readonly insert: string
}

interface Placing {
  /** The cursor will stand behind the insertion, so a picture needs a line below it. */
  readonly hasCursor: boolean
  /** Another file was just inserted before this one. */
  readonly isFurther: boolean
}

const unbreakable =
  /^(?:Link|Image|Autolink|URL|WikiLink|WikiEmbed|InlineCode|InlineMath|StrongEmphasis|Emphasis|Strikethrough|Highlight)$/

/** A picture or a player gets a line of its own, inside its quote or list item. Other links, and all in a table, stay among the words, but none joins the note's title. */
export function fileInsertion(
  state: EditorState,
  at: number,
  link: string,
  { hasCursor, isFurther }: Placing,
): FileInsertion {
  const isPicture = link.startsWith('!')
  // Pasted HTML leaves an empty label where a picture was a link.
  if (isPicture && at > 0 && state.sliceDoc(at - 1, at + 2) === '[](')
    return { from: at, insert: link }
  const line = state.doc.lineAt(behindInline(state, at))
  const place = titleDisplayOf(state)
  const isNoteTitle = place.kind !== 'field' && place.line.from === line.from && line.length > 0
  if (tableAt(state, at) !== null || (!isPicture && !isFurther && !isNoteTitle)) {
    return { from: at, insert: padLink(state, at, link) }
  }
  const { lead, kind, textFrom } = lineMarks(state, line)
  const end = line.to - (line.text.endsWith('\r') ? 1 : 0)
  const isTitle = isNoteTitle || /^(?:#|\[![^\]])/.test(kind)
  const from = isTitle ? end : Math.max(behindInline(state, at), textFrom)
  const lineBreak = `\n${marginBelow(lead)}`
  const above = isTitle || state.sliceDoc(textFrom, from).trim() !== '' ? lineBreak : ''
  if (!isPicture) return { from, insert: `${above}${link}${isWord(state, from) ? ' ' : ''}` }
  const below = hasCursor || state.sliceDoc(from, end).trim() !== '' ? lineBreak : ''
  return { from, insert: above + link + below }
}

/** Behind the link or the marked words that the position lies in. */
function behindInline(state: EditorState, at: number): number {
  let node: SyntaxNode | null = syntaxTree(state).resolve(at, 0)
  let behind = at
  for (; node !== null; node = node.parent) if (unbreakable.test(node.name)) behind = node.to
  return behind
}

function isWord(state: EditorState, at: number): boolean {
  return at >= 0 && /\S/.test(state.sliceDoc(at, at + 1))
}

function padLink(state: EditorState, at: number, link: string): string {
  return `${isWord(state, at - 1) ? ' ' : ''}${link}${isWord(state, at) ? ' ' : ''}`
}
