import type { ComponentType, ReactNode } from 'react'
import type { FileInfo } from '../../src-shared/ipc/files.ts'
import type { FileEmbedder } from '../editor/media/file-embedder.ts'
import type { FileLocation, FilePage } from './tabs.ts'

/** A kind of attachment that opens in a tab and embeds in a note. `app/features.ts` lists them. */
export interface FileViewer extends FileEmbedder {
  /** Where a link leads, by what follows its `#`. */
  locationOf(fragment: string): FileLocation
  /** It is only read: the tab names the notes that use it, and also shows it when it is deleted. */
  readonly isDocument?: boolean
  /** The content of the tab. */
  readonly Page: ComponentType<FileViewProps>
}

export interface FileViewProps {
  /** Its bytes are on this device (but see `waitsForBytes`), and only a document may be deleted. A replaced file has another `hash`. */
  readonly file: FileInfo
  readonly page: FilePage
  /** The start of the page's bar: the layout buttons and the file's name. */
  readonly before: ReactNode
  /** The end of the bar: Save, and opening in another program. */
  readonly after: ReactNode
  /** Below the bar: that the document is deleted. */
  readonly notice?: ReactNode
}
