import type { EditorState, Extension, Transaction } from '@codemirror/state'
import { ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { derivedTitle, startBehindTitle } from '../../../src-shared/notes/title.ts'
import { attempt } from '../../bridge/bridge.ts'
import { isUndoGroup } from '../../session/undo-groups.ts'
import type { Services } from '../../workspace/services.ts'

/** A title is derived from this much of a text at most, front matter included. */
const headLengthMax = 48_000

/**
 * Calls `left` when the cursor or the focus leaves a changed line that the note may take its title from. `isPartOfStep`: the title
 * changed with other text, as in restoring a version, or by Undo or Redo.
 */
export function titleLine(left: (state: EditorState, isPartOfStep: boolean) => void): Extension {
  return ViewPlugin.define((view) => {
    let state = view.state
    let line: TitleLine | null = null
    let isChanged = false
    let isPartOfStep = false
    const leave = (): void => {
      if (!isChanged) return
      isChanged = false
      left(state, isPartOfStep)
      isPartOfStep = false
    }
    return {
      update: (update: ViewUpdate) => {
        state = update.state
        if (update.docChanged) {
          const before = line ?? titleLineOf(update.startState)
          line = update.changes.touchesRange(0, before.end) ? titleLineOf(state) : before
          isChanged ||= line.title !== before.title
          if (line.title !== before.title) isPartOfStep = update.transactions.some(isStep)
        }
        if (line === null || !isChanged) return
        const { head } = state.selection.main
        const isInside = line.title === '' || state.doc.lineAt(head).from <= line.end
        // A window that only went to the background keeps its cursor in the line.
        const isAway = !view.hasFocus && document.hasFocus()
        if (!isInside || isAway) leave()
      },
      destroy: leave,
    }
  })
}

function isStep(transaction: Transaction): boolean {
  return (
    isUndoGroup(transaction) || transaction.isUserEvent('undo') || transaction.isUserEvent('redo')
  )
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
