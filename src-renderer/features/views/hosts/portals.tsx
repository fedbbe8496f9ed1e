import { Code, Link, Maximize2, Pencil } from 'lucide-react'
import { memo, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { subjectOf } from '../../../../src-shared/ipc/link-origin.ts'
import { showAsLink } from '../../../editor/media/embed-switch.ts'
import { nameOf } from '../../../editor/media/file-store.ts'
import { isLocked } from '../../../editor/preview/mode.ts'
import { IconButton } from '../../../ui/button.tsx'
import { Contained } from '../../../ui/contained.tsx'
import { useStore } from '../../../ui/store.ts'
import { whereFor } from '../../../workspace/open-options.ts'
import { useRouter } from '../../../workspace/router.ts'
import { fenceKeys, fileKeys } from './chosen-views.ts'
import { fenceWriter, revealAt, revealFence } from './fence-writer.ts'
import { FileView } from './file-view.tsx'
import { InlineValue } from './inline-value.tsx'
import { newFences } from './insert-view.ts'
import { QueryFrame } from './query-frame.tsx'
import type { Mount } from './view-element.ts'
import { ViewFrame } from './view-frame.tsx'

/** Fills the elements of the views that are in the page. */
export function Portals({ mounts }: { readonly mounts: readonly Mount[] }) {
  const fallback = <p className="base-notice">{t('This view couldn’t be shown.')}</p>
  return mounts.map((mount) =>
    createPortal(
      <Contained fallback={fallback}>
        <Mounted mount={mount} />
      </Contained>,
      mount.element,
      mount.id,
    ),
  )
}

const Mounted = memo(function Mounted({ mount }: { readonly mount: Mount }) {
  const router = useRouter()
  const { origin, note } = useStore(mount.placement)
  const { editor, element, settle } = mount
  const fence = origin.kind === 'fence' ? origin.fence : null
  const writer = useMemo(
    () => (editor === null || fence === null ? null : fenceWriter(editor, fence)),
    [editor, fence],
  )
  const shared = {
    subject: note === null ? undefined : subjectOf(note),
    isEmbedded: true,
    onSettled: settle,
  }
  const isEditable = editor !== null && !isLocked(editor.state)
  if (origin.kind === 'file') {
    const { path, dataNote, isHere, view, hasLink } = origin
    return (
      <FileView
        {...shared}
        path={path}
        dataNote={dataNote}
        isHere={isHere}
        firstView={view}
        {...fileKeys(note, path, view)}
      >
        {hasLink && isEditable ? (
          <>
            <IconButton
              label={t('Show as link')}
              onClick={() => showAsLink(editor, element, nameOf({ path }))}
            >
              <Link size={14} aria-hidden />
            </IconButton>
            <IconButton
              label={t('Edit link')}
              onClick={() => revealAt(editor, editor.posAtDOM(element) + 2)}
            >
              <Pencil size={14} aria-hidden />
            </IconButton>
          </>
        ) : null}
        <IconButton
          label={t('Open {name}', { name: nameOf({ path }) })}
          onClick={(event) =>
            router.openFile(path, {
              note: dataNote,
              view: view || undefined,
              where: whereFor(event),
            })
          }
        >
          <Maximize2 size={14} aria-hidden />
        </IconButton>
      </FileView>
    )
  }
  if (origin.language === 'inline')
    return <InlineValue source={origin.source} note={note} editor={editor} />
  const showSource =
    fence === null || !isEditable
      ? undefined
      : (line?: number, column?: number) => revealFence(editor, fence, line, column)
  if (origin.language !== 'base')
    return (
      <QueryFrame
        {...shared}
        language={origin.language}
        source={origin.source}
        onShowSource={showSource}
      />
    )
  const { storageKey } = fenceKeys(note, origin.source)
  if (fence === null || showSource === undefined)
    return (
      <ViewFrame
        {...shared}
        source={origin.source}
        writer={null}
        memoryKey={`${note} ${fence ?? origin.source}`}
        storageKey={storageKey}
      />
    )
  return (
    <ViewFrame
      {...shared}
      source={origin.source}
      writer={writer}
      memoryKey={`fence ${fence}`}
      storageKey={storageKey}
      takeIsNew={() => newFences.delete(fence)}
      onShowSource={showSource}
    >
      <IconButton label={t('Edit YAML')} onClick={() => showSource()}>
        <Code size={15} aria-hidden />
      </IconButton>
    </ViewFrame>
  )
})
