import { createStore } from '../ui/store.ts'

export interface FileFilter {
  readonly choice: 'all' | 'pictures' | 'pdfs' | 'others' | 'unsearchable' | 'unused' | 'trash'
  /** A part of the file's name, or of the title of a note that uses it. */
  readonly query: string
}

/** What the Attachments page shows. Outlives the page, so that Back from a note finds the files as they were. */
export const attachmentFilter = createStore<FileFilter>({ choice: 'all', query: '' })
