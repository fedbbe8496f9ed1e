import { Chunk, getChunks, getOriginalDoc, unifiedMergeView } from '@codemirror/merge'
import { type ChangeSet, type ChangeSpec, EditorState, type Text } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { useEffect, useMemo, useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { longLines } from '../../editor/long-lines.ts'
import { editorPhrases } from '../../editor/phrases.ts'
import { shortenLines } from '../../editor/shortened-lines.ts'
import { difference, textOf } from '../../session/difference.ts'
import { classes } from '../../ui/button.tsx'
import { nonceOfPage } from '../../ui/nonce.ts'
import { wordDiff } from './word-diff.ts'
import './comparison.css'

interface VersionTextProps {
  /** Null: `after` is shown whole, without differences. */
  readonly before: string | null
  readonly after: string
  /** Restores one chunk of `before`; null if restoring is not possible now. */
  readonly onPart?: ((visible: Text, part: ChangeSet) => void) | null
}

/** Deleted text is drawn whole, long lines too. So a version that deletes more UTF-16 units is shown without its differences. */
export const deletedLengthMax = 65_536
const diffConfig = { override: wordDiff }

export function isComparable(before: string, after: string): boolean {
  if (before.length <= deletedLengthMax) return true
  const chunks = Chunk.build(textOf(before), textOf(after), diffConfig)
  return chunks.reduce((sum, { fromA, endA }) => sum + endA - fromA, 0) <= deletedLengthMax
}

/** How much the comparison marks as removed and as added, in UTF-16 units. */
export function markedLengths(before: string, after: string): { removed: number; added: number } {
  let removed = 0
  let added = 0
  for (const { changes } of Chunk.build(textOf(before), textOf(after), diffConfig)) {
    for (const { fromA, toA, fromB, toB } of changes) {
      removed += toA - fromA
      added += toB - fromB
    }
  }
  return { removed, added }
}

/** A read-only diff view that can be navigated by keyboard. */
export function VersionText({ before, after, onPart = null }: VersionTextProps) {
  const container = useRef<HTMLDivElement>(null)
  const visible = useRef<EditorView | null>(null)
  const restore = useRef(onPart)
  restore.current = onPart
  const hasParts = onPart !== null
  const toDisplayText = (text: string): Text => textOf(hasParts ? withSpacedParagraphs(text) : text)
  const isCompared = useMemo(() => before === null || isComparable(before, after), [before, after])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the comparison is not rebuilt each time the current text changes.
  useEffect(() => {
    if (container.current === null) return
    const state = EditorState.create({
      doc: toDisplayText(after),
      extensions: [
        EditorState.lineSeparator.of('\n'),
        EditorState.readOnly.of(true),
        EditorView.editable.of(false),
        EditorView.cspNonce.of(nonceOfPage()),
        EditorView.lineWrapping,
        editorPhrases,
        longLines,
        shortenLines(),
        before === null || !isCompared
          ? []
          : unifiedMergeView({
              original: toDisplayText(before),
              mergeControls: hasParts
                ? (type) =>
                    partButton(type, (at) => applyPart(visible.current, at, restore.current))
                : false,
              gutter: false,
              diffConfig,
              collapseUnchanged: { margin: 2, minSize: 8 },
            }),
        EditorView.contentAttributes.of({
          'aria-label': t('Text of this version'),
          'aria-readonly': 'true',
          tabindex: '0',
        }),
      ],
    })
    const view = new EditorView({ state, parent: container.current })
    visible.current = view
    return () => {
      visible.current = null
      view.destroy()
    }
  }, [before, hasParts, isCompared])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect above follows `hasParts`.
  useEffect(() => {
    const view = visible.current
    const target = toDisplayText(after)
    if (view === null || view.state.doc.eq(target)) return
    view.dispatch({ changes: difference(view.state.doc, target) })
  }, [after])
  return (
    <>
      {isCompared ? null : (
        <p className="history-hint">{t('There are too many changes to highlight.')}</p>
      )}
      {before === null || !isCompared ? null : (
        <p className="version-legend">
          <ins>{t('Added')}</ins>
          <del>{t('Removed')}</del>
        </p>
      )}
      <div className={classes('version-text', before === '' && 'is-all-new')} ref={container} />
    </>
  )
}

/** The library requests an accept and a reject button per chunk; only reject is needed. */
function partButton(type: 'accept' | 'reject', run: (button: HTMLElement) => void): HTMLElement {
  const button = document.createElement(type === 'accept' ? 'span' : 'button')
  if (type === 'accept') return button
  button.className = 'button plain version-part'
  button.textContent = t('Restore this part')
  button.onclick = () => run(button)
  return button
}

function applyPart(
  view: EditorView | null,
  button: HTMLElement,
  restore: VersionTextProps['onPart'],
): void {
  if (view === null || !restore) return
  const at = view.posAtDOM(button)
  const chunk = getChunks(view.state)?.chunks.find(({ fromB, endB }) => fromB <= at && at <= endB)
  if (chunk === undefined) return
  const { doc } = view.state
  const part = view.state.changes(partOf(chunk, getOriginalDoc(view.state)))
  const plain = (text: Text): Text => textOf(withoutSpacedParagraphs(text.toString()))
  const visible = plain(doc)
  restore(visible, difference(visible, plain(part.apply(doc))))
}

/** Only the chunk's exact changes: replacing whole lines would also replace their line ends. */
function partOf({ changes, fromA, fromB }: Chunk, original: Text): ChangeSpec {
  return changes.map((change) => ({
    from: fromB + change.fromB,
    to: fromB + change.toB,
    insert: original.slice(fromA + change.fromA, fromA + change.toA),
  }))
}

/**
 * Adds a space to each blank line. The diff view joins two changes that have only an empty line between them. The space keeps them
 * apart, so that each paragraph can be restored by itself.
 */
export function withSpacedParagraphs(text: string): string {
  return text.replace(/(?<=^|\n)(?= *(?:\n|$))/g, ' ')
}

export function withoutSpacedParagraphs(text: string): string {
  return text.replace(/(?<=^|\n) (?= *(?:\n|$))/g, '')
}
