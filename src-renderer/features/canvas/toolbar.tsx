import {
  Ellipsis,
  FileText,
  Group,
  ImagePlus,
  type LucideIcon,
  Redo2,
  Scan,
  SquarePlus,
  Undo2,
  ZoomIn,
  ZoomOut,
} from 'lucide-react'
import { useRef } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { FilePicker, type FilePickerHandle } from '../../bridge/file-picker.tsx'
import { IconButton } from '../../ui/button.tsx'
import { formatShortcut } from '../../ui/keys.ts'
import { MenuButton } from '../../ui/menu-button.tsx'
import { useStore } from '../../ui/store.ts'
import { useOpenCanvas } from './board-context.ts'
import { menuItems } from './menu.ts'
import type { Actions } from './use-actions.tsx'

export function Toolbar({ actions }: { readonly actions: Actions }) {
  const { board, canWrite } = useOpenCanvas()
  const { canUndo, canRedo } = useStore(board.dataText.history)
  const picker = useRef<FilePickerHandle>(null)
  const button = (
    Icon: LucideIcon,
    label: string,
    keys: string | null,
    run: () => void,
    isOn = true,
  ) => (
    <IconButton label={label} keys={keys} aria-disabled={!isOn} onClick={() => run()}>
      <Icon size={17} aria-hidden />
    </IconButton>
  )
  return (
    <div className="canvas-tools">
      {canWrite ? (
        <>
          <div>
            {button(SquarePlus, t('Add a card'), 'N', actions.addCard)}
            {button(FileText, t('Add a note'), 'L', actions.pickNote)}
            {button(ImagePlus, t('Add a picture or file'), null, () => picker.current?.open())}
            {button(Group, t('Add a group'), 'G', actions.addGroup)}
            <MenuButton
              label={t('More actions')}
              items={() => menuItems(board, actions, actions.center())}
            >
              <Ellipsis size={17} aria-hidden />
            </MenuButton>
            <FilePicker
              ref={picker}
              purpose="attach"
              label={t('Files for the canvas')}
              onPick={(picked) => void actions.attach(picked.map(({ file }) => file))}
            />
          </div>
          <div>
            {button(Undo2, t('Undo'), formatShortcut('CmdOrCtrl+Z'), actions.undo, canUndo)}
            {button(Redo2, t('Redo'), formatShortcut('CmdOrCtrl+Shift+Z'), actions.redo, canRedo)}
          </div>
        </>
      ) : null}
      <div>
        {button(ZoomOut, t('Zoom out'), '-', actions.zoomOut)}
        {button(Scan, t('Show all cards'), '0', actions.showAll)}
        {button(ZoomIn, t('Zoom in'), '+', actions.zoomIn)}
      </div>
    </div>
  )
}
