import { t } from '../../../src-shared/i18n/translate.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DoneActions, first } from '../../ui/dialog.tsx'
import { useStore } from '../../ui/store.ts'
import { useFiles } from './note-files.ts'

/** A picture as large as the window allows. */
export function PictureDialog() {
  const files = useFiles()
  const notices = useNotices()
  const enlarged = useStore(files.enlarged)
  useStore(files.store)
  if (enlarged === null) return null
  const { file, alt, from } = enlarged
  const url = files.store.url(file)
  const close = () => files.enlarged.set(null)
  return (
    <Dialog title={nameOf(file)} placement="wide" onClose={close}>
      <div className="dialog-body">
        {url === null ? (
          <p>{t('This image can’t be displayed on this device.')}</p>
        ) : (
          <img className="large-picture" src={url} alt={alt} />
        )}
      </div>
      <DoneActions {...first} onClick={close}>
        <span className="file-size">{formatSize(file.size)}</span>
        {url === null ? null : (
          <Button onClick={() => void copyPicture(url).then((label) => notices.notify(label))}>
            {t('Copy')}
          </Button>
        )}
        {files.textItems(file).map(({ id, label, run }) => (
          <Button key={id} onClick={run}>
            {label}
          </Button>
        ))}
        {files.renameItems(file).map(({ id, label, run }) => (
          <Button
            key={id}
            onClick={() => {
              close()
              run()
            }}
          >
            {label}
          </Button>
        ))}
        {files.canReplace(file, from) ? (
          <Button
            onClick={() => {
              close()
              files.replace(file, from)
            }}
          >
            {t('Replace…')}
          </Button>
        ) : null}
        <Button onClick={() => files.save(file)}>{t('Save…')}</Button>
      </DoneActions>
    </Dialog>
  )
}

/** Copies the picture as PNG, which the clipboard requires. Returns a message for the user. */
async function copyPicture(url: string): Promise<string> {
  const picture = new Image()
  picture.crossOrigin = 'anonymous'
  picture.src = url
  const png = async (): Promise<Blob> => {
    await picture.decode()
    const canvas = new OffscreenCanvas(picture.naturalWidth, picture.naturalHeight)
    canvas.getContext('2d')?.drawImage(picture, 0, 0)
    return canvas.convertToBlob()
  }
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png() })])
    return t('Image copied.')
  } catch {
    return t('Couldn’t copy the image.')
  }
}
