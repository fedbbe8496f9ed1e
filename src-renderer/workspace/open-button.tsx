import type { MouseEvent, ReactNode } from 'react'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../ui/bidi.ts'
import { middleButton, type Target, whereFor } from './open-options.ts'
import { useRouter } from './router.ts'

interface OpenButtonProps {
  readonly id: NoteId
  readonly at?: Target | undefined
  readonly className: string
  readonly children: ReactNode
}

/** Opens a note; with modifier keys or the middle button in a new tab or to the side. */
export function OpenButton({ id, at, className, children }: OpenButtonProps) {
  const router = useRouter()
  const open = (event: MouseEvent): void => router.openAt(id, { at, where: whereFor(event) })
  return (
    <button
      type="button"
      className={`open-button ${className}`}
      dir="auto"
      onClick={open}
      onAuxClick={(event) => event.button === middleButton && open(event)}
    >
      {children}
    </button>
  )
}

/** A note without a title need not be empty: it may hold only photos. */
export function displayTitle(title: string): string {
  return title === '' ? t('Untitled') : escapeBidi(title)
}
