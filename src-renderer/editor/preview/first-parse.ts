/** The editor gives its first parse 20 ms, which a busy machine can miss. The top of the note would show as source until it is idle. */
import { forceParsing, syntaxTree } from '@codemirror/language'
import { scopedPlugin } from '../scoped-plugin.ts'

/** About a screen of text, in UTF-16 units. */
const topLength = 3_000
const parseMsMax = 30

export const firstParse = scopedPlugin((view, signal) => {
  requestAnimationFrame(() => {
    const to = Math.min(topLength, view.state.doc.length)
    if (!signal.aborted && syntaxTree(view.state).length < to) forceParsing(view, to, parseMsMax)
  })
  return {}
})
