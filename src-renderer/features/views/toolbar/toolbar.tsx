import type { KeyboardEvent, ReactNode } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewResult } from '../../../../src-shared/ipc/views.ts'

interface ToolbarProps {
  readonly result: ViewResult | null
  readonly index: number
  readonly children?: ReactNode
  onChoose(index: number): void
  onSearch(search: string): void
  onKeyDown(event: KeyboardEvent): void
}

export function Toolbar({ result, index, onChoose, children }: ToolbarProps) {
  return (
    <div className="base-toolbar">
      <select
        aria-label={t('Views')}
        value={index}
        onChange={({ target }) => onChoose(target.selectedIndex)}
      >
        {result?.views.map(({ name }, at) => (
          <option key={name} value={at}>
            {name}
          </option>
        ))}
      </select>
      {children}
    </div>
  )
}
