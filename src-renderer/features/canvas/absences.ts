import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileText } from '../../../src-shared/ipc/files.ts'

/** Why a canvas cannot be shown. `text`: the file is text, but no canvas. */
export const absences: Readonly<Record<FileText['kind'], string>> = {
  missing: t('File not found'),
  trashed: t('Deleted. You can restore it in Attachments.'),
  'not-here': t('Waiting to sync.'),
  'too-large': t('This canvas is too large.'),
  'not-text': t('This canvas can’t be read, because it isn’t UTF-8 text.'),
  text: t('This canvas can’t be read, because it isn’t valid JSON Canvas. The file is unchanged.'),
}
