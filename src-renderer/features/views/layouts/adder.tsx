import { Plus } from 'lucide-react'
import { type ComponentProps, useEffect, useRef, useState } from 'react'
import type { DraftField } from '../../../../src-shared/ipc/drafts.ts'
import {
  isWindowBlur,
  type SaveResult,
  useFieldDraft,
} from '../../../session/drafts/field-draft.ts'
import { Button, classes } from '../../../ui/button.tsx'
import { useWorkspace } from '../../../workspace/workspace.ts'

interface AdderProps<Field> extends Omit<ComponentProps<typeof Button>, 'onClick'> {
  readonly fieldLabel: string
  /** Requested at the first key, so that a closing page can add the text without waiting for a response. */
  readonly describe: () => Promise<Field>
  /** If it fails, the text returns to the field. */
  readonly add: (text: string, field: Field, id: string) => SaveResult
  /** How many there are. The field stays in sight as they push it away. */
  readonly count: number
}

/** A button that turns into a field for the name of a new lane or card. The field stays for the next one. */
export function Adder<Field extends DraftField>(props: AdderProps<Field>) {
  const { fieldLabel, describe, add, count, className, children, ...button } = props
  const { session } = useWorkspace().editors
  const [isAdding, setAdding] = useState(false)
  const box = useRef<HTMLDivElement>(null)
  const described = useRef<Field | null>(null)
  const draft = useFieldDraft({
    target: () => ({
      note: session.get()?.id ?? null,
      field: described.current ?? { kind: 'other', label: fieldLabel },
    }),
    save: async ({ text, id }) =>
      text.trim() === '' ? null : add(text.trim(), described.current ?? (await describe()), id),
  })
  const type = async (text: string): Promise<void> => {
    const isFirst = draft.current() === undefined
    if (isFirst) described.current = null
    draft.type(text)
    if (!isFirst) return
    // After a failure, saving requests it again.
    described.current = await describe().catch(() => null)
    const typed = draft.current()
    if (typed?.error === null) draft.type(typed.text)
  }
  const isOpen = isAdding || draft.text !== null
  useEffect(() => {
    if (isOpen && count > 0) box.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isOpen, count])
  return (
    <div ref={box} className={classes('adder', className)}>
      {!isOpen ? null : (
        <input
          // biome-ignore lint/a11y/noAutofocus: the user has just asked for the field
          autoFocus={isAdding}
          aria-label={fieldLabel}
          placeholder={fieldLabel}
          dir="auto"
          value={draft.input.value}
          onChange={({ target }) => void type(target.value)}
          onFocus={() => setAdding(true)}
          onBlur={(event) => {
            if (isWindowBlur(event)) return
            void draft.commit()
            setAdding(false)
          }}
          onKeyDown={(event) => {
            if (event.key === 'Enter') void draft.commit()
            else if (event.key !== 'Escape') return
            else {
              draft.discard()
              box.current?.querySelector('button')?.focus()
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
        onClick={() => setAdding(true)}
      >
        <Plus size={14} aria-hidden />
        {children}
      </Button>
    </div>
  )
}
