import type { LucideIcon } from 'lucide-react'
import { type ReactNode, useEffectEvent, useLayoutEffect, useState } from 'react'
import { classes } from '../../../ui/button.tsx'
import { formatNumber } from '../../../ui/number-format.ts'
import { useClosedByBack } from '../../../ui/overlays.ts'
import { Anchored, focusFirst } from '../../../ui/popup.tsx'
import './panel.css'

interface PanelButtonProps {
  /** Names the panel. */
  readonly label: string
  /** What the button says, if that is not the label. */
  readonly text?: string
  readonly icon: LucideIcon
  readonly className: string
  /** How many settings are in effect. */
  readonly count?: number
  readonly isOpen: boolean
  readonly onToggle: (isOpen: boolean) => void
  readonly after?: ReactNode
  readonly children: ReactNode
}

/** A button of the toolbar, and the panel that it opens. */
export function PanelButton(props: PanelButtonProps) {
  const { label, text = label, icon: Icon, className, count = 0, isOpen, onToggle } = props
  const [button, setButton] = useState<HTMLElement | null>(null)
  return (
    <>
      <button
        ref={setButton}
        type="button"
        className={classes('base-button', className, count > 0 && 'is-set')}
        title={label}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => onToggle(!isOpen)}
      >
        <Icon size={15} aria-hidden />
        <span className="base-button-text" dir="auto">
          {text}
        </span>
        {count > 0 ? <small> {formatNumber(count)}</small> : null}
        {props.after}
      </button>
      {isOpen && button !== null ? (
        <Panel label={label} className={className} button={button} onClose={() => onToggle(false)}>
          {props.children}
        </Panel>
      ) : null}
    </>
  )
}

interface PanelProps extends Pick<PanelButtonProps, 'label' | 'className' | 'children'> {
  readonly button: HTMLElement
  readonly onClose: () => void
}

/** How far a panel moves left from its button, to stay within the view's width. */
function offsetWithinView(button: HTMLElement, width: number): number {
  const view = (button.closest('.base') ?? button).getBoundingClientRect()
  return Math.min(0, view.right - width - button.getBoundingClientRect().left)
}

function Panel({ label, className, button, onClose, children }: PanelProps) {
  const [panel, setPanel] = useState<HTMLElement | null>(null)
  useClosedByBack(onClose)
  const closeOutside = useEffectEvent(({ target }: Event): void => {
    if (![panel, button].some((part) => part?.contains(target as Node))) onClose()
  })
  useLayoutEffect(() => {
    if (panel === null) return
    let frame = 0
    // The editor may take the view out of the page and put it back, which closes a popover without an event.
    const keepOpen = (): void => {
      frame = requestAnimationFrame(keepOpen)
      if (!panel.isConnected || panel.parentElement?.matches(':popover-open')) return
      panel.parentElement?.showPopover()
      focusFirst(panel)
    }
    keepOpen()
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    addEventListener('pointerdown', closeOutside, options)
    addEventListener('keyup', (event) => event.key === 'Tab' && closeOutside(event), options)
    return () => {
      cancelAnimationFrame(frame)
      listening.abort()
      if (panel.contains(document.activeElement)) button.focus({ preventScroll: true })
    }
  }, [panel, button])
  return (
    <Anchored
      anchor={button}
      popover="manual"
      roomMin="280px"
      alignOffset={({ positioner }) => offsetWithinView(button, positioner.width)}
    >
      <div
        ref={setPanel}
        role="dialog"
        aria-label={label}
        tabIndex={-1}
        className={classes('base-panel', className)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return
          event.preventDefault()
          event.stopPropagation()
          onClose()
        }}
      >
        {children}
      </div>
    </Anchored>
  )
}
