/** Runs in the page: CodeMirror as its manual sets it up, with or without its own Markdown mode. */
import { defaultKeymap, history } from '@codemirror/commands'
import { markdown, markdownLanguage } from '@codemirror/lang-markdown'
import { defaultHighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { drawSelection, EditorView, keymap } from '@codemirror/view'

function showEditor(doc: string, isMarkdown: boolean): void {
  const language = [markdown({ base: markdownLanguage }), syntaxHighlighting(defaultHighlightStyle)]
  const theme = EditorView.theme({
    '&': { height: '100vh', width: '700px' },
    '.cm-scroller': { font: '18px / 1.6 serif' },
  })
  const basics = [history(), drawSelection(), keymap.of(defaultKeymap), EditorView.lineWrapping]
  new EditorView({
    doc,
    parent: document.body,
    extensions: [basics, theme, isMarkdown ? language : []],
  })
}

Object.assign(globalThis, { showEditor })
