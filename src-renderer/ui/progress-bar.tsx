import type { ComponentProps } from 'react'
import { classes } from './button.tsx'
import './progress.css'

type ProgressBarProps = ComponentProps<'progress'> & { readonly label: string }

export function ProgressBar({ label, className, ...bar }: ProgressBarProps) {
  return <progress {...bar} className={classes('progress-bar', className)} aria-label={label} />
}
