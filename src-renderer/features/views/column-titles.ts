/** What the window calls a column that its view spec does not rename. */
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ViewColumn, ViewResult } from '../../../src-shared/ipc/views.ts'

/** Something that can be a column. */
export type Choice = Pick<ViewColumn, 'id' | 'title' | 'type'>

export const fileChoices: readonly Choice[] = [
  { id: 'file.name', title: t('Name'), type: 'text' },
  { id: 'file.folder', title: t('Notebook'), type: 'text' },
  { id: 'file.tags', title: t('Tags'), type: 'list' },
  { id: 'file.mtime', title: t('Modified'), type: 'datetime' },
  { id: 'file.ctime', title: t('Created'), type: 'datetime' },
  { id: 'file.links', title: t('Links'), type: 'list' },
  { id: 'file.backlinks', title: t('Backlinks'), type: 'list' },
  { id: 'file.embeds', title: t('Embeds'), type: 'list' },
  { id: 'file.path', title: t('Path'), type: 'text' },
  { id: 'file.ext', title: t('Extension'), type: 'text' },
  { id: 'file.size', title: t('Size'), type: 'number' },
]

export function bareName(id: string): string {
  return id.slice(id.indexOf('.') + 1)
}

/** The title of a column that the view spec does not rename. */
export function usualTitle(id: string): string {
  return fileChoices.find((choice) => choice.id === id)?.title ?? bareName(id)
}

/** The device calls a file's fields `file name`, `file mtime` and so on, whatever the window's language. */
export function withUsualTitles(result: ViewResult): ViewResult {
  const retitle = (column: ViewColumn): ViewColumn =>
    column.title === `file ${bareName(column.id)}`
      ? { ...column, title: usualTitle(column.id) }
      : column
  return {
    ...result,
    columns: result.columns.map(retitle),
    groupBy: result.groupBy && retitle(result.groupBy),
  }
}
