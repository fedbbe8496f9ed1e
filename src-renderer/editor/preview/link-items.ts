/** The context menu of a link. */
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ContextItem } from '../../../src-shared/ipc/desktop.ts'
import { copyText } from '../../bridge/clipboard.ts'

/** For an address with a scheme. */
export function addressItems(
  address: string,
  open: (address: string) => void,
): readonly ContextItem[] {
  return [{ id: 'open', label: t('Open link'), run: () => open(address) }, copyItem(address)]
}

/** For a link to a note or a file. `follow` gets the click that opens it in the chosen place. */
export function noteLinkItems(
  source: string,
  follow: (click: MouseEvent) => void,
): readonly ContextItem[] {
  const opening = (id: string, label: string, click: MouseEventInit): ContextItem => ({
    id,
    label,
    run: () => follow(new MouseEvent('click', click)),
  })
  return [
    opening('open', t('Open link'), {}),
    opening('tab', t('Open in a new tab'), { button: 1 }),
    opening('side', t('Open to the side'), { ctrlKey: true }),
    copyItem(source),
  ]
}

function copyItem(text: string): ContextItem {
  return { id: 'link', label: t('Copy link'), run: () => copyText(text) }
}
