/** The editor of Quire's window, with Yjs and y-websocket under it instead of Quire's own collaboration. */
import { EditorState } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { yCollab } from 'y-codemirror.next'
import { WebsocketProvider } from 'y-websocket'
import { Doc } from 'yjs'
import { editorExtensions } from '../../src-renderer/editor/editor-setup.ts'

const doc = new Doc()
const server = new URLSearchParams(location.search).get('server')
// Not through the browser's own channel between pages of one origin: by way of the server, as two devices would.
const provider = new WebsocketProvider(server, 'note', doc, { disableBc: true })
const text = doc.getText('body')

provider.once('sync', () => {
  new EditorView({
    parent: document.getElementById('editor'),
    state: EditorState.create({
      doc: text.toString(),
      extensions: [editorExtensions(''), yCollab(text, provider.awareness)],
    }),
  })
})
