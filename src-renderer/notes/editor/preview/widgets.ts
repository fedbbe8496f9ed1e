/** What the widgets of several constructs share. */
import { EditorView, WidgetType } from '@codemirror/view'
import { type IconName, icon } from './icons.ts'

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className: string,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag)
  made.className = className
  made.append(...children)
  return made
}

/** A click on it leaves the focus and the cursor where they are. */
export function iconButton(name: IconName, className: string, label: string): HTMLButtonElement {
  const button = element('button', `md-button ${className}`, icon(name))
  button.type = 'button'
  button.title = label
  button.setAttribute('aria-label', label)
  button.addEventListener('mousedown', (event) => event.preventDefault())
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

export class TextWidget extends WidgetType {
  readonly #text: string
  readonly #className: string

  constructor(text: string, className: string) {
    super()
    this.#text = text
    this.#className = className
  }

  override eq(other: TextWidget): boolean {
    return this.#text === other.#text && this.#className === other.#className
  }

  override toDOM(): HTMLElement {
    return element('span', this.#className, this.#text)
  }

  override ignoreEvent(): boolean {
    return false
  }
}
