/** Insert footnote: one command that adds a footnote, goes to its definition, and comes back. */
import { ChangeSet, type EditorState, type TransactionSpec } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import type { SyntaxNode, Tree } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import {
  definitionEdit,
  definitionEnd,
  freeFootnoteLabel,
  referenceEdit,
} from '../../../src-shared/markdown/footnote-insertion.ts'
import {
  footnoteKey,
  footnoteLabel,
  footnotesIn,
} from '../../../src-shared/markdown/footnote-numbers.ts'
import { parseMarkdown } from '../../../src-shared/markdown/parse.ts'
import { closestNode } from '../../../src-shared/markdown/syntax-nodes.ts'

interface Editor {
  readonly state: EditorState
  dispatch(spec: TransactionSpec): void
}

/** The reference that each editor last left, as its index among those with its label. Unlike a position, that outlasts typing. */
const origins = new WeakMap<Editor, { readonly key: string; readonly index: number }>()

function referencesTo(key: string, text: string, tree: Tree): readonly SyntaxNode[] {
  const references: SyntaxNode[] = []
  tree.iterate({
    enter: ({ name, node }) => {
      if (name === 'FootnoteReference' && keyOf(node, text) === key) references.push(node)
      return !name.startsWith('PercentComment')
    },
  })
  return references
}

function keyOf(node: SyntaxNode, text: string): string {
  return String(footnoteKey(node, (from, to) => text.slice(from, to)))
}

function cursorAt(anchor: number): TransactionSpec {
  return { selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 120 }) }
}

function goTo(editor: Editor, anchor: number): true {
  editor.dispatch({ ...cursorAt(anchor), userEvent: 'select.footnote' })
  return true
}

/** Adds the definition, and the `reference` if there is one, in one step. */
function define(editor: Editor, text: string, label: string, reference: readonly Edit[]): boolean {
  const cited = applyEdits(text, reference)
  const definition = definitionEdit(cited, label)
  if (definition === null) return false
  const changes = ChangeSet.of(reference, text.length, '\n').compose(
    ChangeSet.of(definition.edit, cited.length, '\n'),
  )
  // As a block's completion, it may write outside the cursor's table cell, and into a folded section.
  editor.dispatch({ changes, ...cursorAt(definition.cursor), userEvent: 'input.complete.block' })
  return true
}

/** Behind a selection, which it never replaces. Within a reference it goes to the definition, and from there back. */
export function insertFootnote(notify: (text: string) => void): (editor: Editor) => boolean {
  const refuse = (reason: string): false => {
    notify(reason)
    return false
  }
  return (editor) => {
    if (editor.state.readOnly) return false
    const text = editor.state.doc.toString()
    // The editor's own tree may end before the definitions.
    const tree = parseMarkdown(text)
    const read = (from: number, to: number): string => text.slice(from, to)
    const { from, to } = editor.state.selection.main
    const at = from + read(from, to).trimEnd().length
    const { definitions, texts } = footnotesIn(tree, read)
    const nowhere = t('A footnote can’t go here. Put the cursor in a sentence first.')

    const reference = closestNode(tree.resolveInner(at), 'FootnoteReference')
    if (reference !== null) {
      const key = keyOf(reference, text)
      const index = referencesTo(key, text, tree).findIndex((each) => each.from === reference.from)
      origins.set(editor, { key, index })
      const definition = definitions.get(key)
      if (definition !== undefined) return goTo(editor, definitionEnd(text, definition))
      return define(editor, text, footnoteLabel(reference, read), []) || refuse(nowhere)
    }

    const around = texts.findLast(
      (each) =>
        each.name === 'FootnoteDefinition' && each.from <= at && at <= definitionEnd(text, each),
    )
    if (around !== undefined) {
      const key = keyOf(around, text)
      const references = referencesTo(key, text, tree)
      const origin = origins.get(editor)
      const back = references[origin?.key === key ? origin.index : 0] ?? references[0]
      if (back === undefined) return refuse(t('Nothing in this note refers to this footnote.'))
      return goTo(editor, back.to)
    }

    const label = freeFootnoteLabel(text, tree)
    const edit = referenceEdit(text, tree, at, label)
    return (edit !== null && define(editor, text, label, [edit])) || refuse(nowhere)
  }
}
