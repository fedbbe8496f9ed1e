import { Plus } from 'lucide-react'
import { type ComponentProps, useEffect, useRef, useState } from 'react'
import { Button, classes } from '../../../ui/button.tsx'

interface AdderProps extends Omit<ComponentProps<typeof Button>, 'onClick'> {
  readonly fieldLabel: string
  /** False if it failed. The text then returns to the field. */
  readonly add: (text: string) => boolean | Promise<boolean>
  /** How many there are. The field stays in sight as they push it away. */
  readonly count: number
}

/** A button that turns into a field for the name of a new lane or card. The field stays for the next one. */
export function Adder({ fieldLabel, add, count, className, children, ...button }: AdderProps) {
  const [text, setText] = useState<string | null>(null)
  const box = useRef<HTMLDivElement>(null)
  const isOpen = text !== null
  useEffect(() => {
    if (isOpen && count > 0) box.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isOpen, count])
  const submit = async (): Promise<void> => {
    const typed = text?.trim() ?? ''
    if (typed !== '' && !(await add(typed))) setText((next) => (next ? `${typed} ${next}` : typed))
  }
  return (
    <div ref={box} className={classes('adder', className)}>
      {text === null ? null : (
        <input
          // biome-ignore lint/a11y/noAutofocus: the user has just asked for the field
          autoFocus
          aria-label={fieldLabel}
          placeholder={fieldLabel}
          dir="auto"
          value={text}
          onChange={({ target }) => setText(target.value)}
          onBlur={({ relatedTarget }) => {
            if (!document.hasFocus()) return
            if (!box.current?.contains(relatedTarget)) void submit()
            setText(null)
          }}
          onKeyDown={(event) => {
            if (event.nativeEvent.isComposing) return
            if (event.key === 'Escape') box.current?.querySelector('button')?.focus()
            else if (event.key !== 'Enter') return
            else {
              void submit()
              setText('')
            }
            event.preventDefault()
            event.stopPropagation()
          }}
        />
      )}
      <Button
        variant="quiet"
        {...button}
        tabIndex={isOpen ? -1 : button.tabIndex}
        onClick={() => setText('')}
      >
        <Plus size={14} aria-hidden />
        {children}
      </Button>
    </div>
  )
}
