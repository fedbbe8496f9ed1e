import type { LucideIcon } from 'lucide-react'
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef } from 'react'
import { classes } from '../../../ui/button.tsx'
import { formatNumber } from '../../../ui/number-format.ts'
import { useClosedByBack } from '../../../ui/overlays.ts'
import { visibleBottom } from '../../../ui/visible-area.ts'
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
  const button = useRef<HTMLButtonElement>(null)
  return (
    <>
      <button
        ref={button}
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
      {isOpen ? (
        <Panel label={label} className={className} button={button} onClose={() => onToggle(false)}>
          {props.children}
        </Panel>
      ) : null}
    </>
  )
}

interface PanelProps extends Pick<PanelButtonProps, 'label' | 'className' | 'children'> {
  readonly button: RefObject<HTMLButtonElement | null>
  readonly onClose: () => void
}

/** Between the panel and its button or the window's edge, in CSS pixels. */
const gap = 6
/** With less room below its button, the panel opens upwards if there is more there. */
const roomMin = 280

/** It stays within the view's width if it fits there. */
function place(panel: HTMLElement, button: HTMLElement): void {
  const { left, top, bottom } = button.getBoundingClientRect()
  const frame = (button.closest('.base') ?? button).getBoundingClientRect()
  const above = top - 2 * gap
  const below = visibleBottom() - bottom - 2 * gap
  const isBelow = below >= Math.min(above, roomMin)
  const { style, offsetWidth } = panel
  style.left = `${Math.max(gap, Math.min(left, frame.right - offsetWidth, innerWidth - offsetWidth - gap))}px`
  style.top = isBelow ? `${bottom + gap}px` : 'auto'
  style.bottom = isBelow ? 'auto' : `${innerHeight - top + gap}px`
  style.maxHeight = `${Math.min(isBelow ? below : above, 560)}px`
}

function Panel({ label, className, button, onClose, children }: PanelProps) {
  const box = useRef<HTMLDivElement>(null)
  const close = useRef(onClose)
  close.current = onClose
  useClosedByBack(onClose)
  useEffect(() => {
    const panel = box.current
    const anchor = button.current
    if (panel === null || anchor === null) return
    let frame = 0
    // The text around the view may move it at any time, and the editor may take it out of the page and put it back.
    const follow = (): void => {
      const isHidden = panel.isConnected && !panel.matches(':popover-open')
      if (isHidden) panel.showPopover()
      place(panel, anchor)
      if (isHidden)
        (panel.querySelector<HTMLElement>('[data-first]') ?? panel).focus({ preventScroll: true })
      frame = requestAnimationFrame(follow)
    }
    follow()
    const closeOutside = ({ target }: Event): void => {
      if (![panel, anchor].some((part) => part.contains(target as Node))) close.current()
    }
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    addEventListener('pointerdown', closeOutside, options)
    addEventListener('keyup', (event) => event.key === 'Tab' && closeOutside(event), options)
    return () => {
      cancelAnimationFrame(frame)
      listening.abort()
    }
  }, [button])
  useLayoutEffect(() => {
    const panel = box.current
    const anchor = button.current
    return () => {
      if (panel?.contains(document.activeElement)) anchor?.focus({ preventScroll: true })
    }
  }, [button])
  return (
    <div
      ref={box}
      popover="manual"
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
  )
}
