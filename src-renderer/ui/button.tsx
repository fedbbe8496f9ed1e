import type { ButtonHTMLAttributes, ReactNode, Ref } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import { isTouch } from './touch.ts'
import './button.css'

interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly variant?: 'plain' | 'quiet' | 'main' | 'danger'
  /** Why the button is disabled. It stays focusable, so that keyboard and screen reader users can get the reason. */
  readonly blocked?: string | null
  readonly children: ReactNode
  readonly ref?: Ref<HTMLButtonElement>
}

export function Button({ variant = 'plain', blocked = null, className, ...rest }: ButtonProps) {
  return <button {...pressable(blocked, rest)} className={classes('button', variant, className)} />
}

interface IconButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** Said by a screen reader and shown on hover. */
  readonly label: string
  readonly keys?: string | null
  readonly blocked?: string | null
  readonly pressed?: boolean
  readonly children: ReactNode
  readonly ref?: Ref<HTMLButtonElement>
}

export function IconButton(props: IconButtonProps) {
  const { label, keys = null, blocked = null, pressed, className, ...rest } = props
  return (
    <button
      {...pressable(blocked, rest)}
      aria-label={label}
      aria-pressed={pressed}
      title={blocked ?? (keys === null || isTouch() ? label : `${label}  ${keys}`)}
      className={classes('icon-button', undefined, className)}
    />
  )
}

type ShowMoreProps = Pick<ButtonProps, 'onClick'> & { readonly count: number }

/** Offers the rows of a long list that are not shown yet; nothing if there are none. */
export function ShowMore({ count, onClick }: ShowMoreProps) {
  return count <= 0 ? null : (
    <Button variant="quiet" onClick={onClick}>
      {t('Show more ({count, number})', { count })}
    </Button>
  )
}

type Native = ButtonHTMLAttributes<HTMLButtonElement>

function pressable(blocked: string | null, rest: Native): Native {
  if (blocked === null) return { type: 'button', ...rest }
  return { type: 'button', title: blocked, ...rest, 'aria-disabled': true, onClick: undefined }
}

export function classes(...names: readonly (string | undefined | false)[]): string {
  return names.filter((name) => typeof name === 'string' && name !== '').join(' ')
}
