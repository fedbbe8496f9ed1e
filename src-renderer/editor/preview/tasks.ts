import { forceParsing, syntaxTree } from '@codemirror/language'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { renderInlines } from '../../markdown/content.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import { asUndoGroup } from '../../session/undo-groups.ts'
import type { Construct } from './construct.ts'
import { isLocked } from './mode.ts'
import { element, PropsWidget } from './widgets.ts'

/** The box's name for a screen reader is the start of the task. UTF-16 units. */
const labelLengthMax = 80

export const tasks: Construct = {
  nodes: ['Task'],
  inline: (task, draw) => {
    const box = task.firstChild
    if (box === null) return
    const state = draw.text(box.from + 1, box.to - 1)
    const line = draw.state.doc.lineAt(box.from)
    const bullet = task.parent?.parent?.name === 'BulletList' ? task.parent.firstChild : null
    const from = bullet !== null && bullet.from >= line.from ? bullet.from : box.from
    if (state !== ' ')
      draw.mark(box.to + 1, task.to, /x|-/i.test(state) ? 'md-done md-struck' : 'md-done')
    if (draw.isRevealed(from, box.to)) return draw.mark(box.from, box.to, 'md-box-source')
    const label = draw.text(box.to, Math.min(line.to, box.to + labelLengthMax)).trim() || t('Task')
    draw.replace(from, box.to, new Checkbox({ state, label, isMarker: from < box.from }))
  },
  html: (rendering, node) => {
    const isDone = sourceOf(rendering, node.getChild('TaskMarker')).charAt(1) !== ' '
    const content = element('span', '', renderInlines(rendering, node))
    const box = element('input')
    box.type = 'checkbox'
    box.disabled = true
    box.defaultChecked = isDone
    box.setAttribute('aria-label', isDone ? t('Completed') : t('Not completed'))
    return element('p', isDone ? 'rendered-task is-done' : 'rendered-task', box, content)
  },
}

/** `isMarker`: it stands where the bullet would. */
class Checkbox extends PropsWidget<{ state: string; label: string; isMarker: boolean }> {
  override toDOM(view: EditorView): HTMLElement {
    const input = element('input', 'md-checkbox')
    input.type = 'checkbox'
    const target = element('span', 'md-task-box', input)
    const box = element('span', '', target)
    target.addEventListener('mousedown', (event) => event.preventDefault())
    target.addEventListener('click', (event) => {
      const at = view.posAtDOM(box)
      const hadFocus = document.activeElement === input
      if (!toggle(view, at)) event.preventDefault()
      if (hadFocus && document.activeElement !== input) focusBoxAt(view, at)
    })
    this.updateDOM(box)
    return box
  }

  override updateDOM(box: HTMLElement): boolean {
    const target = box.firstChild as HTMLElement
    const input = target.firstChild as HTMLInputElement
    box.className = this.props.isMarker ? 'md-marker' : ''
    input.checked = this.props.state !== ' '
    input.setAttribute('aria-label', this.props.label)
    if (/[ x]/i.test(this.props.state)) delete target.dataset.state
    else target.dataset.state = this.props.state
    return true
  }
}

/** The editor may build the line anew, which drops the keyboard focus. */
function focusBoxAt(view: EditorView, at: number): void {
  const boxes = [...view.contentDOM.querySelectorAll<HTMLElement>('.md-task-box > input')]
  boxes.find((box) => view.posAtDOM(box) === at)?.focus({ preventScroll: true })
}

/** `at` is the start of the box or of its bullet. Works in the reading view too. */
function toggle(view: EditorView, at: number): boolean {
  const node = syntaxTree(view.state).resolveInner(at, 1)
  const box = node.name === 'ListMark' ? node.nextSibling?.firstChild : node
  if (box?.name !== 'TaskMarker' || isLocked(view.state)) return false
  const from = box.from + 1
  const to = box.to - 1
  const insert = view.state.sliceDoc(from, to) === ' ' ? 'x' : ' '
  view.dispatch(asUndoGroup(view.state, { from, to, insert }, false))
  // On a busy machine the parser would finish later, and the line that is drawn then would lose the focus.
  forceParsing(view)
  return true
}
