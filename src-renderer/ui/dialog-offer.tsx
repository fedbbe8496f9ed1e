import type { ReactNode } from 'react'
import './dialog-offer.css'

interface DialogOfferProps {
  readonly title: string
  readonly children: ReactNode
  /** The button that accepts it. */
  readonly action?: ReactNode
  readonly error?: string | null
}

/** A further step that a dialog suggests below its result. */
export function DialogOffer({ title, children, action, error = null }: DialogOfferProps) {
  return (
    <section className="dialog-offer" aria-label={title}>
      <div>
        <h3>{title}</h3>
        {children}
        {error === null ? null : <p role="alert">{error}</p>}
      </div>
      {action}
    </section>
  )
}
