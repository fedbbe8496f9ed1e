/** Plain `.excalidraw` files, which are attachments and are only read. */

import type { EditorView } from '@codemirror/view'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { PropsWidget } from '../../editor/preview/widgets.ts'
import { element } from '../../markdown/element.ts'

/** Empty, and so unreadable, if the bytes cannot be had. */
export async function sceneFileText(bridge: WindowBridge, hash: string): Promise<string> {
  const bytes = await bridge.readFile(hash).catch(() => null)
  return bytes === null ? '' : new TextDecoder().decode(bytes)
}

export class SceneFileWidget extends PropsWidget<{ key: string; draw(): Promise<HTMLElement> }> {
  /** The picture is drawn again only when `key` changes. */
  override eq(other: SceneFileWidget): boolean {
    return other.props.key === this.props.key
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = element('span', 'note-embed')
    void this.props.draw().then((picture) => {
      box.append(picture)
      view.requestMeasure()
    })
    return box
  }
}
