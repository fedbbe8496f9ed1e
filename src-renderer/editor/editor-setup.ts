import { defaultKeymap, selectAll } from '@codemirror/commands'
import { deleteMarkupBackward } from '@codemirror/lang-markdown'
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search'
import { Compartment, EditorState, type Extension } from '@codemirror/state'
import {
  drawSelection,
  dropCursor,
  EditorView,
  highlightSpecialChars,
  type KeyBinding,
  keymap,
  placeholder,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view'
import { withLineFeeds } from '../../src-shared/basics/line-break.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { element } from '../markdown/element.ts'
import {
  asOneUndoStep,
  redoWithGroups,
  undoGroupHistory,
  undoWithGroups,
} from '../session/undo-groups.ts'
import { boundedMarkdown } from './bounded-markdown.ts'
import { withComments } from './comment-keys.ts'
import { findPanel } from './find/find-panel.tsx'
import { foundMarks } from './found-marks.ts'
import { editGuard } from './hidden/edit-guard.ts'
import { selectEverything, selecting } from './hidden/selecting.ts'
import { lineDirections } from './line-direction.ts'
import { lineEnds } from './line-ends.ts'
import { indentAsWritten } from './list-keys.ts'
import { renumberLists } from './list-renumbering.ts'
import { longLines } from './long-lines.ts'
import { markdownKeys, toggleTask } from './markdown-keys.ts'
import { markerKeys } from './marker-keys.ts'
import { moveDown, moveUp } from './move-lines.ts'
import { othersLayer } from './other-cursors.ts'
import { editorPhrases } from './phrases.ts'
import { livePreview } from './preview/live-preview.ts'
import { isLocked, locked } from './preview/mode.ts'
import { shortenLines } from './shortened-lines.ts'
import { withRecurrence } from './task-checking.ts'
import { typedChecks } from './typed-checks.ts'

// On Android, CodeMirror would take input through an EditContext. The DOM then gets no composition events, on which the session, the
// live preview and several guards depend.
Object.assign(EditorView, { EDIT_CONTEXT: false })

/** A note is read-only while it is in the trash, and on a removed device. */
const writable = new Compartment()

/** What the editor of every note has; features add theirs after it. */
export function editorExtensions(nonce: string): Extension {
  return [
    textExtensions(nonce),
    findPanel,
    foundMarks,
    othersLayer(),
    EditorView.contentAttributes.of({
      'aria-label': t('Note'),
      'aria-description': t('Press Escape and then Tab to leave the editor.'),
    }),
    keymap.of(searchKeymap.filter(isUnclaimed)),
  ]
}

/** What a note shares with a card of a canvas. `nonce` is for the style sheet, under the content security policy. */
export function textExtensions(nonce: string): Extension {
  return [
    EditorState.lineSeparator.of('\n'),
    EditorState.allowMultipleSelections.of(true),
    EditorView.cspNonce.of(nonce),
    writable.of([]),
    undoGroupHistory(),
    drawSelection(),
    steadyCursor,
    dropCursor(),
    EditorView.lineWrapping,
    // Shows control characters, except tabs and carriage returns.
    highlightSpecialChars({ specialChars: specialCharacters }),
    editGuard,
    selecting,
    boundedMarkdown(),
    livePreview(),
    longLines,
    shortenLines(),
    lineEnds(),
    lineDirections,
    typedChecks,
    renumberLists(),
    indentAsWritten(),
    editorPhrases,
    highlightSelectionMatches({ minSelectionLength: 3, wholeWords: true }),
    // A string would become `aria-placeholder`, which a screen reader also reads in a note that has text.
    placeholder(() => element('span', '', t('Start writing.'))),
    EditorView.contentAttributes.of({
      tabindex: '0',
      spellcheck: 'true',
      autocorrect: 'on',
      autocapitalize: 'sentences',
    }),
    // Normalizes pasted CR LF and CR, so that a text with LF line ends keeps them.
    EditorView.clipboardInputFilter.of(withLineFeeds),
    keymap.of([...markdownKeys, ...markerKeys, ...editorKeys]),
  ]
}

/** Excludes joiners and tag characters, which are part of emoji and of some scripts. */
const specialCharacters =
  /(?![\t\r]|\u200c|\u200d|[\u{e0020}-\u{e007f}])[\p{Cc}\p{Cf}\u2028\u2029]/gu

/** CodeMirror's default bindings for these keys are dropped in favor of the app's commands, and of AltGr, which types `\`. */
const claimed = new Set(['Mod-i', 'Shift-Mod-k', 'Mod-d', 'Mod-Shift-l', 'Mod-Alt-g', 'Mod-Alt-\\'])

function isUnclaimed({ key }: KeyBinding): boolean {
  return !claimed.has(key ?? '')
}

const editorKeys = [
  { key: 'Backspace', run: deleteMarkupBackward },
  { key: 'Mod-z', run: undoWithGroups, preventDefault: true },
  { key: 'Mod-Shift-z', run: redoWithGroups, preventDefault: true },
  { key: 'Mod-y', run: redoWithGroups, preventDefault: true },
  { key: 'Alt-ArrowUp', run: asOneUndoStep(moveUp) },
  { key: 'Alt-ArrowDown', run: asOneUndoStep(moveDown) },
  { key: 'Mod-Enter', run: withRecurrence(asOneUndoStep(toggleTask)) },
  ...defaultKeymap
    .filter(isUnclaimed)
    .map((binding) =>
      binding.run === selectAll ? { ...binding, run: selectEverything } : withComments(binding),
    ),
]

export function setWritable(view: EditorView, isWritable: boolean): void {
  if (isLocked(view.state) !== isWritable) return
  view.dispatch({ effects: writable.reconfigure(isWritable ? [] : closed) })
}

const closed = [
  locked.of(true),
  EditorState.readOnly.of(true),
  EditorView.editable.of(false),
  // A text that cannot be edited can still be reached and read by keyboard.
  EditorView.contentAttributes.of({ 'aria-readonly': 'true' }),
]

/** The blinking starts when the cursor has rested this long, in ms. */
const cursorRestMs = 400

/**
 * The cursor does not blink while it moves. CodeMirror would start a new animation at each key, which costs the browser
 * further frames.
 */
const steadyCursor = ViewPlugin.define(({ scrollDOM: { classList } }) => {
  let timer: ReturnType<typeof setTimeout> | undefined
  return {
    update: ({ selectionSet }: ViewUpdate): void => {
      if (!selectionSet) return
      classList.toggle('is-cursor-active', true)
      clearTimeout(timer)
      timer = setTimeout(() => classList.remove('is-cursor-active'), cursorRestMs)
    },
    destroy: () => clearTimeout(timer),
  }
})
