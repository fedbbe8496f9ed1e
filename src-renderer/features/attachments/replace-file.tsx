/** Replace…: asks for the new file, and then where it is to replace the old one. */
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { ReplacedFile } from '../../../src-shared/ipc/files.ts'
import { fileOfOrigin, type LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { attempt, errorMessage, useBridge } from '../../bridge/bridge.ts'
import { FilePicker, type FilePickerHandle } from '../../bridge/file-picker.tsx'
import { useReadOnlyReason, useStatus } from '../../bridge/status.ts'
import type { NamedBytes } from '../../bridge/upload.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { announceRename } from '../../notes/rename-notice.ts'
import type { Additions } from '../../session/additions.ts'
import { useNotices } from '../../ui/announce.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, first } from '../../ui/dialog.tsx'
import { useTitleOfUser } from './file-uses.tsx'
import { type Replacing, useFiles } from './note-files.ts'

const pictureEndings = ['.png', '.jpg', '.jpeg', '.gif', '.webp', '.avif', '.bmp', '.svg']
/** The dialog names this many notes, and counts the rest. */
const namedUsersMax = 8

interface Choice {
  readonly picked: NamedBytes
  /** The note or canvas that Only here changes. Null: there is none, or it is in Trash. */
  readonly here: { readonly from: LinkOrigin; readonly name: string } | null
  /** The names of the other notes and canvases that use the file. */
  readonly others: readonly string[]
}

export function ReplaceFile({ file, from, additions }: Replacing & { additions: Additions }) {
  const bridge = useBridge()
  const notices = useNotices()
  const notes = useNoteStore()
  const { store } = useFiles()
  const titleOf = useTitleOfUser()
  const readOnlyReason = useReadOnlyReason()
  const isAlone = useStatus()?.cluster.leaderId === null
  const [choice, setChoice] = useState<Choice | null>(null)
  const picker = useRef<FilePickerHandle>(null)
  const open = useEffectEvent(() => notices.report(readOnlyReason) && picker.current?.open())
  useEffect(() => void open(), [])
  const name = nameOf(file)
  const isPhone = bridge.shell === 'phone'
  const meanwhile = isAlone
    ? t('Your other devices keep the old file until more than half of your devices are online.')
    : ''

  const announce = async (replacing: Promise<Outcome<ReplacedFile, string>>, remark = '') => {
    setChoice(null)
    const replaced = await additions.track({ id: from }, replacing)
    if (!replaced.ok) return notices.notify(replaced.error)
    const { undo } = replaced.value
    if (undo === null) return notices.notify(t('“{name}” already has this content.', { name }))
    const now = nameOf(replaced.value)
    const done =
      now === name
        ? t('Replaced “{name}”.', { name })
        : t('Replaced “{name}” with “{now}”.', { name, now })
    announceRename(bridge, notices, null, `${done} ${remark}`.trim(), { updated: [], undo })
  }
  const everywhere = (picked: NamedBytes) => announce(store.replace(file, picked), meanwhile)
  const onlyIn = (from: LinkOrigin, picked: NamedBytes) =>
    announce(
      store.add(from, picked).then((added) => {
        if (!added.ok) return added
        const request = { from, path: file.path, to: added.value.path }
        return attempt(bridge.call('files/replace-here', request))
      }),
    )
  const decide = async (picked: NamedBytes): Promise<void> => {
    const canvas = fileOfOrigin(from)
    // The file may have been renamed since it was drawn.
    const { file: now } = await bridge.call('files/info', { path: file.path })
    const all = await bridge.call('files/list', { dataNotes: true })
    const { notes: ids = [], canvases = [] } = all.find(({ path }) => path === now?.path) ?? {}
    const own: NoteId | null | undefined =
      canvas === null ? from : all.find(({ path }) => path === canvas)?.note
    const isTrashed = notes.get().byId.get(own ?? '')?.trashed === true
    if (isTrashed && isPhone) return notices.notify(t('This note is in Trash.'))
    const here =
      from === null || isTrashed
        ? null
        : { from, name: own ? titleOf(own) : nameOf({ path: canvas ?? '' }) }
    const others = [
      ...ids.filter((id) => here === null || id !== own).map(titleOf),
      ...canvases.filter((path) => path !== canvas).map((path) => nameOf({ path })),
    ]
    if (others.length > 0) setChoice({ picked, here, others })
    else await (here === null ? everywhere(picked) : onlyIn(here.from, picked))
  }

  if (choice === null) {
    const isPicture = mediaKindOf(file.type) === 'picture'
    return (
      <FilePicker
        ref={picker}
        purpose={isPicture ? 'picture' : 'replacement'}
        label={isPicture ? t('Replacement image') : t('Replacement file')}
        endings={isPicture ? pictureEndings : []}
        onPick={([other]) =>
          other && decide(other.file).catch((error) => notices.notify(errorMessage(error)))
        }
      />
    )
  }
  const { picked, here, others } = choice
  const count = others.length
  const close = () => setChoice(null)
  return (
    <Dialog title={t('Replace “{name}”?', { name })} onClose={close}>
      <div className="dialog-body">
        <p>
          {here === null
            ? t('It is used in {count, plural, one {# note} other {# notes}}:', { count })
            : t('It is also used in {count, plural, one {# other note} other {# other notes}}:', {
                count,
              })}
        </p>
        <ul className="file-users">
          {others.slice(0, namedUsersMax).map((title, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: titles repeat, and the list never changes.
            <li key={at}>
              <bdi>{title}</bdi>
            </li>
          ))}
          {count > namedUsersMax && (
            <li>{t('and {count, number} more', { count: count - namedUsersMax })}</li>
          )}
        </ul>
        {here && <p>{t('“Only here” changes just “{title}”.', { title: here.name })}</p>}
        {isAlone && !isPhone && <p>{meanwhile}</p>}
      </div>
      <DialogActions>
        <Button onClick={close}>{t('Cancel')}</Button>
        {isPhone ? null : (
          <Button
            {...(here === null && { ...first, variant: 'main' })}
            onClick={() => void everywhere(picked)}
          >
            {t('Everywhere')}
          </Button>
        )}
        {here && (
          <Button variant="main" {...first} onClick={() => void onlyIn(here.from, picked)}>
            {t('Only here')}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}
