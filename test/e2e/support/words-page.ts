/** Runs in the browser: shows a text in the reading view and as a saved HTML file, and reads the words of both. */
import { ensureSyntaxTree } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { editorExtensions } from '../../../src-renderer/editor/editor-setup.ts'
import { setMode } from '../../../src-renderer/editor/preview/mode.ts'
import { renderMarkdown } from '../../../src-renderer/editor/preview/render-markdown.ts'
import { redraw } from '../../../src-renderer/editor/preview/revealing.ts'
import { tables } from '../../../src-renderer/editor/tables/tables.ts'
import { htmlText } from '../../../src-renderer/features/share/html-file.ts'

/** Marks of lists and footnotes are drawn by the browser in HTML. A fence's language, properties and a tag's source are not text. */
const furniture = '.md-number, .md-fence, .md-footnote-label, .md-line-front, .md-html-source'

/** Sorted, because HTML moves footnotes to the end. */
function wordsIn(root: HTMLElement): string {
  for (const each of root.querySelectorAll('details')) each.open = true
  return (root.innerText.match(/[\p{L}\p{N}]+/gu) ?? []).sort().join(' ')
}

const sheet = new CSSStyleSheet()
sheet.replaceSync(`${furniture} { display: none !important } .grid-cell { display: block }`)
document.adoptedStyleSheets = [sheet]

async function wordsOf(text: string): Promise<{ reading: string; saved: string }> {
  const rendered = renderMarkdown(text, { isDocument: true })
  await rendered.ready
  const content = document.createElement('main')
  content.append(rendered.element)
  const html = htmlText('', { sources: 'data:', head: '' }, [content])
  const file = new DOMParser().parseFromString(html, 'text/html')
  const main = document.body.appendChild(file.querySelector('main')!)
  const saved = wordsIn(main)
  main.remove()

  const extensions = [editorExtensions(''), tables]
  const view = new EditorView({ doc: text, extensions, parent: document.body })
  ensureSyntaxTree(view.state, text.length, 60_000)
  // The editor takes its remembered mode in a microtask.
  await Promise.resolve()
  view.dispatch({ effects: [setMode.of('reading'), redraw.of(null)] })
  // The editor draws all of its lines for a printer.
  const printing = view as unknown as { viewState: { printing: boolean }; measure(): void }
  printing.viewState.printing = true
  printing.measure()
  while (view.dom.querySelector('.md-rendered:empty') !== null)
    await new Promise(requestAnimationFrame)
  const reading = wordsIn(view.contentDOM)
  view.destroy()
  return { reading, saved }
}

export type WordsOf = typeof wordsOf
Object.assign(window, { wordsOf })
