import { EditorState } from '@codemirror/state'
import { propertiesField } from '../../editor/properties/properties-state.ts'
import { setOwnTitle, titleDisplay, titleDisplayOf } from '../../editor/title/title-display.ts'

const heading = /^ {0,3}#{1,6}[ \t]|^.*\n {0,3}(?:=+|-+)[ \t]*(?:\n|$)/

/** The text to render: a plain first line that the editor would draw as the title becomes a heading. */
export function withTitleHeading(text: string, ownTitle: string | null): string {
  const { state } = EditorState.create({
    doc: text,
    extensions: [propertiesField, titleDisplay],
  }).update({ effects: setOwnTitle.of(ownTitle) })
  const display = titleDisplayOf(state)
  if (display.kind === 'field' || display.line.from === display.line.to) return text
  const rest = state.sliceDoc(display.line.from)
  return heading.test(rest) ? text : `${state.sliceDoc(0, display.line.from)}# ${rest}`
}
