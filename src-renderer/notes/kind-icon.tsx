import { LayoutDashboard, Table2 } from 'lucide-react'
import { memo } from 'react'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import { t } from '../../src-shared/i18n/translate.ts'

/** Marks a canvas or a view spec in a list of notes. */
export const KindIcon = memo(function KindIcon({ kind }: { readonly kind: DataKind | undefined }) {
  if (kind === undefined) return null
  return kind === 'canvas' ? (
    <LayoutDashboard size={14} aria-label={t('Canvas')} className="note-row-kind" />
  ) : (
    <Table2 size={14} aria-label={t('Base')} className="note-row-kind" />
  )
})
