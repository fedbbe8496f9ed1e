import { type ChangeEvent, type Ref, useImperativeHandle, useRef } from 'react'
import type { PickRequest } from '../../src-shared/ipc/desktop.ts'
import { useNotices } from '../ui/announce.ts'
import { errorMessage, useBridge } from './bridge.ts'
import { type PickedEntry, toPickedEntries } from './picked-files.ts'

export interface FilePickerHandle {
  open(): void
}

interface FilePickerProps extends Pick<PickRequest, 'purpose'> {
  readonly ref: Ref<FilePickerHandle>
  readonly label: string
  readonly endings?: PickRequest['endings']
  readonly onPick: (picked: readonly PickedEntry[]) => unknown
}

/**
 * Asks for files or a folder. A browser opens the picker of a hidden input. That needs a click or key in the page, which a native
 * menu does not give, so the desktop app shows the system's dialog itself.
 */
export function FilePicker({ ref, purpose, label, endings = [], onPick }: FilePickerProps) {
  const { pickFiles } = useBridge()
  const notices = useNotices()
  const input = useRef<HTMLInputElement>(null)
  useImperativeHandle(ref, () => ({
    open: () => {
      if (pickFiles === null) return input.current?.click()
      pickFiles({ purpose, endings }).then(
        (picked) => picked !== null && onPick(picked),
        (error) => notices.notify(errorMessage(error)),
      )
    },
  }))
  const pick = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    if (currentTarget.files !== null) onPick(toPickedEntries(currentTarget.files))
    currentTarget.value = ''
  }
  if (pickFiles !== null) return null
  return (
    <input
      ref={input}
      type="file"
      hidden
      aria-label={label}
      multiple={purpose !== 'picture' && purpose !== 'replacement'}
      accept={purpose === 'picture' ? 'image/*' : endings.join(',')}
      {...(purpose === 'import-folder' && { webkitdirectory: '' })}
      onChange={pick}
    />
  )
}
