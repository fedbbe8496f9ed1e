import type { EditorState, Extension, Transaction } from '@codemirror/state'
import { ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { derivedTitle, startBehindTitle } from '../../../src-shared/notes/title.ts'
import { attempt } from '../../bridge/bridge.ts'
import { isUndoGroup } from '../../session/undo-groups.ts'
import type { Services } from '../../workspace/services.ts'

/** A title is derived from this much of a text at most, front matter included. */
const headLengthMax = 48_000

/** How a title has changed. */
export interface TitleChange {
  /** With other text, by Replace, or by Undo or Redo. The editor's history takes it back, and the links then follow again. */
  readonly isPartOfStep: boolean
  /** The title is not half typed, so the links do not wait for the cursor to leave it. */
  readonly isComplete: boolean
}

/** Calls `left` when a changed line that the note may take its title from is complete, or the cursor or the focus leaves it. */
export function titleLine(left: (state: EditorState, change: TitleChange) => void): Extension {
  return ViewPlugin.define((view) => {
    let state = view.state
    let line: TitleLine | null = null
    let isChanged = false
    let isPartOfStep = false
    /** Typing may go on in the title after such a change. */
    let hasChangedMore = false
    /** The titles that links have had here. */
    const known = new Set<string>()
    const leave = (isComplete = false): void => {
      if (!isChanged) return
      isChanged = false
      left(state, { isPartOfStep: isPartOfStep || hasChangedMore, isComplete })
      isPartOfStep = false
      hasChangedMore = false
    }
    return {
      update: (update: ViewUpdate) => {
        state = update.state
        if (update.docChanged) {
          const before = line ?? titleLineOf(update.startState)
          line = update.changes.touchesRange(0, before.end) ? titleLineOf(state) : before
          if (line.title !== before.title) {
            const { transactions } = update
            if (!isChanged) known.add(before.title)
            isChanged = true
            isPartOfStep = transactions.some(isStep)
            hasChangedMore ||= !isPartOfStep && reachesBelow(update, before, line)
            const isBack = transactions.some(isFromHistory) && known.has(line.title)
            if (line.title !== '' && (isBack || transactions.some(isReplace))) return leave(true)
          }
        }
        if (line === null || !isChanged) return
        const { head } = state.selection.main
        const isInside = line.title === '' || state.doc.lineAt(head).from <= line.end
        // A window that only went to the background keeps its cursor in the line.
        const isAway = !view.hasFocus && document.hasFocus()
        if (!isInside || isAway) leave()
      },
      destroy: () => leave(),
    }
  })
}

function isStep(transaction: Transaction): boolean {
  return isUndoGroup(transaction) || isFromHistory(transaction) || isReplace(transaction)
}

function isFromHistory(transaction: Transaction): boolean {
  return transaction.isUserEvent('undo') || transaction.isUserEvent('redo')
}

/** The title's field changes nothing else, and the device takes that back. */
function isReplace(transaction: Transaction): boolean {
  return transaction.isUserEvent('input.replace') && !transaction.isUserEvent('input.replace.title')
}

/** Whether the edit has also changed lines below the title's, as a second cursor or a paste may. */
function reachesBelow(
  { startState, state, changes }: ViewUpdate,
  before: TitleLine,
  after: TitleLine,
): boolean {
  let isBelow = false
  changes.iterChangedRanges((_from, to, _start, end) => {
    isBelow ||= to > startState.doc.lineAt(before.end).to || end > state.doc.lineAt(after.end).to
  })
  return isBelow
}

/** A quit waits this long for the links. A rename that is stored by then resumes at the next start; else the former name serves them. */
const finishMsMax = 2_000

/** Lets links follow a first line that the cursor has not left when the window closes. */
export async function finishTitleLine({ bridge, workspace }: Services): Promise<void> {
  const id = workspace.editors.session.get()?.id ?? null
  if (id === null) return
  await Promise.race([
    attempt(bridge.call('links/title-left', { id })),
    new Promise((resolve) => setTimeout(resolve, finishMsMax)),
  ])
}

interface TitleLine {
  readonly title: string
  readonly end: number
}

function titleLineOf({ doc }: EditorState): TitleLine {
  const head = doc.sliceString(0, headLengthMax)
  const title = derivedTitle(head)
  const end = startBehindTitle(head, title)
  // Behind front matter, `end` is the start of the next line.
  return { title, end: head[end - 1] === '\n' ? end - 1 : end }
}
