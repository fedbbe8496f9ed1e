import type { Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import type { FilesView } from '../../editor/media/file-store.ts'
import type { EmbeddedTaskPort, RenderPorts } from '../../markdown/rendering.ts'

/** What cards need of other features, so that they show what an embedded note shows. */
export interface CardPorts {
  /** The editor extensions that draw files, views and drawings. */
  embedders(): Extension
  /** What a card's editor has beyond `textExtensions`. `attach` gets the files that are pasted into it. */
  editor(attach: (files: readonly File[]) => void): Extension
  renderPorts(
    view: EditorView,
    from: LinkOrigin,
    task?: EmbeddedTaskPort,
  ): RenderPorts & { destroy(): void }
  readonly addFile: FilesView['add']
  /** Counts the open note as not saved until the files have their cards. */
  addEach(files: readonly NamedBytes[], add: (file: NamedBytes) => Promise<void>): Promise<void>
}
