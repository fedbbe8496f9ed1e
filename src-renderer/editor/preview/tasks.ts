import { forceParsing, syntaxTree } from '@codemirror/language'
import { Decoration, type EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { fieldsIn, mayRepeat, referenceOf } from '../../../src-shared/tasks/fields.ts'
import { isOpen, statusOf, type TaskStatus } from '../../../src-shared/tasks/line.ts'
import { renderInlines } from '../../markdown/content.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import { asUndoGroup } from '../../session/undo-groups.ts'
import { awaitsRecurrence, loadRecurrence, recurrence, toggleBoxes } from '../task-checking.ts'
import type { Construct, InlineDraw } from './construct.ts'
import { isLocked } from './mode.ts'
import { type Chip, chipElement, chipsIn, drawChips } from './task-chips.ts'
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
    const isPending = isOpen(statusOf(state))
    const chips = draw.mode === 'source' ? [] : placedChips(draw, task, box.to, isPending)
    for (const chip of chips) drawChip(draw, chip, line.to)
    if (isPending) markUnknownRule(draw, box.to, line.to)
    else markWords(draw, { from: box.to, to: task.to }, chips)
    if (draw.isRevealed(from, box.to)) return draw.mark(box.from, box.to, 'md-box-source')
    const label = draw.text(box.to, Math.min(line.to, box.to + labelLengthMax)).trim() || t('Task')
    draw.replace(from, box.to, new Checkbox({ state, label, isMarker: from < box.from }))
  },
  html: (rendering, node) => {
    const marker = sourceOf(rendering, node.getChild('TaskMarker'))
    const status = statusOf(marker.slice(1, -1))
    const isDone = !isOpen(status)
    const content = element('span', '', renderInlines(rendering, node))
    const { isImmediate, isDocument } = rendering.ports
    // What is copied may be pasted back, so it keeps its text.
    if (!isImmediate) drawChips(content, sourceOf(rendering, node), !isDone, isDocument)
    const box = element('input')
    box.type = 'checkbox'
    box.disabled = true
    box.defaultChecked = isDone
    box.setAttribute('aria-label', statusLabels[status])
    // A box is only checked or not, so a canceled task would look done.
    const isWritten = isDocument === true && !/^\[[ x]\]$/i.test(marker)
    const sign = isWritten ? element('span', 'rendered-task-state', `${marker} `) : box
    const task = element('p', isDone ? 'rendered-task is-done' : 'rendered-task', sign, content)
    rendering.ports.task?.(box, node.from)
    return task
  },
}

/** The visible tasks are drawn at each key, and nearly all are as before. */
const chipsByText = new Map<string, readonly Chip[]>()
const cachedTextsMax = 500

/** A date in these counts, but is drawn as they are. */
const literalNodes = /^(?:InlineCode|Wiki|URL|Autolink|InlineMath|Comment|HTML)/

function placedChips(
  draw: InlineDraw,
  task: SyntaxNode,
  start: number,
  isPending: boolean,
): readonly Chip[] {
  const text = draw.text(start, draw.state.doc.lineAt(start).to)
  const key = `${isPending}${text}`
  const chips = chipsByText.get(key) ?? chipsIn(text, isPending)
  if (chipsByText.size >= cachedTextsMax) chipsByText.clear()
  chipsByText.set(key, chips)
  return chips
    .map((chip) => ({ ...chip, from: start + chip.from, to: start + chip.to }))
    .filter(({ from }) => !literalNodes.test(task.resolveInner(from, 1).name))
}

/** The text also shows while the cursor is further on in the line: what is typed there may yet become part of it. */
function drawChip(draw: InlineDraw, chip: Chip, lineEnd: number): void {
  if (!draw.isRevealed(chip.from, lineEnd))
    return draw.replace(chip.from, chip.to, new ChipWidget(chip))
  const attributes = { 'data-field': chip.field }
  draw.add(Decoration.mark({ class: 'task-chip is-source', attributes }), chip.from, chip.to)
}

class ChipWidget extends PropsWidget<Chip> {
  override eq({ props }: ChipWidget): boolean {
    return props.source === this.props.source && props.deadline === this.props.deadline
  }

  override toDOM(): HTMLElement {
    return chipElement(this.props)
  }

  override ignoreEvent(): boolean {
    return false
  }
}

/** Marks a task that is not open, except for its chips and the spaces beside them. */
function markWords(draw: InlineDraw, task: Span, chips: readonly Span[]): void {
  let start = task.from
  for (const { from, to } of [...chips, { from: task.to, to: task.to }]) {
    const words = draw.text(start, from)
    draw.mark(from - words.trimStart().length, start + words.trimEnd().length, 'md-done md-struck')
    start = to
  }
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
