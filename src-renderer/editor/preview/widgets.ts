/** What the widgets of several constructs share, and the rendered Markdown with them. */
import { EditorView, WidgetType } from '@codemirror/view'
import { element } from '../../markdown/element.ts'
import { type IconName, icon } from './icons.ts'

export { element }

/** Sets the tooltip, and the name for screen readers. */
export function setLabel(control: HTMLElement, label: string): void {
  control.title = label
  control.setAttribute('aria-label', label)
}

/** A click on it leaves the focus and the cursor where they are. */
export function editorButton(
  className: string,
  label: string,
  onClick?: () => void,
): HTMLButtonElement {
  const button = element('button', className)
  button.type = 'button'
  setLabel(button, label)
  button.addEventListener('mousedown', (event) => event.preventDefault())
  if (onClick !== undefined) button.addEventListener('click', onClick)
  return button
}

export function iconButton(name: IconName, className: string, label: string): HTMLButtonElement {
  const button = editorButton(`md-button ${className}`, label)
  button.append(icon(name))
  return button
}

/** Puts the cursor `offset` units into the source of a widget. The position is read now, since edits move it. */
export function enterSource(view: EditorView, widget: HTMLElement, offset: number): void {
  if (view.state.facet(EditorView.editable) === false) return
  const anchor = Math.min(view.posAtDOM(widget) + offset, view.state.doc.length)
  view.focus()
  view.dispatch({ selection: { anchor }, userEvent: 'select.pointer' })
}

const controls = 'button, summary, audio, video, input, [role="link"], [role="slider"]'

/** A click anywhere but on a control shows the widget's source. */
export function enterOnClick(view: EditorView, widget: HTMLElement, offset: () => number): void {
  const isMeant = ({ target }: Event) =>
    view.state.facet(EditorView.editable) && (target as Element).closest(controls) === null
  widget.addEventListener('mousedown', (event) => isMeant(event) && event.preventDefault())
  widget.addEventListener('click', (event) => isMeant(event) && enterSource(view, widget, offset()))
}

/** A widget that is drawn from its props alone. It keeps its DOM while they stay the same. */
export abstract class PropsWidget<Props extends object> extends WidgetType {
  readonly props: Readonly<Props>

  constructor(props: Props) {
    super()
    this.props = props
  }

  override eq({ props }: PropsWidget<Props>): boolean {
    for (const name in props) if (props[name] !== this.props[name]) return false
    return true
  }
}

export class TextWidget extends PropsWidget<{ text: string; className: string }> {
  override toDOM(): HTMLElement {
    return element('span', this.props.className, this.props.text)
  }

  override ignoreEvent(): boolean {
    return false
  }
}
