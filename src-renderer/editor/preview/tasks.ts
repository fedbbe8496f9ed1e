import { forceParsing, syntaxTree } from '@codemirror/language'
import type { EditorView } from '@codemirror/view'
import { t } from '../../../src-shared/i18n/translate.ts'
import { fieldsIn, mayRepeat, referenceOf } from '../../../src-shared/tasks/fields.ts'
import { isOpen, statusOf, type TaskStatus } from '../../../src-shared/tasks/line.ts'
import { renderInlines } from '../../markdown/content.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import { asUndoGroup } from '../../session/undo-groups.ts'
import { awaitsRecurrence, loadRecurrence, recurrence, toggleBoxes } from '../task-checking.ts'
import type { Construct, InlineDraw } from './construct.ts'
import { isLocked } from './mode.ts'
import { element, PropsWidget, TextWidget } from './widgets.ts'

/** The box's name for a screen reader is the start of the task. UTF-16 units. */
const labelLengthMax = 80

const statusLabels: Readonly<Record<TaskStatus, string>> = {
  open: t('Not completed'),
  inProgress: t('In progress'),
  done: t('Completed'),
  cancelled: t('Cancelled'),
}

export const tasks: Construct = {
  nodes: ['Task'],
  inline: (task, draw) => {
    const box = task.firstChild
    if (box === null) return
    const state = draw.text(box.from + 1, box.to - 1)
    const line = draw.state.doc.lineAt(box.from)
    const bullet = task.parent?.parent?.name === 'BulletList' ? task.parent.firstChild : null
    const from = bullet !== null && bullet.from >= line.from ? bullet.from : box.from
    if (awaitsRecurrence(line)) void loadRecurrence()
    if (isOpen(statusOf(state))) markUnknownRule(draw, box.to, line.to)
    else draw.mark(box.to + 1, task.to, /x|-/i.test(state) ? 'md-done md-struck' : 'md-done')
    if (draw.isRevealed(from, box.to)) return draw.mark(box.from, box.to, 'md-box-source')
    const label = draw.text(box.to, Math.min(line.to, box.to + labelLengthMax)).trim() || t('Task')
    draw.replace(from, box.to, new Checkbox({ state, label, isMarker: from < box.from }))
  },
  html: (rendering, node) => {
    const status = statusOf(sourceOf(rendering, node.getChild('TaskMarker')).slice(1, -1))
    const isDone = !isOpen(status)
    const content = element('span', '', renderInlines(rendering, node))
    const box = element('input')
    box.type = 'checkbox'
    box.disabled = true
    box.defaultChecked = isDone
    box.setAttribute('aria-label', statusLabels[status])
    const task = element('p', isDone ? 'rendered-task is-done' : 'rendered-task', box, content)
    rendering.ports.task?.(box, node.from)
    return task
  },
}

/** The notice waits until the cursor has left the rule, which may be half typed. */
function markUnknownRule(draw: InlineDraw, start: number, end: number): void {
  const text = draw.text(start, end)
  if (!mayRepeat(text)) return
  const fields = fieldsIn(text)
  const { rule } = fields
  if (rule === null || recurrence.get()?.isRuleUnderstood(rule.text, referenceOf(fields)) !== false)
    return
  draw.mark(start + rule.value.from, start + rule.value.to, 'md-rule-unknown')
  if (draw.isRevealed(start + rule.from, Math.min(end, start + rule.to + 1))) return
  const notice = { text: t('Won’t repeat: rule not understood'), className: 'md-rule-notice' }
  draw.widget(end, new TextWidget(notice))
}

/** `isMarker`: it stands where the bullet would. */
class Checkbox extends PropsWidget<{ state: string; label: string; isMarker: boolean }> {
  override toDOM(view: EditorView): HTMLElement {
    const input = element('input', 'md-checkbox')
    input.type = 'checkbox'
    const target = element('span', 'md-task-box', input)
    const box = element('span', '', target)
    target.addEventListener('mousedown', (event) => event.preventDefault())
    target.addEventListener('click', () => {
      void onClick(view, box, input)
      // The browser has flipped the box, which may by now stand for the next occurrence.
      input.checked = input.defaultChecked
    })
    this.updateDOM(box)
    return box
  }

  override updateDOM(box: HTMLElement): boolean {
    const target = box.firstChild as HTMLElement
    const input = target.firstChild as HTMLInputElement
    box.className = this.props.isMarker ? 'md-marker' : ''
    const status = statusOf(this.props.state)
    input.defaultChecked = !isOpen(status)
    input.checked = input.defaultChecked
    input.title = status === 'inProgress' || status === 'cancelled' ? statusLabels[status] : ''
    input.setAttribute('aria-label', this.props.label)
    if (/[ x]/i.test(this.props.state)) delete target.dataset.state
    else target.dataset.state = this.props.state
    return true
  }
}

async function onClick(view: EditorView, box: HTMLElement, input: HTMLElement): Promise<void> {
  const { doc } = view.state
  let at = view.posAtDOM(box)
  if (awaitsRecurrence(doc.lineAt(at)) && !(await loadRecurrence())) return
  if (view.state.doc !== doc) {
    if (!box.isConnected) return
    at = view.posAtDOM(box)
  }
  const hadFocus = document.activeElement === input
  const movedTo = toggle(view, at)
  if (hadFocus) focusBoxAt(view, movedTo)
}

/** The editor may build the line anew, which drops the keyboard focus. */
function focusBoxAt(view: EditorView, at: number): void {
  const boxes = [...view.contentDOM.querySelectorAll<HTMLElement>('.md-task-box > input')]
  boxes.find((box) => view.posAtDOM(box) === at)?.focus({ preventScroll: true })
}

/** `at` is the start of the box or of its bullet; returns where that is afterwards. Works in the reading view too. */
function toggle(view: EditorView, at: number): number {
  const node = syntaxTree(view.state).resolveInner(at, 1)
  const box = node.name === 'ListMark' ? node.nextSibling?.firstChild : node
  if (box?.name !== 'TaskMarker' || isLocked(view.state)) return at
  const changes = toggleBoxes(view.state, [{ from: box.from + 1, to: box.to - 1 }])
  view.dispatch(asUndoGroup(view.state, changes, false))
  // On a busy machine the parser would finish later, and the line that is drawn then would lose the focus.
  forceParsing(view)
  return changes.mapPos(at, 1)
}
