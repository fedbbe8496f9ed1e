import { EditorState } from '@codemirror/state'
import { propertiesField } from '../../editor/properties/properties-state.ts'
import { setOwnTitle, titlePlace, titlePlaceOf } from '../../editor/title/title-place.ts'

const heading = /^ {0,3}#{1,6}[ \t]|^.*\n {0,3}(?:=+|-+)[ \t]*(?:\n|$)/

/** The text to render: a plain first line that the editor would draw as the title becomes a heading. */
export function withTitleHeading(text: string, ownTitle: string | null): string {
  const { state } = EditorState.create({
    doc: text,
    extensions: [propertiesField, titlePlace],
  }).update({ effects: setOwnTitle.of(ownTitle) })
  const place = titlePlaceOf(state)
  if (place.kind === 'field' || place.line.from === place.line.to) return text
  const rest = state.sliceDoc(place.line.from)
  return heading.test(rest) ? text : `${state.sliceDoc(0, place.line.from)}# ${rest}`
}
