import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { copyText } from '../../bridge/clipboard.ts'
import type { Services } from '../../workspace/services.ts'

/** An answer that takes longer, in ms, means that the picture is being read. */
const readingNoticeMs = 400

/** Says in a notice how it went. */
export async function copyPictureText(
  { bridge, notices }: Pick<Services, 'bridge' | 'notices'>,
  { hash }: FileInfo,
): Promise<void> {
  const timer = setTimeout(() => notices.notify(t('Reading the image…')), readingNoticeMs)
  const read = await bridge.call('pictures/text', { hash }).finally(() => clearTimeout(timer))
  switch (read.kind) {
    case 'off':
      return notices.notify(t('To copy text, first turn on “Text in images” in Settings.'))
    case 'pending':
      return notices.notify(t('This image hasn’t been read yet. Try again later.'))
    case 'unreadable':
      return notices.notify(t('Couldn’t read this image.'))
    case 'text': {
      if (read.text === '') return notices.notify(t('No text was found in this image.'))
      const copy = (): Promise<void> =>
        copyText(read.text).then(
          () => notices.notify(t('Text copied.')),
          // A browser allows copying only just after a click.
          () => notices.notify(t('The image has been read.'), { label: t('Copy text'), run: copy }),
        )
      return copy()
    }
  }
}
