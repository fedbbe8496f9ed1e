/** Gives a file to the user [V27]. An app on an iPhone's home screen may drop a download, so the share sheet comes first. */
import { createRoot } from 'react-dom/client'
import { unknownType } from '../../src-shared/files/media.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { type Exported, saveBlob } from '../bridge/bridge.ts'
import { ConfirmActions, Dialog, first } from '../ui/dialog.tsx'

/** `refused`: this browser does not share such data. */
type Sharing = Exported | { readonly kind: 'refused' }

/**
 * Resolves to `saved` once another app has taken the file, and to `begun` for a download, whose end a page cannot see. It may be called
 * long after the tap.
 */
export async function shareFile(content: BlobPart, name: string): Promise<Exported> {
  // No browser shows this type as a page [V35]. An iPhone goes by the name. Chrome refuses to share it, which suits Android, where a
  // download is the way to keep a file.
  const file = new File([content], name, { type: unknownType })
  const sharing = await share({ files: [file] }, name)
  return sharing.kind === 'refused' ? saveBlob(file, name) : sharing
}

/** What to tell the user about the result of `shareFile`. */
export function sharedFileText(result: Exported): string {
  switch (result.kind) {
    case 'saved':
      return t('Shared “{name}”. Check that it opens where you put it.', { name: result.name })
    case 'begun':
      return t(
        'Quire can’t tell whether “{name}” was saved. Open it from your downloads to check.',
        {
          name: result.name,
        },
      )
    case 'cancelled':
      return t('Canceled. The file wasn’t saved.')
    case 'failed':
      return result.message
  }
}

/** Opens the share sheet. `name` tells the user what is shared. */
export async function share(data: ShareData, name: string): Promise<Sharing> {
  if (!navigator.canShare?.(data)) return { kind: 'refused' }
  if (!navigator.userActivation?.isActive && !(await askForTap(name))) return { kind: 'cancelled' }
  try {
    await navigator.share(data)
    return { kind: 'saved', name }
  } catch (error) {
    const cause = (error as Error).name
    if (cause === 'AbortError') return { kind: 'cancelled' }
    // Chrome checks a file's type only here, not in `canShare`.
    if (cause === 'NotAllowedError') return { kind: 'refused' }
    return { kind: 'failed', message: t('Couldn’t share “{name}” ({cause}).', { name, cause }) }
  }
}

/** The sheet opens only within seconds of a tap. The dialog has its own root, since the screens before the window need it too. */
function askForTap(name: string): Promise<boolean> {
  const container = document.body.appendChild(document.createElement('div'))
  const root = createRoot(container)
  return new Promise((resolve) => {
    const close = (isTapped: boolean): void => {
      root.unmount()
      container.remove()
      resolve(isTapped)
    }
    root.render(
      <Dialog title={t('Ready to save or share')} onClose={() => close(false)}>
        <div className="dialog-body phone-dialog">
          <p className="phone-summary">{name}</p>
        </div>
        <ConfirmActions
          label={t('Continue')}
          {...first}
          onClick={() => close(true)}
          onCancel={() => close(false)}
        />
      </Dialog>,
    )
  })
}
