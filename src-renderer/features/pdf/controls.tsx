import { Minus, MoveHorizontal, Plus } from 'lucide-react'
import { type KeyboardEvent, useState } from 'react'
import { currentLocale, t } from '../../../src-shared/i18n/translate.ts'
import { IconButton } from '../../ui/button.tsx'
import { formatShortcut } from '../../ui/keys.ts'
import { useStore } from '../../ui/store.ts'
import type { Reader } from './reader.ts'

interface PageFieldProps {
  readonly reader: Reader
  readonly pages: number
  /** The user has entered a page. */
  onDone(): void
}

export function PageField({ reader, pages, onDone }: PageFieldProps) {
  const { page } = useStore(reader)
  const [typed, setTyped] = useState<string | null>(null)
  const keys = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step !== undefined) reader.goTo({ page: page + step })
    else if (event.key === 'Enter') {
      if (typed !== null && /^\s*\d+\s*$/.test(typed)) reader.goTo({ page: Number(typed) })
      onDone()
    } else return
    event.preventDefault()
    setTyped(null)
  }
  return (
    <span className="pdf-page-field">
      <input
        inputMode="numeric"
        aria-label={t('Page, of {total, number}', { total: pages })}
        style={{ width: `calc(${Math.max(2, String(pages).length)}ch + 14px)` }}
        value={typed ?? page}
        onChange={({ target }) => setTyped(target.value)}
        onFocus={({ target }) => target.select()}
        onBlur={() => setTyped(null)}
        onKeyDown={keys}
      />
      <span aria-hidden>/ {pages}</span>
    </span>
  )
}

export function ZoomButtons({ reader }: { readonly reader: Reader }) {
  const { scale, isFitted } = useStore(reader)
  return (
    <span className="pdf-zoom">
      <IconButton
        label={t('Zoom out')}
        keys={formatShortcut('CmdOrCtrl+-')}
        onClick={() => reader.stepZoom(-1)}
      >
        <Minus size={16} aria-hidden />
      </IconButton>
      <span className="pdf-scale" role="status">
        {scale.toLocaleString(currentLocale(), { style: 'percent' })}
      </span>
      <IconButton
        label={t('Zoom in')}
        keys={formatShortcut('CmdOrCtrl+Plus')}
        onClick={() => reader.stepZoom(1)}
      >
        <Plus size={16} aria-hidden />
      </IconButton>
      <IconButton
        className="pdf-fit"
        label={t('Fit width')}
        pressed={isFitted}
        onClick={() => reader.setZoom(isFitted ? 1 : 'page-width')}
      >
        <MoveHorizontal size={16} aria-hidden />
      </IconButton>
    </span>
  )
}
