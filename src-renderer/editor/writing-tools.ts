import type { Extension } from '@codemirror/state'
import type { Readable } from '../ui/store.ts'
import { isTouch } from '../ui/touch.ts'
import { copying } from './clipboard/copy.ts'
import { carriedDefinitions } from './clipboard/definitions.ts'
import { type PastePorts, pasting } from './clipboard/paste.ts'
import { completion } from './completion.tsx'
import { cursorRoom } from './cursor-room.ts'
import { folding } from './folding/folding.ts'
import { selectionToolbar } from './formatting/selection-toolbar.tsx'
import { slashMenu } from './formatting/slash-menu.ts'
import { freshLine } from './fresh-line.ts'
import { longSelection } from './long-selection.ts'
import { pairs } from './pairs.ts'
import { propertiesPanel } from './properties/properties.ts'
import { steadyScroll } from './steady-scroll.ts'
import { tables } from './tables/tables.ts'
import { noteHead } from './title/note-head.ts'
import { leavesBracketsOpen } from './view-settings.ts'
import { viewUpdates } from './view-updates.ts'
import { vimKeys } from './vim/vim-keys.ts'

export interface WritingPorts extends PastePorts {
  readonly usesVimKeys: Readable<boolean>
  notify(text: string): void
}

/**
 * Everything around the live preview. It must follow the extension for files, which takes a pasted picture first. A card of a canvas
 * has no title, no properties and no folds, and no room for a toolbar.
 */
export function writingTools(
  { usesVimKeys, attach, onCellsReplaced, notify }: WritingPorts,
  place: 'note' | 'card',
): Extension {
  const inNote = (...extensions: readonly Extension[]): Extension =>
    place === 'note' ? extensions : []
  const chooseFiles = (): void => {
    const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true })
    input.addEventListener('change', () => attach([...(input.files ?? [])]))
    input.click()
  }
  return [
    carriedDefinitions,
    vimKeys(usesVimKeys),
    completion,
    tables,
    inNote(propertiesPanel, noteHead),
    steadyScroll,
    inNote(cursorRoom),
    pairs(leavesBracketsOpen),
    longSelection,
    inNote(freshLine),
    pasting({ attach, onCellsReplaced }),
    copying,
    inNote(folding),
    slashMenu({ chooseFiles, notify }),
    // A touch screen has the system's menu there, and the bar above the keyboard.
    isTouch() ? [] : inNote(selectionToolbar),
    viewUpdates,
  ]
}
